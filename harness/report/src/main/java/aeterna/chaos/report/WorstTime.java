package aeterna.chaos.report;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The time of a requirement that took the largest share of its limit, over all trials. A BROKEN one precedes all others.
 *
 * @param measuredMs null if the awaited event never happened
 * @param notes the conditions of that trial's verdict
 */
public record WorstTime(
        String experiment, String promise, String verdict, Long measuredMs, long limitMs, List<String> notes) {
    static Optional<WorstTime> of(List<RequirementTrials> experiments) {
        return experiments.stream()
                .flatMap(trials -> trials.series().deciding().stream()
                        .flatMap(history ->
                                trials.judged(history).filter(trials::showsTime).map(finding -> of(history, finding))))
                .max(Comparator.comparing((WorstTime time) -> time.has(Verdict.BROKEN))
                        .thenComparingDouble(WorstTime::share));
    }

    private static WorstTime of(History history, Finding finding) {
        return new WorstTime(
                history.began().setting().scenario(),
                finding.id(),
                finding.verdict().toString(),
                finding.measured()
                        .filter(any -> !RequirementTrials.never(finding))
                        .map(Summary::millis)
                        .orElse(null),
                Summary.millis(finding.limit().orElseThrow()),
                VerdictConditions.notes(history));
    }

    private boolean has(Verdict other) {
        return verdict.equals(other.toString());
    }

    private double share() {
        return measuredMs == null ? Double.POSITIVE_INFINITY : (double) measuredMs / Math.max(1, limitMs);
    }

    String text() {
        return (measuredMs == null ? "never" : Words.of(Duration.ofMillis(measuredMs))) + " (limit "
                + Words.of(Duration.ofMillis(limitMs)) + (has(Verdict.VOID) ? ", VOID" : "") + ")";
    }
}
