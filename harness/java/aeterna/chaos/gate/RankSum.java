package aeterna.chaos.gate;

import org.apache.commons.statistics.distribution.NormalDistribution;

/** Mann-Whitney's one-sided rank test, which assumes no shape of the distribution. */
final class RankSum {
    /** The exact test needs memory and time in the square of this number. */
    private static final int MOST_EXACT_PAIRS = 400;

    private RankSum() {}

    /** Whether {@code now} is larger at that level or, if the samples are too small to reach it, in every pair. */
    static boolean significant(double[] before, double[] now, double level) {
        return notSlower(before, now) == 0 || chance(before, now) <= level;
    }

    /** The probability of at most that many pairs in which {@code now} is not slower, if nothing changed. */
    static double chance(double[] before, double[] now) {
        var notSlower = notSlower(before, now);
        var pairs = (double) before.length * now.length;
        if (pairs <= MOST_EXACT_PAIRS) {
            return atMost(notSlower, before.length, now.length);
        }
        return NormalDistribution.of(pairs / 2, Math.sqrt(pairs * (before.length + now.length + 1) / 12))
                .cumulativeProbability(notSlower + 0.5);
    }

    private static int notSlower(double[] before, double[] now) {
        var notSlower = 0;
        for (var one : before) {
            for (var other : now) {
                notSlower += other <= one ? 1 : 0;
            }
        }
        return notSlower;
    }

    /** The share of all orders of the two samples in which no more than that many pairs are the wrong way round. */
    private static double atMost(int pairs, int before, int now) {
        // ways[j][u]: orders of the samples so far and j of the other with u pairs the wrong way round.
        var ways = new double[now + 1][before * now + 1];
        for (var j = 0; j <= now; j++) {
            ways[j][0] = 1;
        }
        for (var i = 1; i <= before; i++) {
            var next = new double[now + 1][before * now + 1];
            next[0][0] = 1;
            for (var j = 1; j <= now; j++) {
                for (var u = 0; u <= i * j; u++) {
                    next[j][u] = next[j - 1][u] + (u >= j ? ways[j][u - j] : 0);
                }
            }
            ways = next;
        }
        var all = 0.0;
        var few = 0.0;
        for (var u = 0; u <= before * now; u++) {
            all += ways[now][u];
            few += u <= pairs ? ways[now][u] : 0;
        }
        return few / all;
    }
}
