package aeterna.chaos.report;

import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run's result in one line, which is the same in every output. */
public final class Headline {
    private Headline() {}

    public static String of(Report report) {
        var all = report.series();
        var unexpected = all.stream().filter(series -> !series.asExpected()).toList();
        var accepted = all.stream().filter(Headline::accepted).count();
        var parts = new ArrayList<String>();
        report.context()
                .gate()
                .ifPresent(gate -> parts.add(
                        switch (gate.exitCode()) {
                            case 0 -> "Gate passed";
                            case 1 -> "Gate failed";
                            default -> "Gate unproven";
                        }));
        if (!report.complete()) {
            parts.add("Incomplete: " + verdicts(all)
                    + (unexpected.isEmpty() ? "" : "; " + unexpected.size() + " not as expected"));
        } else if (!unexpected.isEmpty()) {
            parts.add(unexpected.size() + " of " + all.size() + " not as expected: " + verdicts(unexpected)
                    + (accepted == 0 ? "" : "; " + accepted + " BROKEN (accepted)"));
        } else {
            parts.add((parts.isEmpty() ? "Passed: " : "") + outcomes(report));
        }
        if (!report.context().knownIssues().isEmpty()) {
            parts.add(openIssues(report.context().knownIssues().size()));
        }
        if (!report.dataChecked()) {
            parts.add("no data was checked");
        }
        return String.join("; ", parts);
    }

    /** The CSS class. An accepted failure is neither good nor a reason to fail the run. */
    public static String style(Report report) {
        var all = report.series();
        if (!report.complete()
                || !all.stream().allMatch(Series::asExpected)
                || report.context().gate().filter(gate -> gate.exitCode() != 0).isPresent()) {
            return "bad";
        }
        return all.stream().allMatch(series -> series.verdict() == Verdict.HELD) ? "good" : "mixed";
    }

    public static boolean accepted(Series series) {
        return series.asExpected() && series.verdict() == Verdict.BROKEN;
    }

    public static String openIssues(int count) {
        return count + (count == 1 ? " known issue open" : " known issues open");
    }

    /** Such as {@code 71 HELD, 4 BROKEN (accepted)}. */
    public static String outcomes(Report report) {
        return counts(report.series().stream()
                .sorted(Comparator.comparing(Series::verdict).thenComparing(report::outcome))
                .map(report::outcome));
    }

    private static String verdicts(List<Series> scenarios) {
        return counts(scenarios.stream().map(Series::verdict).sorted().map(Verdict::toString));
    }

    /** Such as {@code 2 HELD, 1 BROKEN}, in the order in which the outcomes first occur. */
    public static String counts(Stream<String> outcomes) {
        return outcomes
                .collect(Collectors.groupingBy(outcome -> outcome, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }
}
