package aeterna.chaos.gate;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.util.Optional;

/** Finds safety violations in stored findings. */
final class SafetyViolations {
    private SafetyViolations() {}

    /** The first violation that the expectation does not name. A bare BROKEN names none. */
    static Optional<Finding> firstUnnamed(Series series) {
        var named = series.expected().mayBreak();
        return series.histories().stream()
                .flatMap(history -> history.all(Finding.class))
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .filter(Finding::safety)
                .filter(finding ->
                        named.stream().noneMatch(name -> Expectation.names(name, finding.id(), finding.promise())))
                .findFirst();
    }
}
