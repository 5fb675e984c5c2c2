package aeterna.chaos.model;

import java.util.List;

/**
 * Picks the sample at a share of sorted samples, without interpolation. The two rules differ only where the share falls exactly between
 * two samples, as the median of an even number does. Stored verdicts depend on both.
 */
public enum Quantile {
    /** The nearest rank: the smallest sample that at least that share of the samples do not exceed. */
    LOWER,
    /** The smallest sample that more than that share of the samples do not exceed. */
    UPPER;

    /** Keeps a product such as 0.07 * 100 from being rounded up to the next rank. */
    private static final double ROUNDING_ERROR = 1e-9;

    /** Zero if there are no samples. */
    public long of(long[] sorted, double share) {
        return sorted.length == 0 ? 0 : sorted[index(sorted.length, share)];
    }

    /** Needs at least one sample. */
    public <T> T of(List<T> sorted, double share) {
        return sorted.get(index(sorted.size(), share));
    }

    private int index(int size, double share) {
        var index = this == LOWER ? Math.ceil(share * size - ROUNDING_ERROR) - 1 : Math.floor(share * size);
        return (int) Math.max(0, Math.min(size - 1, index));
    }
}
