package aeterna.chaos.verdict.trial;

import java.util.List;
import java.util.Optional;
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
        return count() + ": "
                + (judged() ? "the failure rate is " + bound() + " (95 % confidence)" : "nothing is proven");
    }

    /** Such as {@code kept in 4 of 5}. */
    public String count() {
        return "kept in " + kept + " of " + counted;
    }

    /** One sentence for a whole run, with the bound for each count that occurs; empty unless an experiment had several trials. */
    public static Optional<String> sentence(List<Series> run) {
        return run.stream()
                .filter(Series::hasSeveralTrials)
                .map(Series::evidence)
                .filter(TrialEvidence::judged)
                .map(evidence -> evidence.bound() + " if " + evidence.count()
                        + (evidence.kept == 0 && evidence.broken < evidence.counted
                                ? " with " + evidence.broken + " BROKEN"
                                : ""))
                .distinct()
                .reduce((one, other) -> one + "; " + other)
                .map(bounds -> "With 95 % confidence, the failure rate is " + bounds + ".");
    }

    private boolean judged() {
        return kept > 0 || broken > 0;
    }

    private String bound() {
        return (kept > 0
                        ? "at most " + percent(failureRateBelow())
                        : "at least " + (100 - percent(upperBound(counted - broken))))
                + " %";
    }

    /** Rounded up, apart from the error of the numerical inversion. */
    private static long percent(double share) {
        return (long) Math.ceil(100 * share - 1e-6);
    }
}
