package aeterna.chaos.check;

import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Finds the runs of bad requests that background errors do not explain. A run scores the log-likelihood ratio of an error rate above
 * the budget against the background rate, minus a threshold. The result is the set of runs with the highest total (Viterbi's algorithm).
 */
final class ErrorBursts {
    /** The odds of an error in a burst, as multiples of the budget's. For a budget of 1 %, the rates go from 2 % to 98 %. */
    private static final List<Integer> ODDS = List.of(2, 6, 20, 60, 5000);

    /** Roughly the share of searches in which background errors pass the threshold by chance. */
    private static final double FALSE_ALARMS = 0.002;

    /** Errors may continue a burst if that is this many times as likely as background errors. */
    private static final double SUSPICIOUS = 5;

    /** A burst, by the positions of its first and last bad request, with the total score of it and all earlier ones. */
    record Burst(int first, int last, double score, Burst earlier) {}

    private ErrorBursts() {}

    /**
     * @param bad the number of each bad request among all requests of its client, in order
     * @param expected the request numbers that directly follow an event, where an unbroken burst needs no threshold
     * @param clients the number of clients that share the allowed false alarms
     */
    static List<Burst> in(int[] bad, double background, double budget, IntPredicate expected, int clients) {
        var best = new Burst(0, 0, 0, null);
        var open = new Burst[ODDS.size()];
        for (var i = 0; i < bad.length; i++) {
            var before = best;
            var threshold = threshold(bad[i], background, clients);
            for (var level = 0; level < open.length; level++) {
                var evidence = i == 0 ? 0 : evidence(bad[i] - bad[i - 1], ODDS.get(level), background, budget);
                var cost = level == open.length - 1 && expected.test(bad[i]) ? 0 : threshold;
                // The last error of a burst can begin the next one, as a single error can.
                // Otherwise an outage would get a better verdict than that single error.
                if (before.earlier() != null && before.last() == i - 1) {
                    cost = Math.min(cost, threshold(bad[i - 1], background, clients) - evidence);
                }
                var begun = before.score() - cost;
                var continued = i == 0 ? begun : open[level].score() + evidence;
                open[level] = continued > begun
                        ? new Burst(open[level].first(), i, continued, open[level].earlier())
                        : new Burst(i, i, begun, before);
                best = open[level].score() > best.score() ? open[level] : best;
            }
        }
        return Stream.iterate(best, burst -> burst.earlier() != null, Burst::earlier)
                .sorted(Comparator.comparingInt(Burst::first))
                .toList();
    }

    /**
     * How many of the errors after a burst may continue it, although they do not pass the threshold.
     *
     * @param bad the number of each bad request, counted from the burst's last one
     */
    static int continuing(int[] bad, double background, double budget) {
        var count = 0;
        for (var odds : ODDS) {
            var score = 0.0;
            var best = Math.log(SUSPICIOUS);
            for (var i = 0; i < bad.length; i++) {
                score += evidence(bad[i] - (i == 0 ? 0 : bad[i - 1]), odds, background, budget);
                if (score > best) {
                    best = score;
                    count = Math.max(count, i + 1);
                }
            }
        }
        return count;
    }

    /** The log-likelihood ratio of an error that many requests after the previous one. */
    private static double evidence(int distance, int odds, double background, double budget) {
        var rate = 1 / (1 + (1 - budget) / (budget * odds));
        return Math.log(rate / background) + (distance - 1) * Math.log((1 - rate) / (1 - background));
    }

    /** The longer the clients run, and the more there are, the more coincidences they see. */
    private static double threshold(int request, double background, int clients) {
        return Math.log1p(request * background * clients / FALSE_ALARMS);
    }
}
