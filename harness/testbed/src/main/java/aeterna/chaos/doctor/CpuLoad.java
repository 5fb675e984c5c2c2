package aeterna.chaos.doctor;

import java.util.Optional;

/**
 * How a machine's CPU time was used, in shares from 0 to 1.
 *
 * @param free what was idle, or used by the testbed or this process; empty if the testbed's usage is unknown
 */
record CpuLoad(double idle, double stolen, Optional<Double> free) {
    /** An idle testbed with its stack leaves a larger idle share than this. */
    private static final double LEAST_IDLE = 0.15;

    private static final double MOST_STOLEN = 0.05;

    /** Docker's daemons and the error of a short measurement explain the rest. */
    private static final double ALL_FREE = 0.85;

    boolean busy() {
        return idle < LEAST_IDLE;
    }

    boolean oversubscribed() {
        return stolen > MOST_STOLEN;
    }

    /** Whether no other program or virtual machine competes for the CPUs. */
    boolean quiet() {
        return !busy() && !oversubscribed() && free.orElse(0.0) >= ALL_FREE;
    }
}
