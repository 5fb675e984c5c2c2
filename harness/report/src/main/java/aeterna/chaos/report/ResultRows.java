package aeterna.chaos.report;

import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.ExperimentResult.Row;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.verdict.trial.TrialAttempts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labelled rows of a result. Every output renders them in this order, so a new row needs no change to any output.
 *
 * @param history the attempt that gives the series its verdict
 * @param explanation empty if nothing failed that needs one
 * @param fixTried the rows of {@code --try-fix}; empty if the run did not have that option
 */
record ResultRows(Series series, History history, Optional<Explanation> explanation, Optional<List<Row>> fixTried) {
    static final String CAUSE_UNKNOWN = "Cause unknown.";

    List<Row> all() {
        var rows = new ArrayList<Row>();
        var verdict = history.judged().verdict();
        var setting = history.began().setting();
        history.all(Finding.class)
                .flatMap(finding -> finding.transactionProof().stream())
                .forEach(proof -> rows.add(Row.prose("Proof", String.join("\n", proof.lines()))));
        history.all(LedgerEvent.ClientNoticed.class)
                .filter(notice -> notice.kind() == LedgerEvent.Notice.ANSWER_CHANGED)
                .findFirst()
                .ifPresent(notice -> rows.add(Row.literal("Answers", notice.text())));
        history.first(ReleaseEvent.UpgradeMeasured.class)
                .flatMap(ResultRows::steps)
                .ifPresent(rows::add);
        explanation.map(ResultRows::explained).ifPresent(rows::addAll);
        if (verdict != Verdict.HELD) {
            HostNotes.measurements(history).ifPresent(text -> rows.add(Row.prose("Host", text)));
        }
        fixTried.ifPresent(rows::addAll);
        expectation().ifPresent(rows::add);
        trials(rows);
        if (verdict == Verdict.VOID && !series.asExpected()) {
            nextStep(history)
                    .map(SuggestedCommands.ofRun(setting)::complete)
                    .ifPresent(step -> rows.add(Row.prose("Next", step)));
        }
        if (fixTried.isEmpty() && FixTrial.isPossible(history)) {
            rows.add(Row.literal("Try fix", Reproduction.tryingFix(setting)));
        } else if (verdict != Verdict.HELD && !series.asExpected()) {
            rows.add(Row.literal("Rerun", Reproduction.command(setting)));
        }
        return rows;
    }

    /** The promises name only the worse step, which would hide the outage of the other. */
    private static Optional<Row> steps(ReleaseEvent.UpgradeMeasured measured) {
        if (measured.upgrade().failed() == 0
                && measured.rollback().filter(step -> step.failed() > 0).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Row.prose(
                "Steps",
                "upgrade: " + disruption(measured.upgrade()) + "\nrollback: "
                        + measured.rollback().map(ResultRows::disruption).orElse("not run")));
    }

    private static String disruption(ReleaseEvent.StepDisruption step) {
        return step.failed() == 0
                ? "no failed request"
                : Measure.brief(step.downtime()) + " of downtime, " + step.failed() + " failed "
                        + (step.failed() == 1 ? "request" : "requests");
    }

    static List<Row> explained(Explanation explanation) {
        var rows = new ArrayList<Row>();
        rows.add(explanation
                .cause()
                .map(cause -> new Row(
                        "Cause",
                        Words.sentence(cause.text()),
                        false,
                        cause.place().orElse("")))
                .orElse(Row.prose("", CAUSE_UNKNOWN)));
        if (!explanation.observations().isEmpty()) {
            rows.add(Row.prose("Seen", String.join("\n", explanation.observations())));
        }
        explanation.versions().ifPresent(versions -> {
            if (!versions.failedPods().isEmpty()) {
                rows.add(Row.prose("Pods", String.join("\n", versions.failedPods())));
            }
            if (!versions.changes().isEmpty()) {
                rows.add(Row.literal(
                        "Changed",
                        versions.changes().stream()
                                .map(change -> change.text()
                                        + change.place()
                                                .map(place -> "   " + place)
                                                .orElse(""))
                                .collect(Collectors.joining("\n"))));
            }
        });
        if (!explanation.logLines().isEmpty()) {
            rows.add(Row.literal("Log", String.join("\n", explanation.logLines())));
        }
        if (!explanation.limits().isEmpty()) {
            rows.add(Row.literal("Limits", String.join("\n", explanation.limits())));
        }
        // A fix without patches is advice, not a setting.
        explanation
                .fix()
                .ifPresent(fix ->
                        rows.add(new Row("Fix", fix.text(), !fix.patches().isEmpty(), "")));
        explanation.fix().stream()
                .flatMap(fix -> fix.edits().stream())
                .forEach(edit -> rows.add(
                        edit.yaml().isEmpty()
                                ? Row.prose(
                                        "Edit",
                                        "No value was found that makes only this change. The template is "
                                                + edit.place() + ".")
                                : Row.literal("Edit", "# " + edit.place() + "\n" + edit.yaml())));
        return rows;
    }

    private Optional<Row> expectation() {
        var expected = series.expected();
        if (expected.word() == Expectation.Word.HELD) {
            return Optional.empty();
        }
        if (series.asExpected()) {
            return history.judged().verdict() == Verdict.HELD
                            || expected.reason().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Row.prose("Known", Words.sentence(expected.reason())));
        }
        var decisive = series.decisive();
        var lines = new ArrayList<>(List.of(expected.toString()));
        expected.brokenBesides(decisive)
                .forEach(promise -> lines.add("Not accepted: " + decisive.promiseLabel(promise) + "."));
        expected.unacceptedEndings(decisive).forEach(hint -> lines.add(Words.sentence(hint)));
        if (decisive.judged().verdict() == Verdict.HELD) {
            lines.add("A trial was HELD, so the expectation is out of date.");
        }
        return Optional.of(Row.prose("Expected", String.join("\n", lines)));
    }

    private void trials(List<Row> rows) {
        var numbers = series.counted().stream()
                .map(attempt -> attempt.began().setting().trial().number())
                .distinct()
                .toList();
        if (numbers.size() > 1) {
            var lines = new ArrayList<>(List.of(series.evidence().count()));
            series.measured()
                    .forEach((promise, times) -> Spread.of(times)
                            .ifPresent(
                                    spread -> lines.add(series.representative().promiseLabel(promise) + ": median "
                                            + Words.of(spread.median().at()) + ", p90 "
                                            + Words.of(spread.p90().at()))));
            rows.add(Row.prose("Trials", String.join("\n", lines)));
        }
        series.histories().stream()
                .filter(series::repeated)
                .forEach(attempt -> rows.add(Row.prose(
                        "Retried",
                        "Attempt " + attempt.began().setting().trial().attempt() + " was VOID: "
                                + attempt.judged().because())));
        numbers.stream()
                .map(series::attemptsAt)
                .filter(trial -> trial.attempts().size() > 1)
                .forEach(trial -> rows.add(Row.prose(
                        "Retried",
                        trial.attempts().stream()
                                .map(attempt -> outcome(attempt, trial))
                                .collect(Collectors.joining("\n")))));
    }

    /** Such as {@code Attempt 1: VOID (cpu-starved), recovery 34 s of 30 s.} */
    private static String outcome(History attempt, TrialAttempts among) {
        var trial = attempt.began().setting().trial();
        var judged = attempt.judged();
        var measures = Measure.of(attempt);
        return (trial.of() == 1 ? "Attempt " : "Trial " + trial.number() + ", attempt ") + trial.attempt() + ": "
                + judged.verdict()
                + (judged.verdict() == Verdict.VOID ? " (" + judged.reason().code() + ")" : "")
                + Stream.concat(measures.stream().filter(Measure::missed), measures.stream())
                        .findFirst()
                        .map(measure -> ", " + measure.text())
                        .orElse("")
                + among.sparedBy(attempt)
                        .map(spared -> ". It does not count, because the fault spared " + spared)
                        .orElse("")
                + ".";
    }

    /** Empty where the reason's own text says what to do, or nothing general helps. */
    private static Optional<String> nextStep(History history) {
        var conditions = history.began().setting().conditions();
        return Optional.ofNullable(
                switch (history.judged().reason()) {
                    case CPU_STARVED, PROBER_STALLED ->
                        stopOthers(history).orElse("Stop other programs. " + lessLoad(conditions));
                    case IMMOVABLE_VOLUME ->
                        "If production volumes are node-local too, the miss is real. Otherwise, time a restart with kill-pod-gracefully.";
                    case UNSTEADY -> "The stack must be healthy before the fault. Check it with ./chaos status.";
                    case OVERLOADED -> stopOthers(history).orElse(lessLoad(conditions));
                    case TESTBED_LOST -> "Check the testbed with ./chaos status.";
                    case FAULT_MISSED, WATCH_GAP -> "This says nothing about the stack. Run the experiment again.";
                    case WRONG_BUILD -> "See which builds each step must run in docs/reference/upgrades.md.";
                    case INTERRUPTED -> "Add --resume latest to the run's command to continue it.";
                    case HARNESS_ERROR -> "The harness failed, not the stack. The report has the evidence.";
                    default -> null;
                });
    }

    /** Empty unless other programs used most of the CPUs. Less load would not help then. */
    private static Optional<String> stopOthers(History history) {
        return history.last(RunEvent.CpuShortage.class)
                .flatMap(RunEvent.CpuShortage::users)
                .filter(RunEvent.CpuUsers::mostlyOthers)
                .map(users -> String.format(
                        Locale.ROOT,
                        "Stop other programs, which used %.1f CPUs, or use a host with more free CPUs.",
                        users.others()));
    }

    private static String lessLoad(ExperimentConditions conditions) {
        var half = conditions.ratePercent() * conditions.fittedPercent() / ExperimentConditions.FULL_RATE / 2;
        if (!conditions.stackFile().isEmpty()) {
            return "Raise 'every' for the clients in the stack file, or add CPUs.";
        }
        return half < 10 || conditions.fittedPercent() <= ExperimentConditions.LOWEST_FITTED_RATE
                ? "Use a host with more free CPUs."
                : "Lower the request rates with --rate " + half
                        + "% (Maven: -Dchaos.rate), or use a host with more free CPUs.";
    }
}
