package aeterna.chaos.doctor;

import java.util.Optional;

/**
 * How a machine's CPU time was used, in shares from 0 to 1.
 *
 * @param free what was idle, or used by the testbed or this process; empty if the testbed's usage is unknown
 */
record CpuLoad(double idle, double stolen, Optional<Double> free) {}
