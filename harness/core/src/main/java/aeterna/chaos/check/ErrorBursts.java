package aeterna.chaos.check;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the runs of bad requests that background errors do not explain. A run scores the log-likelihood ratio of an error rate above
 * the budget against the background rate, minus a threshold. The result is the set of runs with the highest total (Viterbi's algorithm).
 */
final class ErrorBursts {
    /** The odds of an error in a burst, as multiples of the budget's. For a budget of 1 %, the rates go from 2 % to 98 %. */
    private static final List<Integer> ODDS = List.of(2, 6, 20, 60, 5000);

    /** Those of an outage, in which nearly every request fails. */
    private static final List<Integer> OUTAGE_ODDS = List.of(ODDS.get(ODDS.size() - 1));

    /** Roughly the share of clients in which background errors pass the threshold by chance. */
    private static final double FALSE_ALARMS = 0.002;

    /** A burst, by the positions of its first and last bad request, with the total score of it and all earlier ones. */
    record Burst(int first, int last, double score, Burst earlier) {}

    private final int[] bad;
    private final double background;
    private final double budget;
    private final IntPredicate expected;

    private ErrorBursts(int[] bad, double background, double budget, IntPredicate expected) {
        this.bad = bad;
        this.background = background;
        this.budget = budget;
        this.expected = expected;
    }

    /**
     * @param bad the number of each bad request among all requests of its client, in order
     * @param expected the request numbers that directly follow an event, where an unbroken burst needs no threshold
     */
    static List<Burst> in(int[] bad, double background, double budget, IntPredicate expected) {
        var bursts = new ErrorBursts(bad, background, budget, expected);
        return bursts.best(IntStream.range(0, bad.length).toArray(), ODDS).stream()
                .flatMap(bursts::confirmed)
                .toList();
    }

    /**
     * The burst, or only the outages in it if its other errors are no burst without them. A long outage is a burst of its own, and is
     * no evidence for the stray errors after it. If a short one were, it would get the worse verdict.
     */
    private Stream<Burst> confirmed(Burst burst) {
        var positions = IntStream.rangeClosed(burst.first(), burst.last()).toArray();
        var outages = best(positions, OUTAGE_ODDS);
        var explained = new boolean[positions.length];
        explained[0] = expected.test(bad[burst.first()]);
        outages.forEach(outage ->
                Arrays.fill(explained, outage.first() - burst.first(), outage.last() - burst.first() + 1, true));
        var others = Arrays.stream(positions)
                .filter(position -> !explained[position - burst.first()])
                .toArray();
        return best(others, ODDS).isEmpty() ? outages.stream() : Stream.of(burst);
    }

    /** The best set of runs among the bad requests at some positions. */
    private List<Burst> best(int[] positions, List<Integer> odds) {
        var best = new Burst(0, 0, 0, null);
        var open = new Burst[odds.size()];
        for (var i : positions) {
            var before = best;
            // The longer a client runs, the more coincidences it sees.
            var threshold = Math.log1p(bad[i] * background / FALSE_ALARMS);
            for (var level = 0; level < open.length; level++) {
                var rate = 1 / (1 + (1 - budget) / (budget * odds.get(level)));
                var begun = before.score() - (level == open.length - 1 && expected.test(bad[i]) ? 0 : threshold);
                var continued = open[level] == null
                        ? begun
                        : open[level].score()
                                + Math.log(rate / background)
                                + (bad[i] - bad[open[level].last()] - 1) * Math.log((1 - rate) / (1 - background));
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
}
