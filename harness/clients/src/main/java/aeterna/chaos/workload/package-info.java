/** The clients that send requests during an experiment and record them in the history. */
package aeterna.chaos.workload;
