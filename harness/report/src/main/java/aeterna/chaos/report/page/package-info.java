/** The HTML report. */
package aeterna.chaos.report.page;
