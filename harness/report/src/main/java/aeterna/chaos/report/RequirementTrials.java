package aeterna.chaos.report;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.util.stream.Stream;

/** The counted trials of one experiment, as evidence for one requirement. */
record RequirementTrials(StackRequirement requirement, Series series) {
    /** An experiment that ended before it was judged might have tested any promise. One that cannot apply counts for neither side. */
    boolean relevant() {
        return requirement.includes(series.scenario())
                && !(series.asExpected() && series.verdict() == Verdict.VOID)
                && series.counted().stream()
                        .anyMatch(history -> findings(history).findAny().isPresent()
                                || (history.judged().verdict() == Verdict.VOID
                                        && history.first(Finding.class).isEmpty()));
    }

    Verdict verdict() {
        if (series.counted().stream().flatMap(this::broken).findAny().isPresent()) {
            return Verdict.BROKEN;
        }
        var proven = series.deciding().stream()
                .allMatch(history -> history.judged().verdict() != Verdict.VOID
                        && findings(history).allMatch(finding -> finding.verdict() == Verdict.HELD));
        return proven ? Verdict.HELD : Verdict.VOID;
    }

    /** Whether it broke the requirement, and only in ways that its expectation accepts. */
    boolean accepted() {
        var expected = series.expected();
        return verdict() == Verdict.BROKEN
                && expected.metBy(Verdict.BROKEN)
                && series.counted().stream()
                        .allMatch(history -> broken(history)
                                .map(Finding::promise)
                                .noneMatch(expected.brokenBesides(history)::contains));
    }

    /** The findings that say something about the stack. A VOID trial contributes only its misses. */
    Stream<Finding> judged(History history) {
        return findings(history)
                .filter(finding -> finding.verdict() == Verdict.HELD
                        ? history.judged().verdict() != Verdict.VOID
                        : finding.missed());
    }

    boolean showsTime(Finding finding) {
        return finding.limit().isPresent()
                && (finding.measured().isPresent() || never(finding))
                && (finding.missed() || requirement.times().test(finding.id()));
    }

    /** The time of an outage that never ended is only the length of the observation. */
    static boolean never(Finding finding) {
        return finding.verdict() == Verdict.BROKEN
                && (finding.measured().isEmpty()
                        || finding.reason() == Reason.NEVER_RECOVERED
                        || finding.reason() == Reason.NEVER_HAPPENED);
    }

    Stream<Finding> broken(History history) {
        return findings(history).filter(finding -> finding.verdict() == Verdict.BROKEN);
    }

    private Stream<Finding> findings(History history) {
        return ExperimentResult.findings(history).stream()
                .filter(finding -> requirement.promises().test(finding.id()));
    }
}
