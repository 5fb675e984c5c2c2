/** Runs generated worlds through the real runner, workloads and checkers on a simulated clock, and compares verdicts with ground truth. */
package aeterna.chaos.simulation;
