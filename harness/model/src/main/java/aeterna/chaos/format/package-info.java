/** Reads and writes JSON Lines, writes HTML, lays out text, and quotes and suggests commands and names. */
package aeterna.chaos.format;
