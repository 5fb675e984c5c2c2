package aeterna.chaos.report.output;

import aeterna.chaos.format.TextLayout;
import aeterna.chaos.format.TextStyle;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.model.results.SideBySide;
import aeterna.chaos.report.ReportContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The gate's result on the console. What decided it comes last, above the outcome. */
public record GateText(TextLayout layout) {
    private static final int LABEL_WIDTH = 16;

    /**
     * The lines.
     *
     * @param proven the experiments that pass, in a run that left others unfinished
     * @param nextStep what would supply the missing evidence
     */
    public List<String> of(GateResult result, List<String> proven, Optional<String> nextStep) {
        var lines = new ArrayList<String>();
        add(lines, "  compared", TextStyle.FAINT, times(result));
        add(
                lines,
                "  side by side",
                TextStyle.PLAIN,
                byExperiment(result.figures().stream(), SideBySide::experiment, SideBySide::text));
        add(lines, "  not compared", TextStyle.FAINT, result.notCompared());
        add(lines, "  not tested", TextStyle.WARNING, result.notTested());
        add(lines, "✓ proven", TextStyle.GOOD, proven);
        // No further evidence can change a failure, so what is missing must not read like a second outcome.
        var failed = result.failed();
        add(
                lines,
                failed ? "  not decided" : "? UNPROVEN",
                failed ? TextStyle.FAINT : TextStyle.WARNING,
                result.unproven());
        add(lines, "✗ FAILED", TextStyle.BAD, result.worse());
        add(lines, "  Next", TextStyle.BOLD, nextStep.stream().toList());
        if (!lines.isEmpty()) {
            lines.add(0, layout.styled(TextStyle.BOLD, "Release gate"));
        }
        lines.addAll(outcome(result.exitCode(), result.toString()));
        return lines;
    }

    /** The result of an earlier gate, as its run's report has it. */
    List<String> stored(ReportContext.GateSummary gate) {
        var lines = new ArrayList<>(outcome(gate.exitCode(), gate.text()));
        gate.details().forEach(detail -> lines.addAll(layout.hanging("  ", TextStyle.PLAIN, detail)));
        return lines;
    }

    private List<String> outcome(int exitCode, String text) {
        var style = switch (exitCode) {
            case 0 -> TextStyle.GOOD;
            case 1 -> TextStyle.BAD;
            default -> TextStyle.WARNING;
        };
        return layout.paragraph("Gate " + text + ".").stream()
                .map(line -> layout.styled(style, line))
                .toList();
    }

    private static List<String> times(GateResult result) {
        return byExperiment(
                result.times().stream().filter(time -> time.baselineMs().isPresent()),
                GateResult.GatedTime::experiment,
                time -> time.text(result.other()));
    }

    private static <T> List<String> byExperiment(
            Stream<T> items, Function<T, String> experiment, Function<T, String> text) {
        return items
                .collect(Collectors.groupingBy(
                        experiment, LinkedHashMap::new, Collectors.mapping(text, Collectors.joining("\n"))))
                .entrySet()
                .stream()
                .map(times -> times.getKey() + "\n" + times.getValue())
                .toList();
    }

    private void add(List<String> lines, String label, TextStyle style, List<String> items) {
        items.forEach(item -> lines.addAll(layout.hanging(StringUtils.rightPad(label, LABEL_WIDTH), style, item)));
    }
}
