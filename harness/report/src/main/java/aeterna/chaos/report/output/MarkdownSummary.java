package aeterna.chaos.report.output;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExercisedLines;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Headline;
import aeterna.chaos.report.Measure;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.ReportContext;
import aeterna.chaos.report.RequirementTable;
import aeterna.chaos.report.RunSubject;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.verdict.trial.TrialEvidence;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The contents of {@code summary.md}, for a GitHub job page or a pull request comment. */
public final class MarkdownSummary {
    /** The table, the results and all eight lists together stay below GitHub's limit of 65,536 characters for a comment. */
    private static final int LIST_BYTES = 4_800;

    private static final int TABLE_BYTES = 12_000;
    private static final int RESULT_BYTES = 10_000;
    private static final int ACCEPTED_BYTES = 4_000;
    private static final int LINE = 500;
    private static final int FIELDS = 24;

    private final StringBuilder text = new StringBuilder();

    private MarkdownSummary() {}

    public static String of(Report report) {
        var table = new RequirementTable(report);
        var file = new MarkdownSummary();
        var gate = report.context().gate();
        file.paragraph("## " + escape(Headline.of(report)));
        var subject = new RunSubject(report.histories());
        file.paragraph("**Release:** " + escape(subject.release())
                + subject.load().map(load -> "<br>**Load:** " + escape(load)).orElse(""));
        ExercisedLines.of(report.histories())
                .forEach(row -> file.paragraph("**" + row.label() + ":** " + escape(row.text())));
        file.results(
                "Unexpected results",
                RESULT_BYTES,
                report,
                report.series().stream()
                        .filter(series -> !series.asExpected() || report.regressed(series))
                        .sorted(Comparator.comparing(series -> series.verdict() != Verdict.BROKEN))
                        .toList());
        file.results(
                "Fixes for accepted results",
                ACCEPTED_BYTES,
                report,
                report.series().stream()
                        .filter(series -> series.asExpected()
                                && !report.regressed(series)
                                && FixTrial.read(report, series).isPresent())
                        .toList());
        file.list(
                "Missing evidence",
                Stream.concat(
                        report.incomplete().stream(), report.damage().stream().map(Problem::getMessage)));
        file.paragraph(
                "**Gate:** " + escape(gate.map(ReportContext.GateSummary::text).orElse("not evaluated")));
        gate.ifPresent(result -> file.items(result.details()));
        file.table(table);
        file.list("Accepted BROKEN results", table.accepted().stream());
        file.list("Open known issues", table.knownIssues().stream());
        file.list(
                "Not applicable",
                report.series().stream()
                        .filter(series -> series.asExpected() && series.verdict() == Verdict.VOID)
                        .map(series ->
                                series.scenario() + ": " + series.expected().reason()));
        file.list("Conditions", conditions(report, table));
        gate.ifPresent(result -> {
            file.folded("Times that the gate compared", result.times());
            file.folded("Both versions, side by side", result.figures());
        });
        return file.text + "The details are in `report.html`.\n";
    }

    private void results(String title, int bytes, Report report, List<Series> shown) {
        if (!shown.isEmpty()) {
            paragraph("### " + title);
            limited(
                    bytes,
                    shown.stream()
                            .map(series -> result(report.outcome(series), ExperimentResult.of(series, report)))
                            .toList());
        }
    }

    /** A list item with the symptoms, and below it one item for each other field. */
    private static String result(String outcome, ExperimentResult result) {
        var fields = Stream.of(
                result.mainRemarks().stream().map(MarkdownSummary::item),
                result.explanation().events().stream()
                        .map(event -> item(Measure.brief(event.after()) + ": " + event.text())),
                result.rows().stream().map(MarkdownSummary::field),
                result.conditions().stream().map(condition -> "- **Note:** " + escape(condition)));
        return "- **" + outcome + "** " + escape(result.name()) + ": " + escape(result.summary())
                + fields.flatMap(lines -> lines)
                        .limit(FIELDS)
                        .map(line -> "\n  " + line)
                        .collect(Collectors.joining());
    }

    private static String field(ExperimentResult.Row row) {
        var lines = row.text()
                .lines()
                .limit(FIELDS)
                .map(line -> "&nbsp;"
                                .repeat(Math.min(
                                        FIELDS,
                                        line.length() - line.stripLeading().length()))
                        + escape(line));
        return "- " + (row.label().isEmpty() ? "" : "**" + row.label() + ":** ")
                + lines.collect(Collectors.joining("<br>"))
                + (row.place().isEmpty() ? "" : " (" + escape(row.place()) + ")");
    }

    /** A leading dash, plus sign or number would start a nested list. */
    private static String item(String line) {
        return "- " + escape(line).replaceFirst("^(\\d*)([-+.)])", "$1\\\\$2");
    }

    private static Stream<String> conditions(Report report, RequirementTable table) {
        var setting = report.histories().get(0).began().setting();
        var notes = table.notes();
        return Stream.of(
                        Stream.of("run: " + setting.run() + "; profile: " + setting.profile() + "; provider: "
                                + setting.provider() + "; topology: " + setting.topology() + "; seed: "
                                + setting.seed()),
                        VerdictConditions.of(report.histories()).stream(),
                        notes.stream(),
                        otherNotes(report, notes),
                        TrialEvidence.sentence(report.series()).stream())
                .flatMap(lines -> lines);
    }

    /** The notes that the table does not show. Each names its experiments, unless it applies to all. */
    private static Stream<String> otherNotes(Report report, List<String> shown) {
        var experiments = new LinkedHashMap<String, Set<String>>();
        for (var history : report.histories()) {
            for (var note : VerdictConditions.notes(history)) {
                experiments
                        .computeIfAbsent(note, any -> new LinkedHashSet<>())
                        .add(ExperimentResult.name(history.began().setting()));
            }
        }
        var all = report.series().size();
        return experiments.entrySet().stream()
                .filter(note -> shown.stream().noneMatch(line -> line.contains(note.getKey())))
                .map(note -> note.getValue().size() == all
                        ? note.getKey()
                        : note.getKey() + " (" + String.join(", ", note.getValue()) + ")");
    }

    private void table(RequirementTable table) {
        text.append(row(table.headings().stream())).append('\n');
        text.append(row(table.headings().stream().map(any -> "---"))).append('\n');
        limited(
                TABLE_BYTES,
                table.results().stream()
                        .map(result -> row(table.cells(result).stream()
                                .map(cell -> cell.lines()
                                        .map(MarkdownSummary::escape)
                                        .collect(Collectors.joining("<br>")))))
                        .toList());
    }

    private static String row(Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| ", " |"));
    }

    private void list(String title, Stream<String> lines) {
        var all = lines.toList();
        if (!all.isEmpty()) {
            paragraph("### " + title);
            items(all);
        }
    }

    private void folded(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            paragraph("<details><summary>" + title + "</summary>");
            items(lines);
            paragraph("</details>");
        }
    }

    private void items(List<String> lines) {
        if (!lines.isEmpty()) {
            limited(LIST_BYTES, lines.stream().map(MarkdownSummary::item).toList());
        }
    }

    private void limited(int bytes, List<String> lines) {
        var left = bytes;
        for (var i = 0; i < lines.size(); i++) {
            left -= lines.get(i).getBytes(StandardCharsets.UTF_8).length + 1;
            if (left < 0) {
                text.append('\n').append(lines.size() - i).append(" more in `report.html`.\n");
                break;
            }
            text.append(lines.get(i)).append('\n');
        }
        text.append('\n');
    }

    private void paragraph(String markdown) {
        text.append(markdown).append("\n\n");
    }

    /**
     * One line of plain text. GitHub finds mentions, issue references and emoji after it has removed the backslashes, so a zero-width
     * space interrupts those.
     */
    static String escape(String plain) {
        var line = Html.shorten(plain.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip(), LINE);
        return line.replaceAll("\\p{Cs}", "")
                .replaceAll("[\\\\`*_\\[\\]|~$#]", "\\\\$0")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replaceAll("(?i)[@#:](?=\\S)|\\bgh-(?=\\d)|\\bwww(?=\\.)", "$0&#8203;");
    }
}
