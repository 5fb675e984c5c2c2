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

    boolean below(KeptRate other) {
        return missed() > 0 && (other.missed() == 0 || (long) kept * other.of < (long) other.kept * of);
    }

    /** Whether it misses at least twice as often as the other, or holds at most half as often. A single miss shows neither. */
    boolean farBelow(KeptRate other) {
        return missed() > 1
                && ((long) missed() * other.of >= 2L * other.missed() * of
                        || 2L * kept * other.of <= (long) other.kept * of);
    }

    /** Fisher's exact test: the probability of at least this many misses here, if the true rate is the same in both. */
    double chanceGiven(KeptRate before) {
        return missed() == 0
                ? 1
                : HypergeometricDistribution.of(of + before.of, missed() + before.missed(), of)
                        .survivalProbability(missed() - 1);
    }

    @Override
    public String toString() {
        return kept + " of " + of;
    }
}
