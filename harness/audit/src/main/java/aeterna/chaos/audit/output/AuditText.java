package aeterna.chaos.audit.output;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.AuditReport;
import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.Severity;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The text format: findings grouped by rule, the most severe first, each group with its impact and its fix.
 *
 * @param columns the maximum line width
 * @param colours whether to use terminal colours
 */
public record AuditText(int columns, boolean colours) {
    private static final String BOLD = "1";
    private static final String FAINT = "2";
    private static final Map<Severity, String> COLOURS =
            Map.of(Severity.ERROR, "1;31", Severity.WARNING, "1;33", Severity.INFO, "1;36");

    String of(AuditReport report) {
        var text = new StringBuilder();
        byRule(report.found()).forEach((about, found) -> rule(text, about, found));
        if (!report.accepted().isEmpty()) {
            line(text, 0, BOLD, "Allowed");
            report.accepted()
                    .forEach(one -> line(
                            text,
                            2,
                            FAINT,
                            one.found().place().place() + "  "
                                    + one.found().about().id() + " of "
                                    + one.found().issue().object() + ": " + one.because()));
            text.append('\n');
        }
        skipped(text, report.skipped());
        return text.append(printable(summary(report))).append('\n').toString();
    }

    String of(List<AuditTable> tables, List<String> skipped) {
        var text = new StringBuilder();
        skipped(text, skipped);
        tables.forEach(table ->
                table.lines().forEach(line -> text.append(printable(line)).append('\n')));
        return text.toString();
    }

    private void skipped(StringBuilder text, List<String> skipped) {
        if (!skipped.isEmpty()) {
            line(text, 0, BOLD, "Not examined");
            skipped.forEach(entry -> line(text, 2, FAINT, entry));
            text.append('\n');
        }
    }

    /** A rule whose findings differ in severity has one group for each. */
    static Map<About, List<PlacedIssue>> byRule(List<PlacedIssue> findings) {
        return findings.stream()
                .collect(Collectors.groupingBy(PlacedIssue::about, LinkedHashMap::new, Collectors.toList()));
    }

    /** The command that shows a rule's impact on a running cluster. */
    static Optional<String> demonstration(About about) {
        return about.scenario().map(name -> "./chaos run " + name.replace("Scenario", ""));
    }

    private void heading(StringBuilder text, About about) {
        var severity = about.severity().toString().toUpperCase(Locale.ROOT);
        text.append(coloured(COLOURS.get(about.severity()), severity)).append(' ');
        text.append(coloured(BOLD, about.id())).append('\n');
        line(text, 2, "", about.harm());
    }

    private void rule(StringBuilder text, About about, List<PlacedIssue> found) {
        heading(text, about);
        for (var one : found) {
            line(text, 2, "", "- " + one.place().place() + "  " + one.issue());
        }
        line(text, 2, FAINT, "Fix: " + about.fix());
        found.stream()
                .flatMap(one -> one.patch().stream())
                .distinct()
                .forEach(patch -> patch.strip()
                        .lines()
                        .forEach(line ->
                                text.append("      ").append(printable(line)).append('\n')));
        text.append('\n');
    }

    /** Such as {@code 2 errors, 1 warning and 0 notes in 12 objects from 3 files, topology three-zones}. */
    static String summary(AuditReport report) {
        return "%s%s, %s and %s in %s from %s, topology %s%s%s"
                .formatted(
                        report.problems().isEmpty() ? "" : "Incomplete audit: ",
                        count(report.count(Severity.ERROR), "error"),
                        count(report.count(Severity.WARNING), "warning"),
                        count(report.count(Severity.INFO), "note"),
                        count(report.objects(), "object"),
                        count(report.texts(), "file"),
                        report.topology(),
                        report.accepted().isEmpty()
                                ? ""
                                : "; " + report.accepted().size() + " allowed",
                        report.baselined().isEmpty()
                                ? ""
                                : "; " + report.baselined().size() + " in the baseline");
    }

    static String count(long number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    /** The full description of a rule. */
    String explain(About about) {
        var text = new StringBuilder();
        heading(text, about);
        line(text, 2, "", "Fix: " + about.fix());
        line(text, 2, "", "Source: " + about.source());
        demonstration(about).ifPresent(command -> line(text, 2, "", "Reproduce: " + command));
        line(text, 2, "", "To allow it: # chaos:allow " + about.id() + " your reason");
        return text.toString();
    }

    /** One line per rule, the most severe first. */
    String list(List<About> rules) {
        var width = rules.stream().mapToInt(about -> about.id().length()).max().orElse(0);
        return rules.stream()
                .sorted(Comparator.comparing(About::severity).thenComparing(About::id))
                .map(about -> coloured(COLOURS.get(about.severity()), "%-7s".formatted(about.severity())) + " "
                        + ("%-" + width + "s").formatted(about.id()) + "  " + about.harm() + "\n")
                .collect(Collectors.joining());
    }

    /** A paragraph: its lines after the first are indented by two more. */
    private void line(StringBuilder text, int indentation, String colour, String words) {
        var line = new StringBuilder(" ".repeat(indentation));
        var empty = true;
        for (var word : printable(words).split(" ", -1)) {
            if (!empty && line.length() + 1 + word.length() > columns) {
                text.append(coloured(colour, line.toString())).append('\n');
                line = new StringBuilder(" ".repeat(indentation + 2));
                empty = true;
            }
            line.append(empty ? "" : " ").append(word);
            empty = false;
        }
        text.append(coloured(colour, line.toString())).append('\n');
    }

    private String coloured(String colour, String text) {
        return colours && !colour.isEmpty() ? "\u001b[" + colour + "m" + text + "\u001b[0m" : text;
    }

    /** Replaces the characters with which a name could control a terminal, start a line or reverse the text around it. */
    public static String printable(String text) {
        var printable = new StringBuilder(text.length());
        text.codePoints().forEach(character -> printable.appendCodePoint(isText(character) ? character : 0xFFFD));
        return printable.toString();
    }

    private static boolean isText(int character) {
        var breaksOrReverses =
                (character >= 0x2028 && character <= 0x202E) || (character >= 0x2066 && character <= 0x2069);
        return !Character.isISOControl(character) && !breaksOrReverses;
    }
}
