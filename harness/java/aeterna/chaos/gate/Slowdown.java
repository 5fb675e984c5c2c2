package aeterna.chaos.gate;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The sequential test on one promise's times, in milliseconds. It may be asked again after every trial: its levels are set
 * by simulation so that a whole gate still raises a false alarm in less than 1 % of runs.
 *
 * @param comparisons how many times the gate compares, at least 1; the levels are divided by it (Bonferroni)
 * @param tolerance the slowdown that must be ruled out to pass, such as 0.3
 * @param strict false to widen the tolerance for a time whose baseline is so noisy that no run could rule it out
 */
record Slowdown(int comparisons, double tolerance, boolean strict) {
    /** With fewer trials, a recovery that is sometimes slow looks like one that became slow. */
    static final int TRIALS = 5;

    private static final double RANK_LEVEL = 0.01;

    /** Far below 1 %, because the test is repeated after every trial and recoveries are not quite log-normal. */
    private static final double T_LEVEL = 0.001;

    private static final double TAIL_LEVEL = 0.001;

    /** A tail that is this unlikely by chance does not pass, although it does not fail yet. */
    private static final double SUSPECT_TAIL_LEVEL = 0.05;

    /** The chance, each time the test is asked, that a slowdown as large as the tolerance passes. */
    private static final double PASS_LEVEL = 0.025;

    private static final double POWER = 0.8;

    /** A smaller difference does not matter. */
    private static final double LEAST_RATIO = 1.1;

    private static final double LEAST_MILLIS = 250;

    /** Added to every time before taking its logarithm: the clients' request spacing is about this long. */
    private static final double GRAIN_MILLIS = 100;

    /** Percentages are of at least this time, since 30 % of an outage of 0.1 s cannot be measured. */
    private static final double SECOND = 1_000;

    /** A few equal times by chance must not make the noise look smaller than this. */
    private static final double LEAST_DEVIATION = 0.05;

    /** A shift of this many standard deviations is about the smallest that 30 trials reliably rule out. */
    private static final double NOISE_MARGIN = 1.3;

    /** The noise of fewer trials is not known well enough to widen a tolerance by. */
    private static final int NOISE_TRIALS = 20;

    /** What the times show. */
    enum TimeChange {
        SLOWER_MEDIAN,
        SLOWER_TAIL,
        WITHIN_TOLERANCE,
        /** The tolerance is not ruled out, but a slowdown beyond the baseline's own noise is. */
        WITHIN_NOISE,
        UNDECIDED
    }

    /** Whether both sides have enough trials to estimate their noise. */
    static boolean comparable(List<Long> before, List<Long> now) {
        return Math.min(before.size(), now.size()) >= TRIALS;
    }

    TimeChange of(List<Long> before, List<Long> now) {
        if (!comparable(before, now)) {
            return TimeChange.UNDECIDED;
        }
        var logs = LogTimes.of(before, now);
        if (slowerMedian(before, now, logs)) {
            return TimeChange.SLOWER_MEDIAN;
        }
        var fastBefore = outsideTail(before, before);
        var chance = outsideTail(before, now).chanceGiven(fastBefore);
        // Only times that are known to have a tail can raise false alarms at the nominal level.
        if (chance <= TAIL_LEVEL / (fastBefore.missed() == 0 ? 1 : comparisons) || mostlyFarSlower(before, now)) {
            return TimeChange.SLOWER_TAIL;
        }
        if (chance <= SUSPECT_TAIL_LEVEL) {
            return TimeChange.UNDECIDED;
        }
        if (logs.rulesOut(logs.shiftOf(tolerance))) {
            return TimeChange.WITHIN_TOLERANCE;
        }
        return !strict && before.size() >= NOISE_TRIALS && logs.rulesOut(NOISE_MARGIN * logs.deviationBefore())
                ? TimeChange.WITHIN_NOISE
                : TimeChange.UNDECIDED;
    }

    /** The smallest slowdown, such as 0.3, that these trials would find in 80 % of runs. The times must be comparable. */
    double detectable(List<Long> before, List<Long> now) {
        var logs = LogTimes.of(before, now);
        var student = logs.student();
        var quantiles =
                student.inverseSurvivalProbability(T_LEVEL / comparisons) + student.inverseCumulativeProbability(POWER);
        var shift = Math.max(Math.log(LEAST_RATIO), quantiles * logs.error());
        return Math.max(LEAST_MILLIS / logs.reference(), logs.slowdownOf(shift));
    }

    /** The largest slowdown that these trials have not ruled out. The times must be comparable. */
    static double possible(List<Long> before, List<Long> now) {
        var logs = LogTimes.of(before, now);
        return logs.slowdownOf(
                logs.shift() + logs.student().inverseSurvivalProbability(PASS_LEVEL) * logs.cautiousError());
    }

    private boolean slowerMedian(List<Long> before, List<Long> now, LogTimes logs) {
        var from = median(before);
        var to = median(now);
        return to + GRAIN_MILLIS >= LEAST_RATIO * (from + GRAIN_MILLIS)
                && to - from >= LEAST_MILLIS
                && logs.student().survivalProbability(logs.shift() / logs.error()) <= T_LEVEL / comparisons
                && RankSum.significant(logs.before(), logs.now(), RANK_LEVEL / comparisons);
    }

    /** Five trials are too few for any test without assumptions, so four of five far beyond the whole baseline fail by size. */
    private static boolean mostlyFarSlower(List<Long> before, List<Long> now) {
        var far = 3 * before.stream().mapToLong(Long::longValue).max().orElseThrow() + SECOND;
        return 4 * now.stream().filter(time -> time > far).count() >= 3L * now.size();
    }

    /** Where the tail begins. */
    static double tailFrom(List<Long> before) {
        return 2 * median(before) + SECOND;
    }

    /** How many of the times are not in the tail. */
    static KeptRate outsideTail(List<Long> before, List<Long> times) {
        var from = tailFrom(before);
        return new KeptRate((int) times.stream().filter(time -> time <= from).count(), times.size());
    }

    static double median(List<Long> times) {
        var sorted = times.stream().mapToLong(Long::longValue).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0;
    }

    /** The logarithms of both samples, and what Student's t-test needs of them. */
    private static final class LogTimes {
        private final double[] before;
        private final double[] now;
        private final double meanBefore;
        private final double meanNow;
        private final double varianceNow;
        private final double pooledVariance;

        private LogTimes(double[] before, double[] now) {
            this.before = before;
            this.now = now;
            meanBefore = Arrays.stream(before).sum() / before.length;
            meanNow = Arrays.stream(now).sum() / now.length;
            var squaresNow = squares(now, meanNow);
            varianceNow = squaresNow / (now.length - 1);
            pooledVariance = Math.max(
                    LEAST_DEVIATION * LEAST_DEVIATION,
                    (squares(before, meanBefore) + squaresNow) / (before.length + now.length - 2));
        }

        static LogTimes of(List<Long> before, List<Long> now) {
            return new LogTimes(logarithms(before), logarithms(now));
        }

        private static double[] logarithms(List<Long> times) {
            return times.stream()
                    .mapToDouble(time -> Math.log(time + GRAIN_MILLIS))
                    .toArray();
        }

        private static double squares(double[] values, double mean) {
            return Arrays.stream(values)
                    .map(value -> (value - mean) * (value - mean))
                    .sum();
        }

        double[] before() {
            return before;
        }

        double[] now() {
            return now;
        }

        TDistribution student() {
            return TDistribution.of(before.length + now.length - 2);
        }

        double shift() {
            return meanNow - meanBefore;
        }

        double error() {
            return Math.sqrt(pooledVariance / before.length + pooledVariance / now.length);
        }

        /** A steady baseline must not vouch for a run that has become erratic. */
        double cautiousError() {
            return Math.sqrt(pooledVariance / before.length + Math.max(pooledVariance, varianceNow) / now.length);
        }

        double deviationBefore() {
            return Math.sqrt(squares(before, meanBefore) / (before.length - 1));
        }

        boolean rulesOut(double shift) {
            return student().survivalProbability((shift - shift()) / cautiousError()) <= PASS_LEVEL;
        }

        /** The time that percentages are of. */
        double reference() {
            return Math.max(SECOND, Math.exp(meanBefore) - GRAIN_MILLIS);
        }

        double shiftOf(double slowdown) {
            return Math.log1p(slowdown * reference() / Math.exp(meanBefore));
        }

        double slowdownOf(double shift) {
            return Math.expm1(shift) * Math.exp(meanBefore) / reference();
        }
    }
}
