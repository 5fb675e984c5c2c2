package aeterna.chaos.model;

import java.time.Duration;

/**
 * What the clients experienced in one experiment, whatever was promised. Moments are nanoseconds on the run's monotonic clock.
 *
 * @param baselineFrom when the baseline window began; it ends with the fault
 * @param observedFrom when the fault was injected
 * @param observedUntil when the observation ended
 * @param recoveryTime the longest recovery from the fault or its removal; a lower bound unless {@code recovered}
 * @param recovered false if a client was still over its error budget at the end
 * @param totalDowntime the sum of the outages of the client that had the most
 * @param requests how many requests of all clients were observed
 * @param failed how many of them were bad
 * @param before the latency in the baseline window
 * @param during the latency from the fault until the quiet period that ends the observation
 * @param after the latency in that quiet period
 */
public record ServiceLevels(
        long baselineFrom,
        long observedFrom,
        long observedUntil,
        Duration recoveryTime,
        boolean recovered,
        Duration totalDowntime,
        int requests,
        int failed,
        Latency before,
        Latency during,
        Latency after) {
    /**
     * How long the requests of all clients took until they were answered, refused or given up.
     *
     * @param answers how many there were; both percentiles are zero without any
     */
    public record Latency(int answers, Duration p50, Duration p99) {}

    /** The share of bad requests, from 0 to 1. */
    public double failedShare() {
        return requests == 0 ? 0 : (double) failed / requests;
    }

    /** How long the clients were observed after the fault. */
    public Duration observed() {
        return Duration.ofNanos(observedUntil - observedFrom);
    }
}
