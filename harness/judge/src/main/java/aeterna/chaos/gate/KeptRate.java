package aeterna.chaos.gate;

import org.apache.commons.statistics.distribution.HypergeometricDistribution;

/**
 * A pass rate: the number of trials in which an experiment or a promise held.
 *
 * @param kept 0 to {@code of}
 * @param of how many trials judged it
 */
public record KeptRate(int kept, int of) {
    static final KeptRate NONE = new KeptRate(0, 0);

    private static final double WORSE_LEVEL = 0.01;
    private static final double SUSPICIOUS_LEVEL = 0.05;

    /** In percentage points. With a short baseline, even a drop of this size is not significant. */
    private static final int SUSPICIOUS_DROP = 40;

    /** @throws IllegalArgumentException when a number is out of its range */
    public KeptRate {
        if (kept < 0 || kept > of) {
            throw new IllegalArgumentException("invalid pass rate: " + kept + " of " + of + " trials");
        }
    }

    static KeptRate once(boolean kept) {
        return new KeptRate(kept ? 1 : 0, 1);
    }

    int missed() {
        return of - kept;
    }

    KeptRate and(KeptRate other) {
        return new KeptRate(kept + other.kept, of + other.of);
    }

    /** Compares this rate of a run with the baseline's. */
    ComparisonState comparedWith(KeptRate before) {
        if (missed() == 0 || before.of == 0) {
            return ComparisonState.FINE;
        }
        var probability = probabilityGiven(before);
        if (probability <= WORSE_LEVEL) {
            return ComparisonState.WORSE;
        }
        var drop = 100 * ((long) before.kept * of - (long) kept * before.of) / ((long) of * before.of);
        return probability <= SUSPICIOUS_LEVEL || drop >= SUSPICIOUS_DROP
                ? ComparisonState.SUSPICIOUS
                : ComparisonState.FINE;
    }

    /** Fisher's exact test: the probability of at least this many misses here, if the true rate is the same in both. */
    private double probabilityGiven(KeptRate before) {
        return HypergeometricDistribution.of(of + before.of, missed() + before.missed(), of)
                .survivalProbability(missed() - 1);
    }

    @Override
    public String toString() {
        return kept + " of " + of;
    }
}
