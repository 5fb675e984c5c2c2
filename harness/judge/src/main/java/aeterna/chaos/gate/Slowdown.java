package aeterna.chaos.gate;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.TDistribution;

/** The sequential test of one promise's times, in milliseconds. {@code ./chaos bench gate} measures its error rates. */
final class Slowdown {
    /** The trials after which a comparison ends. */
    static final int MAX_TRIALS = 8;

    /** With fewer trials on both sides together, a time that is sometimes slow looks like one that became slow. */
    private static final int LEAST_TOTAL = 9;

    /** The same for two versions in turns. Four trials differ from four others by chance about as rarely as three from six. */
    private static final int LEAST_PAIRED_TOTAL = 8;

    private static final int MIN_TRIALS = 3;
    private static final double FINAL_LEVEL = 0.025;

    /** Stricter, because the test is repeated after every trial. */
    private static final double EARLY_LEVEL = 0.002;

    private static final double BOUND_LEVEL = 0.05;

    /** The share of the margin by which the runs of an unchanged system may differ. The test must exclude it. */
    private static final double DRIFT = 1.0 / 3;

    /** A share of the margin. A few times that are equal by chance must not make the noise look smaller. */
    private static final double LEAST_DEVIATION = 0.1;

    private final List<Long> before;
    private final List<Long> now;
    private final boolean needsProof;
    private final int leastTotal;
    private final List<Long> differences;
    private final double margin;
    private final double shift;
    private final double tailFrom;

    /** Each side has at least one time. Paired times are in the same order on both sides. */
    Slowdown(List<Long> baseline, List<Long> now, double limit, SlowdownTolerance tolerance, boolean paired) {
        leastTotal = paired ? LEAST_PAIRED_TOTAL : LEAST_TOTAL;
        differences = IntStream.range(0, paired && baseline.size() == now.size() ? now.size() : 0)
                .mapToObj(pair -> now.get(pair) - baseline.get(pair))
                .toList();
        var sorted = baseline.stream().sorted().toList();
        var kept = sorted.stream().filter(time -> time <= limit).toList();
        // An occasional miss would raise the baseline's mean and noise enough to hide a slowdown. The pass rate covers
        // it.
        before = 2 * kept.size() > sorted.size() ? kept : sorted;
        this.now = now;
        needsProof = tolerance.needsProof();
        margin = tolerance.millis(limit, mean(before));
        shift = mean(now) - mean(before);
        long p90 = sorted.get((9 * sorted.size() - 1) / 10);
        tailFrom = p90 + Math.max(2 * margin, (limit - p90) / 2);
    }

    ComparisonState state() {
        var trials = now.size();
        var last = trials >= MAX_TRIALS;
        var enough = trials >= MIN_TRIALS && trials + before.size() >= leastTotal;
        if (enough
                && shift > margin
                && (significant(last ? FINAL_LEVEL : EARLY_LEVEL) || (last && mostlyBeyondBaseline()))) {
            return ComparisonState.WORSE;
        }
        if (needsProof) {
            return enough && upperBound() <= margin ? ComparisonState.FINE : ComparisonState.SUSPICIOUS;
        }
        if (last || shift <= margin * trials / (trials + 1)) {
            return ComparisonState.FINE;
        }
        if (shift > margin && mean(now) > slowestBefore() + margin / 2) {
            return ComparisonState.SUSPICIOUS;
        }
        // The remaining trials rarely make a shift of less than one standard error significant.
        return trials >= MIN_TRIALS && shift < error() ? ComparisonState.FINE : ComparisonState.BORDERLINE;
    }

    /** The largest slowdown that is accepted or not ruled out; empty for one trial on each side, which shows no noise. */
    Optional<Long> unseen() {
        return degreesOfFreedom() == 0 ? Optional.empty() : Optional.of(Math.round(Math.max(margin, upperBound())));
    }

    double margin() {
        return margin;
    }

    double baselineMean() {
        return mean(before);
    }

    /** Where the tail begins: halfway from the baseline's 90th percentile to the limit, and at least two margins above it. */
    double tailFrom() {
        return tailFrom;
    }

    KeptRate outsideTail(List<Long> times) {
        return new KeptRate(
                (int) times.stream().filter(time -> time <= tailFrom).count(), times.size());
    }

    private boolean significant(double level) {
        return TDistribution.of(degreesOfFreedom()).survivalProbability((shift - DRIFT * margin) / error()) <= level
                || significantInPairs(level);
    }

    /** A host that drifts spreads the times of both versions, but hardly their differences. */
    private boolean significantInPairs(double level) {
        var pairs = differences.size();
        if (pairs < MIN_TRIALS) {
            return false;
        }
        var deviation = Math.max(Math.sqrt(squares(differences) / (pairs - 1)), LEAST_DEVIATION * margin);
        return TDistribution.of(pairs - 1)
                        .survivalProbability((mean(differences) - DRIFT * margin) * Math.sqrt(pairs) / deviation)
                <= level;
    }

    /** One very slow trial adds so much variance that the t-test misses a slowdown of all the others. */
    private boolean mostlyBeyondBaseline() {
        return 8 * now.stream().filter(time -> time > slowestBefore() + margin).count() >= 7L * now.size();
    }

    private long slowestBefore() {
        return before.getLast();
    }

    private double upperBound() {
        // A long, steady baseline must not vouch for a run that has become erratic.
        var own = Math.sqrt(squares(now) / Math.max(1, now.size() - 1) / now.size());
        return shift
                + TDistribution.of(degreesOfFreedom()).inverseSurvivalProbability(BOUND_LEVEL) * Math.max(own, error());
    }

    private double error() {
        var deviation = Math.sqrt((squares(before) + squares(now)) / degreesOfFreedom());
        return Math.max(deviation, LEAST_DEVIATION * margin) * Math.sqrt(1.0 / before.size() + 1.0 / now.size());
    }

    private int degreesOfFreedom() {
        return before.size() + now.size() - 2;
    }

    static double mean(List<Long> times) {
        return times.stream().mapToLong(Long::longValue).average().orElseThrow();
    }

    private static double squares(List<Long> times) {
        var mean = mean(times);
        return times.stream().mapToDouble(time -> (time - mean) * (time - mean)).sum();
    }
}
