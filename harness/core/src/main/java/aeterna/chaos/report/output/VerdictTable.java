package aeterna.chaos.report.output;

import aeterna.chaos.attribution.NodeDetection;
import aeterna.chaos.format.Html;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.results.Series;
import aeterna.chaos.model.results.TrialEvidence;
import aeterna.chaos.report.Spread;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.report.VerdictLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;

/** The end of a run on the console: plain text, at most 120 columns wide. */
public final class VerdictTable {
    /** These add up to 120 columns with the gaps. */
    private static final int[] WIDTHS = {36, 7, 14, 20, 35};

    private static final int WIDTH = 120;
    private static final int BECAUSE = 280;
    private static final String GAP = "  ";

    private VerdictTable() {}

    /** The table of a run, each line with its line feed. */
    public static String of(List<History> histories) {
        var text = new StringBuilder();
        row(text, WIDTHS, "SCENARIO", "VERDICT", "EXPECTED", "MEASURED (PROMISED)", "REASON");
        for (var series : Series.of(histories)) {
            series.histories().stream().filter(series::repeated).forEach(history -> repeated(text, history));
            var history = series.representative();
            var setting = history.began().setting();
            var judged = history.judged();
            var findings = history.all(Finding.class).toList();
            var measured = series.measured();
            var numbers = findings.stream()
                    .filter(finding -> finding.limit().isPresent())
                    .map(finding -> number(finding) + spread(measured.getOrDefault(finding.promise(), List.of())))
                    .toList();
            var because = judged.verdict() == Verdict.HELD && !findings.isEmpty()
                    ? findings.get(0).because()
                    : judged.because();
            row(
                    text,
                    WIDTHS,
                    name(setting),
                    judged.verdict().toString(),
                    setting.expected().word() + (series.asExpected() ? "" : "\n<- UNEXPECTED"),
                    String.join("\n", numbers),
                    notes(history)
                            + Html.shorten(because, BECAUSE)
                            + NodeDetection.advice(history)
                                    .map(advice -> "\n" + advice)
                                    .orElse("")
                            + series.expected().unacceptedEndings(history).stream()
                                    .map(hint -> "\n" + hint)
                                    .collect(Collectors.joining())
                            + (series.counted().size() > 1
                                    ? "\n" + series.evidence().count()
                                    : ""));
        }
        Series.of(histories).forEach(series -> proofs(text, series.representative()));
        TrialEvidence.sentence(Series.of(histories))
                .ifPresent(sentence ->
                        wrap(sentence, WIDTH).forEach(line -> text.append(line).append('\n')));
        VerdictConditions.of(histories)
                .forEach(conditions -> wrap("Conditions: " + conditions, WIDTH)
                        .forEach(line -> text.append(line).append('\n')));
        again(text, histories);
        return text.append(TimeSpent.of(histories).text()).toString();
    }

    private static void proofs(StringBuilder text, History history) {
        history.all(Finding.class)
                .forEach(finding -> finding.transactionProof().ifPresent(proof -> {
                    text.append(
                            "Proof that " + history.began().setting().scenario() + " broke " + finding.id() + ":\n");
                    proof.lines()
                            .forEach(line -> text.append("  ")
                                    .append(String.join("\n     ", wrap(line, WIDTH - 5)))
                                    .append('\n'));
                }));
    }

    /** They come first, so that they start in the verdict's own line and are never cut off. */
    private static String notes(History history) {
        return VerdictConditions.notes(history).stream()
                .map(note -> note + "\n")
                .collect(Collectors.joining());
    }

    /** Printed below the table, because a wrapped command cannot be pasted. */
    private static void again(StringBuilder text, List<History> histories) {
        var broken = Series.of(histories).stream()
                .filter(series -> series.verdict() == Verdict.BROKEN && !series.asExpected())
                .toList();
        if (!broken.isEmpty()) {
            text.append("To reproduce the BROKEN results:\n");
            broken.forEach(series -> text.append("  ")
                    .append(VerdictLine.again(series.decisive().began().setting()))
                    .append('\n'));
        }
    }

    /** A retried VOID is shown although it does not count. */
    private static void repeated(StringBuilder text, History history) {
        row(
                text,
                WIDTHS,
                name(history.began().setting()) + "\n (attempt "
                        + history.began().setting().trial().attempt() + ")",
                history.judged().verdict().toString(),
                "retried",
                "",
                Html.shorten(history.judged().because(), BECAUSE));
    }

    private static String name(Setting setting) {
        return setting.scenario().replaceFirst("\\.", "\n .");
    }

    private static String number(Finding finding) {
        var unmeasured = finding.verdict() == Verdict.BROKEN ? "never" : "?";
        return finding.measured().map(Words::of).orElse(unmeasured) + " ("
                + finding.limit().map(Words::of).orElseThrow() + ")";
    }

    /** The percentiles of several trials, shown below the decisive measurement. */
    private static String spread(List<Duration> times) {
        return Spread.of(times)
                .map(spread ->
                        "\n " + spread.trials() + " trials: median\n " + spread.median() + "\n p90 " + spread.p90())
                .orElse("");
    }

    static void row(StringBuilder text, int[] widths, String... cells) {
        var columns = IntStream.range(0, cells.length)
                .mapToObj(i -> wrap(cells[i], widths[i]))
                .toList();
        var height = columns.stream().mapToInt(List::size).max().orElse(1);
        for (var line = 0; line < height; line++) {
            var out = new StringBuilder();
            for (var i = 0; i < widths.length; i++) {
                var cell = line < columns.get(i).size() ? columns.get(i).get(line) : "";
                out.append(StringUtils.rightPad(cell, widths[i])).append(GAP);
            }
            text.append(out.toString().stripTrailing()).append('\n');
        }
    }

    /** The last camelCase boundary that fits, or else the width. */
    private static int hump(String word, int width) {
        for (var end = width; end > width / 2; end--) {
            if (Character.isUpperCase(word.charAt(end))) {
                return end;
            }
        }
        return width;
    }

    /** Wraps at spaces, and splits words that are longer than a line. */
    static List<String> wrap(String cell, int width) {
        var lines = new ArrayList<String>();
        for (var paragraph : cell.replaceAll("[\\p{Cntrl}&&[^\n]]", " ").split("\n", -1)) {
            var rest = paragraph.stripTrailing();
            while (rest.length() > width) {
                var space = rest.lastIndexOf(' ', width);
                var end = space > 1 ? space : hump(rest, width);
                lines.add(rest.substring(0, end));
                rest = rest.substring(end).stripLeading();
            }
            lines.add(rest);
        }
        return lines;
    }
}
