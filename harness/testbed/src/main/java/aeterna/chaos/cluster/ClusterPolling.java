package aeterna.chaos.cluster;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls a cluster. Unlike {@link Timekeeper#eventually}, it retries only the errors that can pass. */
public record ClusterPolling(Cluster cluster, Timekeeper clock) {
    /** Polls until the condition is true. Returns false after the timeout. */
    public boolean until(Duration limit, Duration interval, BooleanSupplier condition) {
        try {
            return clock.until(limit, interval, () -> holds(condition));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while waiting", "Run it again.", stopped);
        }
    }

    private boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (RuntimeException failed) {
            if (cluster.isTransient(failed)) {
                return false;
            }
            throw failed;
        }
    }
}
