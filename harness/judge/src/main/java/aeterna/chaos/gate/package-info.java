/** The release gate: checks the promises of a run, and compares its pass rates and times with a baseline. */
package aeterna.chaos.gate;
