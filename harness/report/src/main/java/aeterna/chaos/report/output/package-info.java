/** Writes a report's files and its console summary. */
package aeterna.chaos.report.output;
