package aeterna.chaos.report;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A requirement's least favourable change since the baseline. Only the same promise of the same experiment is compared.
 *
 * @param compared the number of experiments that both the run and the baseline have judged
 * @param baselineMs the baseline's mean; null if times are not compared
 * @param measuredMs the run's mean; null if times are not compared
 */
public record BaselineChange(
        int compared, String experiment, String promise, Long baselineMs, Long measuredMs, String text) {
    static final String UNCHANGED = "no change";

    static Optional<BaselineChange> of(List<RequirementTrials> experiments, BaselineTimes baseline) {
        var pairs =
                experiments.stream().flatMap(trials -> pairs(trials, baseline)).toList();
        var compared =
                (int) pairs.stream().map(PromisePair::experiment).distinct().count();
        return pairs.stream()
                .max(Comparator.comparingDouble((PromisePair pair) -> Math.max(0, pair.moreMisses()))
                        .thenComparing(pair -> pair.missed() > 0)
                        .thenComparing(PromisePair::timed)
                        .thenComparingDouble(pair -> pair.timed() ? pair.slowdown() : -pair.moreMisses()))
                .map(pair -> pair.change(compared));
    }

    private static Stream<PromisePair> pairs(RequirementTrials trials, BaselineTimes baseline) {
        var name = trials.series().scenario();
        var before = baseline.experiments().getOrDefault(name, Map.of());
        var now = new TreeMap<String, List<Finding>>();
        for (var history : trials.series().deciding()) {
            // Promises that differ only in their limits share an id, and count as one trial.
            trials.judged(history)
                    .collect(Collectors.toMap(Finding::id, one -> one, (one, other) -> one.missed() ? one : other))
                    .forEach((id, finding) ->
                            now.computeIfAbsent(id, any -> new ArrayList<>()).add(finding));
        }
        return now.entrySet().stream()
                .filter(promise -> before.containsKey(promise.getKey()))
                .map(promise -> new PromisePair(
                        name,
                        before.get(promise.getKey()),
                        promise.getValue(),
                        promise.getValue().stream().anyMatch(trials::showsTime)));
    }

    private record PromisePair(String experiment, BaselineTimes.PromiseTimes before, List<Finding> now, boolean shown) {
        long missed() {
            return now.stream()
                    .filter(finding -> finding.verdict() != Verdict.HELD)
                    .count();
        }

        double moreMisses() {
            return (double) missed() / now.size() - (double) before.missed() / Math.max(1, before.trials());
        }

        boolean timed() {
            return shown
                    && !before.measuredMs().isEmpty()
                    && now.stream()
                            .allMatch(one -> one.verdict() == Verdict.HELD
                                    || (one.measured().isPresent() && !RequirementTrials.never(one)));
        }

        double slowdown() {
            var limit = now.get(0).limit().map(Duration::toMillis).orElse(0L);
            return (double) (measuredMs() - mean(before.measuredMs())) / Math.max(1, limit);
        }

        long measuredMs() {
            return mean(now.stream()
                    .flatMap(one -> one.measured().stream())
                    .map(Duration::toMillis)
                    .toList());
        }

        BaselineChange change(int compared) {
            var id = now.get(0).id();
            var misses = missed() + before.missed() == 0
                    ? ""
                    : "missed in " + missed() + " of " + now.size() + " trials, was " + before.missed() + " of "
                            + before.trials();
            if (!timed()) {
                return new BaselineChange(compared, experiment, id, null, null, misses.isEmpty() ? UNCHANGED : misses);
            }
            var was = mean(before.measuredMs());
            var is = measuredMs();
            var text =
                    (is < was ? "-" : "+") + words(Math.abs(is - was)) + " (" + words(was) + " to " + words(is) + ")";
            return new BaselineChange(
                    compared, experiment, id, was, is, misses.isEmpty() ? text : text + "; " + misses);
        }
    }

    /** The gate compares means too. */
    private static long mean(List<Long> times) {
        return Math.round(times.stream().mapToLong(Long::longValue).average().orElseThrow());
    }

    private static String words(long millis) {
        return Words.of(Duration.ofMillis(millis));
    }
}
