package aeterna.chaos.simulation.truth;

import org.apache.commons.statistics.distribution.BinomialDistribution;

/** Bounds on the number of random errors. Each is exceeded at most once in 10,000 samples. */
final class SamplingError {
    private static final double RARE = 1e-4;

    private SamplingError() {}

    /** The number of requests among which at least one fails. */
    static double longestGap(double share) {
        return Math.ceil(Math.log(RARE) / Math.log1p(-share));
    }

    static double fewest(double requests, double share) {
        return BinomialDistribution.of((int) requests, share).inverseCumulativeProbability(RARE);
    }

    static double most(double requests, double share) {
        return BinomialDistribution.of((int) Math.ceil(requests), share).inverseCumulativeProbability(1 - RARE);
    }
}
