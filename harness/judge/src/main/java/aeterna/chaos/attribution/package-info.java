/** Splits an outage into the stages of its recovery, using only the history. */
package aeterna.chaos.attribution;
