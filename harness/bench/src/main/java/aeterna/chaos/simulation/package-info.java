/** Runs generated worlds through the real runner, workloads and checkers on a simulated clock, and compares verdicts with ground truth. */
@API(status = INTERNAL)
package aeterna.chaos.simulation;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
