/** Console output: progress lines with the elapsed and remaining time, for terminals and for logs. */
package aeterna.chaos.console;
