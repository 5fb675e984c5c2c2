package aeterna.chaos.report.output;

import aeterna.chaos.format.TextLayout;
import aeterna.chaos.format.TextStyle;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.FixRows;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Measure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * A result as text: a head line, and an indented body unless there is nothing more to say.
 *
 * @param verbose whether the body has every remark
 */
public record ResultText(TextLayout layout, boolean verbose) {
    private static final String INDENT = "  ";
    private static final String GAP = "   ";
    private static final String DOT = " · ";
    private static final int VERDICT_WIDTH = 10;

    /** The whole body without colours or wrapping, for JUnit and Allure. */
    public static String plain(ExperimentResult result) {
        return String.join("\n", new ResultText(TextLayout.UNWRAPPED, true).body(result));
    }

    /**
     * The verdict, the name and the times. Kept promises that do not fit are left to the report, the safest first.
     *
     * @param nameWidth the column of names, which narrows if the line would not fit
     * @param tags what follows the times, and is always shown
     */
    List<String> head(ExperimentResult result, int nameWidth, List<String> tags) {
        var name = TextLayout.printable(result.name());
        var measures = new ArrayList<>(result.measures().stream()
                .filter(measure -> result.verdict() == Verdict.HELD || measure.missed())
                .toList());
        var room = layout.width() - VERDICT_WIDTH - GAP.length();
        var least =
                facts(measures.subList(0, Math.min(1, measures.size())), tags).length();
        var column = Math.max(name.length(), Math.min(nameWidth, room - least));
        var left = least <= room - column ? room - column : room + GAP.length();
        while (!verbose
                && result.verdict() == Verdict.HELD
                && measures.size() > 1
                && facts(measures, tags).length() > left) {
            measures.remove(measures.stream()
                    .skip(1)
                    .min(Comparator.comparingDouble(Measure::share))
                    .orElseThrow());
        }
        var facts = facts(measures, tags);
        var start = verdict(result)
                + layout.styled(result.verdict() == Verdict.HELD ? TextStyle.PLAIN : TextStyle.BOLD, name);
        if (facts.isEmpty()) {
            return List.of(start);
        }
        if (facts.length() <= room - name.length()) {
            var padding = Math.min(column, room - facts.length()) - name.length();
            return List.of(start + " ".repeat(padding) + GAP + facts);
        }
        var lines = new ArrayList<>(List.of(start));
        lines.addAll(layout.hanging(" ".repeat(VERDICT_WIDTH), TextStyle.PLAIN, facts));
        return lines;
    }

    private static String facts(List<Measure> measures, List<String> tags) {
        return TextLayout.printable(Stream.concat(measures.stream().map(Measure::text), tags.stream())
                .collect(Collectors.joining(DOT)));
    }

    private String verdict(ExperimentResult result) {
        var sign = switch (result.verdict()) {
            case HELD -> result.asExpected() ? "✓" : "✗";
            case BROKEN -> "✗";
            case VOID -> result.asExpected() ? "-" : "?";
        };
        var style = switch (result.verdict()) {
            case HELD -> result.asExpected() ? TextStyle.GOOD : TextStyle.BAD;
            case BROKEN -> result.asExpected() ? TextStyle.WARNING : TextStyle.BAD;
            case VOID -> result.asExpected() ? TextStyle.FAINT : TextStyle.WARNING;
        };
        return layout.styled(style, StringUtils.rightPad(sign + " " + result.verdict(), VERDICT_WIDTH));
    }

    /** The symptoms, the events and the rows. */
    List<String> body(ExperimentResult result) {
        var lines = new ArrayList<String>();
        var remarks = verbose ? result.remarks().stream().map(Remark::text).toList() : result.mainRemarks();
        Stream.concat(result.symptoms().stream(), remarks.stream())
                .forEach(sentence -> lines.addAll(layout.hanging(INDENT, TextStyle.PLAIN, sentence)));
        result.explanation()
                .events()
                .forEach(event -> lines.addAll(layout.hanging(
                        INDENT + StringUtils.leftPad(Measure.brief(event.after()), 8) + INDENT,
                        TextStyle.FAINT,
                        event.text())));
        lines.addAll(rows(result.rows()));
        return lines;
    }

    /** A tried fix: a head line, the patch and both results. */
    List<String> fix(FixTrial trial) {
        var shown = new FixRows(trial);
        var verdict = trial.repeat().map(history -> history.judged().verdict()).orElse(Verdict.VOID);
        var style = switch (verdict) {
            case HELD -> TextStyle.GOOD;
            case BROKEN -> TextStyle.BAD;
            case VOID -> TextStyle.WARNING;
        };
        var name = ExperimentResult.name(trial.broken().began().setting());
        var lines = new ArrayList<>(
                layout.hanging(StringUtils.rightPad("→ FIX", VERDICT_WIDTH), style, name + ": " + shown.headline()));
        lines.addAll(rows(shown.belowHeadline()));
        return lines;
    }

    private List<String> rows(List<ExperimentResult.Row> rows) {
        var labels = rows.stream().mapToInt(row -> row.label().length()).max().orElse(0);
        return rows.stream().flatMap(row -> row(row, labels).stream()).toList();
    }

    private List<String> row(ExperimentResult.Row row, int labels) {
        var prefix = INDENT + (row.label().isEmpty() ? "" : StringUtils.rightPad(row.label(), labels) + INDENT);
        var text = row.place().isEmpty() ? row.text() : row.text() + GAP + row.place();
        // A wrapped command or setting cannot be pasted.
        var own = row.literal() ? new TextLayout(Integer.MAX_VALUE, layout.colours()) : layout;
        return own.hanging(prefix, TextStyle.BOLD, text);
    }
}
