/** The regression gate: compares the verdicts, pass rates and recovery times of a run with a baseline. */
package aeterna.chaos.gate;
