package aeterna.chaos.report;

import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/** The distribution of one promise's times over at least two trials. */
public record Spread(int trials, Percentile median, Percentile p90) {
    /** For distribution-free 90 % confidence intervals. Five trials are enough to bound a median. */
    private static final double OUTSIDE = 0.1;

    /** A percentile with its confidence interval from order statistics. A bound is empty if there are too few trials. */
    public record Percentile(Duration at, Optional<Duration> low, Optional<Duration> high) {
        /** Such as {@code 3 s (2.9 s to 3.1 s)}. */
        @Override
        public String toString() {
            return Words.of(at) + " (" + low.map(Words::of).orElse("?") + " to "
                    + high.map(Words::of).orElse("?") + ")";
        }
    }

    /** The spread of several times; empty for a single one, which has none. */
    public static Optional<Spread> of(List<Duration> times) {
        if (times.size() < 2) {
            return Optional.empty();
        }
        var sorted = times.stream().sorted().toList();
        return Optional.of(new Spread(times.size(), percentile(sorted, 0.5), percentile(sorted, 0.9)));
    }

    private static Percentile percentile(List<Duration> sorted, double part) {
        var n = sorted.size();
        var below = BinomialDistribution.of(n, part);
        // The k-th smallest time is below the true percentile if at least k of the n trials are.
        var low = IntStream.rangeClosed(1, n)
                .filter(k -> below.cumulativeProbability(k - 1) <= OUTSIDE / 2)
                .max();
        var high = IntStream.rangeClosed(1, n)
                .filter(k -> below.cumulativeProbability(k - 1) >= 1 - OUTSIDE / 2)
                .min();

        return new Percentile(
                Quantile.LOWER.of(sorted, part),
                low.isPresent() ? Optional.of(sorted.get(low.getAsInt() - 1)) : Optional.empty(),
                high.isPresent() ? Optional.of(sorted.get(high.getAsInt() - 1)) : Optional.empty());
    }
}
