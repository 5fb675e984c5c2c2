/** The order of the trials in a gated run, and its time budget. */
package aeterna.chaos.rounds;
