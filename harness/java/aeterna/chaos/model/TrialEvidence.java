package aeterna.chaos.model;

import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * What a number of trials proves about how often an experiment fails. The bounds are Clopper and Pearson's, one-sided, with
 * 95 % confidence. A VOID attempt widens them: it counts neither as kept nor as BROKEN.
 *
 * @param kept the counted attempts that were HELD
 * @param broken those that were BROKEN
 * @param counted all counted attempts
 */
public record TrialEvidence(int kept, int broken, int counted) {
    private static final double CONFIDENCE = 0.95;

    /** The upper bound on the failure rate, from 0 to 1. */
    public double failureRateBelow() {
        return upperBound(counted - kept);
    }

    private double upperBound(int events) {
        return events == counted
                ? 1
                : BetaDistribution.of(events + 1, counted - events).inverseCumulativeProbability(CONFIDENCE);
    }

    /** Such as {@code kept in 29 of 29: the failure rate is at most 10 % (95 % confidence)}. */
    @Override
    public String toString() {
        var rate = "kept in " + kept + " of " + counted + ": ";
        if (kept == 0 && broken == 0) {
            return rate + "nothing is proven";
        }
        var bound = kept > 0
                ? "at most " + percent(failureRateBelow())
                : "at least " + (100 - percent(upperBound(counted - broken)));
        return rate + "the failure rate is " + bound + " % (95 % confidence)";
    }

    /** Rounded up, apart from the error of the numerical inversion. */
    private static long percent(double share) {
        return (long) Math.ceil(100 * share - 1e-6);
    }
}
