/** Builds HTML pages with a shared style sheet, and escapes all external text. */
package aeterna.chaos.html;
