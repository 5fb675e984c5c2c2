package aeterna.chaos.report;

import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one experiment, as every output shows it.
 *
 * @param name the name that selects the experiment on the command line
 * @param asExpected whether it has its expected verdict, and does not fail the gate
 * @param measures the promises with a time limit, and the others that were missed
 * @param symptoms what went wrong, one sentence for each promise that decided the verdict; empty for HELD
 * @param remarks further facts, as sentences
 * @param explanation the events, the cause, the fix and the log lines; each is empty if unknown
 * @param conditions what qualifies this verdict
 * @param rows what follows the events, in order: the cause, the fix, the expectation, the trials and the next step
 */
public record ExperimentResult(
        String name,
        Verdict verdict,
        boolean asExpected,
        List<Measure> measures,
        List<String> symptoms,
        List<Remark> remarks,
        Explanation explanation,
        List<String> conditions,
        List<Row> rows) {

    /**
     * A labelled part of a result.
     *
     * @param label empty for a sentence that needs none
     * @param literal whether the text is a command, a setting or a log, whose lines must stay as they are
     * @param place a file and a line; may be empty
     */
    public record Row(String label, String text, boolean literal, String place) {
        static Row prose(String label, String text) {
            return new Row(label, text, false, "");
        }

        static Row literal(String label, String text) {
            return new Row(label, text, true, "");
        }
    }

    /** The result of one attempt. */
    public static ExperimentResult of(History history) {
        return of(new Series(List.of(history)));
    }

    /** The result of all trials. The attempt that gives them their verdict supplies the details. */
    public static ExperimentResult of(Series series) {
        return of(series, false, Optional.empty());
    }

    /** The same with what the run's gate and {@code --try-fix} found. */
    public static ExperimentResult of(Series series, Report report) {
        return of(series, report.regressed(series), FixTrial.read(report, series));
    }

    /** The same without a report. A {@code regressed} experiment has its expected verdict, and yet fails the gate. */
    public static ExperimentResult of(Series series, boolean regressed, Optional<FixTrial> trial) {
        return withRows(series, regressed, trial.map(tried -> new FixRows(tried).belowResult()));
    }

    /** The same for an output that shows the tried fix apart, and so does not suggest trying it. */
    public static ExperimentResult beforeFixTrial(Series series, boolean regressed) {
        return withRows(series, regressed, Optional.of(List.of()));
    }

    private static ExperimentResult withRows(Series series, boolean regressed, Optional<List<Row>> fixTried) {
        var history = series.representative();
        var setting = history.began().setting();
        var commands = SuggestedCommands.ofRun(setting);
        var deciding = deciding(history);
        var verdict = history.judged().verdict();
        // The runner explains a HELD upgrade before its control shows whether there is anything to explain.
        var found = history.last(Explanation.class).filter(_ -> verdict != Verdict.HELD || regressed);
        var explanation = found.orElseGet(() -> unexplained(history));
        var shown = Optional.of(explanation).filter(_ -> verdict == Verdict.BROKEN || found.isPresent());
        var symptoms = deciding.isEmpty() && verdict != Verdict.HELD
                ? Stream.of(history.judged().because())
                : deciding.stream().map(ExperimentResult::symptom).distinct();
        var names = names(history);
        return new ExperimentResult(
                name(setting),
                verdict,
                series.asExpected() && !regressed,
                Measure.of(history),
                symptoms.map(text -> Words.sentence(commands.complete(text), names))
                        .toList(),
                remarks(history, deciding)
                        .map(remark ->
                                new Remark(remark.kind(), Words.sentence(commands.complete(remark.text()), names)))
                        .distinct()
                        .toList(),
                explanation,
                VerdictConditions.notes(history),
                new ResultRows(series, history, shown, fixTried).all());
    }

    /** The names of the workloads. */
    private static Set<String> names(History history) {
        return Stream.concat(
                        history.all(Entry.PodSeen.class).map(Entry.PodSeen::owner),
                        history.all(RunEvent.ReplicasSeen.class).map(RunEvent.ReplicasSeen::workload))
                .map(name -> name.replaceFirst(".*/", ""))
                .collect(Collectors.toSet());
    }

    /** Without the rules for causes, only the fault itself is known. */
    private static Explanation unexplained(History history) {
        var fault = history.judged().verdict() == Verdict.BROKEN
                        && history.injectedAt().isPresent()
                ? List.of(Words.sentence("the fault was: " + history.began().fault()))
                : List.<String>of();
        return new Explanation(
                List.of(), Optional.empty(), Optional.empty(), List.of(), List.of(), Optional.empty(), fault);
    }

    /** The findings, then each promise that has none because the run ended before it was judged. */
    public static List<Finding> findings(History history) {
        var findings = history.all(Finding.class).toList();
        var judged = findings.stream().map(Finding::promise).collect(Collectors.toSet());
        var unjudged = history.began().promises().stream()
                .filter(promise -> !judged.contains(promise))
                .map(promise -> new Finding(
                        promise,
                        Verdict.VOID,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO,
                        "not evaluated",
                        List.of(),
                        PromiseIds.ofText(promise),
                        Reason.NO_EVIDENCE));
        return Stream.concat(findings.stream(), unjudged).toList();
    }

    /** The remarks that an output shows unless it is asked for all. */
    public List<String> mainRemarks() {
        return remarks.stream()
                .filter(remark -> remark.kind() == Remark.Kind.ESSENTIAL
                        || (remark.kind() == Remark.Kind.CLUE
                                && explanation.cause().isEmpty()))
                .map(Remark::text)
                .toList();
    }

    /** The symptoms on one line, or the measured times if nothing went wrong. */
    public String summary() {
        if (!symptoms.isEmpty()) {
            return String.join(" ", symptoms);
        }
        var times = measures.stream().map(Measure::text).toList();
        return "Every promise was kept" + (times.isEmpty() ? "" : ": " + String.join(", ", times)) + ".";
    }

    /** The symptoms, the cause, the fix and the conditions on one line. */
    public String message() {
        var parts = new ArrayList<>(List.of(summary()));
        if (verdict == Verdict.BROKEN) {
            parts.add(explanation
                    .cause()
                    .map(cause -> "Cause: " + Words.sentence(cause.text())
                            + cause.place().map(place -> " (" + place + ")").orElse(""))
                    .orElse(ResultRows.CAUSE_UNKNOWN));
            parts.addAll(explanation.observations());
            explanation.fix().ifPresent(fix -> parts.add("Fix: " + fix.text()));
        }
        if (!conditions.isEmpty()) {
            parts.add("[" + String.join("; ", conditions) + "]");
        }
        return String.join(" ", parts).replaceAll("\\s*\\R\\s*", " ");
    }

    /** The name of the experiment with that setting. */
    public static String name(Setting setting) {
        return Reproduction.experiment(setting).replaceFirst("^(\\w+)Scenario\\.", "$1.");
    }

    /** A label says what should be true, so it must not read like a fact. */
    static String symptom(Finding finding) {
        return finding.standalone() ? finding.because() : "promise '" + finding.label() + "': " + finding.because();
    }

    /** Empty if something other than a promise made the experiment VOID. */
    private static List<Finding> deciding(History history) {
        var verdict = history.judged().verdict();
        var cutShort = history.voided().isPresent()
                || history.first(StepEvent.StepMissed.class).isPresent();
        var unproven = history.began().setting().expected().match(history) == Expectation.Match.UNPROVEN;
        return history.all(Finding.class)
                .filter(finding -> switch (finding.verdict()) {
                    case HELD -> false;
                    case BROKEN -> verdict == Verdict.BROKEN;
                    case VOID -> verdict == Verdict.VOID ? !cutShort : unproven;
                })
                .toList();
    }

    private static Stream<Remark> remarks(History history, List<Finding> deciding) {
        // A failed rollback must be seen, even if it was not the first thing to go wrong.
        var errors = history.all(Entry.Voided.class)
                .map(Entry.Voided::because)
                .filter(because -> !because.equals(history.judged().because()))
                .map(Remark::essential);
        var excused = history.all(Finding.class)
                .filter(finding -> finding.excused() && !deciding.contains(finding))
                .map(finding -> Remark.essential(symptom(finding)));
        return Stream.of(
                        deciding.stream().flatMap(finding -> finding.remarks().stream()),
                        errors,
                        excused,
                        unproven(history, deciding))
                .flatMap(remarks -> remarks);
    }

    /** The promises of a BROKEN result that are neither kept nor broken, in one sentence for each reason. */
    private static Stream<Remark> unproven(History history, List<Finding> deciding) {
        // The runner ends an upgrade at a broken operation, and what it then leaves out is no news.
        if (history.runsRelease()
                && deciding.stream().anyMatch(finding -> finding.id().equals(PromiseIds.OPERATIONS))) {
            return Stream.empty();
        }
        // The runner does not wait for redundancy once the recovery is certainly late.
        var late = deciding.stream().anyMatch(finding -> PromiseIds.covers("recoveryTime", finding.id()));
        var stuck = deciding.stream().anyMatch(finding -> finding.reason() == Reason.STUCK);
        return history
                .all(Finding.class)
                .filter(finding -> history.judged().verdict() == Verdict.BROKEN
                        && finding.verdict() == Verdict.VOID
                        && !finding.excused()
                        && !(late && PromiseIds.covers("redundancyTime", finding.id()))
                        && !(stuck && finding.reason() == Reason.STUCK)
                        && !deciding.contains(finding))
                .collect(Collectors.groupingBy(
                        Finding::because,
                        LinkedHashMap::new,
                        Collectors.mapping(finding -> "'" + finding.label() + "'", Collectors.joining(" and "))))
                .entrySet()
                .stream()
                .map(alike -> Remark.essential("the run could not verify " + alike.getValue() + ": " + alike.getKey()));
    }
}
