package aeterna.chaos.report.output;

import aeterna.chaos.format.TextLayout;
import aeterna.chaos.format.TextStyle;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExercisedLines;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Measure;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RequirementTable;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.verdict.trial.TrialEvidence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints each result of a run once, as soon as it is known, and at the end what they have in common. */
public final class ConsoleResults {
    /** Later names are not known when a result is printed. Most names of faults fit. */
    private static final int USUAL_NAME = 22;

    /** With more results, the first ones have left the screen when the run ends. */
    private static final int FEW = 3;

    private final TextLayout layout;
    private final boolean verbose;
    private final ResultText text;
    private final Consumer<String> out;
    private final Set<SeriesKey> printed = new HashSet<>();
    private final List<String> footnotes = new ArrayList<>();
    private final Set<RunDirectory> printedFixes = new HashSet<>();
    private boolean fixesFollow;
    private int nameWidth = USUAL_NAME;
    private boolean afterBlank = true;
    private boolean headsOnly;

    private record SeriesKey(String scenario, long began, int attempts) {
        static SeriesKey of(Series series) {
            return new SeriesKey(
                    series.scenario(),
                    series.histories().get(0).began().at(),
                    series.histories().size());
        }
    }

    /** @param out takes one line at a time */
    public ConsoleResults(TextLayout layout, boolean verbose, Consumer<String> out) {
        this.layout = layout;
        this.verbose = verbose;
        this.out = out;
        text = new ResultText(layout, verbose);
    }

    public TextLayout layout() {
        return layout;
    }

    /** From now on a result gets only its first line, because the caller explains what failed. */
    public synchronized void printHeadsOnly() {
        headsOnly = true;
    }

    /**
     * Prints one of several trials in one line.
     *
     * @param which such as {@code trial 2 of 5}
     */
    public synchronized void trial(History history, String which) {
        var result = ExperimentResult.of(history);
        var first = result.measures().stream()
                .filter(measure -> result.verdict() == Verdict.HELD || measure.missed())
                .map(Measure::text)
                .findFirst()
                .or(() -> reason(history).stream().findFirst());
        layout.hanging(
                        "  ",
                        TextStyle.PLAIN,
                        result.name() + ", " + which + ": " + result.verdict()
                                + first.map(fact -> ", " + fact).orElse(""))
                .forEach(line -> print(layout.styled(TextStyle.FAINT, line)));
    }

    /** Prints the result of an experiment, unless it has been printed. */
    public synchronized void result(Series series) {
        result(series, false);
    }

    private void result(Series series, boolean regressed) {
        if (!printed.add(SeriesKey.of(series))) {
            return;
        }
        var result = fixesFollow
                ? ExperimentResult.beforeFixTrial(series, regressed)
                : ExperimentResult.of(series, regressed, Optional.empty());
        nameWidth = Math.max(nameWidth, result.name().length());
        var tags = new ArrayList<>(regressed ? List.of("regressed") : List.<String>of());
        tags.addAll(tags(series));
        text.head(result, nameWidth, tags).forEach(this::print);
        if (headsOnly) {
            return;
        }
        var body = text.body(result);
        if (result.asExpected() && result.verdict() != Verdict.BROKEN) {
            body.forEach(this::print);
        } else {
            print("");
            body.forEach(this::print);
            print("");
        }
    }

    /** Stops suggesting {@code --try-fix}, because the run has that option. */
    public synchronized void expectFixes() {
        fixesFollow = true;
    }

    /** Prints a tried fix, unless it has been printed. */
    public synchronized void fix(FixTrial trial) {
        if (printedFixes.add(trial.folder())) {
            print("");
            text.fix(trial).forEach(this::print);
            print("");
        }
    }

    private List<String> tags(Series series) {
        var history = series.representative();
        var tags = new ArrayList<String>();
        var verdict = history.judged().verdict();
        if (verdict == Verdict.VOID) {
            tags.addAll(series.asExpected() ? List.of("not applicable, as expected") : reason(history));
        } else if (series.asExpected() == (verdict == Verdict.BROKEN)) {
            tags.add(series.asExpected() ? "accepted" : "not as expected");
        }
        VerdictConditions.timersInBrief(history).ifPresent(tags::add);
        var marks = VerdictConditions.notesWithoutTimers(history).stream()
                .map(this::number)
                .sorted()
                .map(number -> "[" + number + "]")
                .collect(Collectors.joining(" "));
        if (!marks.isEmpty()) {
            tags.add("see " + marks);
        }
        return tags;
    }

    private static List<String> reason(History history) {
        var judged = history.judged();
        return judged.verdict() != Verdict.VOID || judged.reason() == Reason.NONE
                ? List.of()
                : List.of(judged.reason().code());
    }

    private int number(String note) {
        if (!footnotes.contains(note)) {
            footnotes.add(note);
        }
        return footnotes.indexOf(note) + 1;
    }

    /** Prints the results that are still missing, then the conditions and the statistics. */
    public synchronized void finish(Report report) {
        var all = report.series();
        if (printed.isEmpty()) {
            nameWidth =
                    all.stream().mapToInt(series -> name(series).length()).max().orElse(0);
        }
        var fixes = all.stream()
                .flatMap(series -> FixTrial.read(report, series).stream())
                .toList();
        fixesFollow |= !fixes.isEmpty();
        all.forEach(series -> result(series, report.regressed(series)));
        fixes.forEach(this::fix);
        if (all.size() > 1) {
            print("");
        }
        for (var note : footnotes) {
            layout.hanging("[" + number(note) + "] ", TextStyle.FAINT, note).forEach(this::print);
        }
        ExercisedLines.of(report.histories())
                .forEach(row -> layout.hanging(row.label() + ": ", TextStyle.FAINT, row.text())
                        .forEach(this::print));
        var conditions =
                verbose ? VerdictConditions.of(report.histories()) : VerdictConditions.inBrief(report.histories());
        Stream.concat(conditions.stream().map(line -> "Conditions: " + line), TrialEvidence.sentence(all).stream())
                .flatMap(line -> layout.paragraph(line).stream())
                .forEach(line -> print(layout.styled(TextStyle.FAINT, line)));
        if (verbose) {
            background(report);
        }
        report.context()
                .gate()
                .ifPresent(gate -> new GateText(layout).stored(gate).forEach(this::print));
        var unexpected = all.stream().filter(series -> !series.asExpected()).toList();
        if (!headsOnly && all.size() > FEW && !unexpected.isEmpty()) {
            layout.hanging(
                            "Not as expected: ",
                            TextStyle.BAD,
                            unexpected.stream().map(ConsoleResults::name).collect(Collectors.joining(", ")))
                    .forEach(this::print);
        }
    }

    private static String name(Series series) {
        return ExperimentResult.name(series.histories().get(0).began().setting());
    }

    private void background(Report report) {
        var table = new RequirementTable(report);
        list(table.headings().get(0) + "s:", table.lines());
        list("Open known issues:", table.knownIssues());
        layout.paragraph(report.context().baseline().note()).forEach(this::print);
        TimeSpent.of(report.histories()).text().lines().forEach(this::print);
    }

    private void list(String title, List<String> items) {
        if (!items.isEmpty()) {
            print(title);
            items.forEach(item -> layout.hanging("  - ", TextStyle.PLAIN, item).forEach(this::print));
        }
    }

    private void print(String line) {
        if (!line.isEmpty() || !afterBlank) {
            out.accept(line);
        }
        afterBlank = line.isEmpty();
    }
}
