package aeterna.chaos.report;

import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.model.results.SideBySide;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a report compares a run's histories with.
 *
 * @param requirements empty for one row per promise
 * @param knownIssues the open issues of the catalogue, whether they ran or not
 * @param gate empty unless the run was gated
 * @param regressed the experiments that are as expected, and yet fail the gate
 */
public record ReportContext(
        List<StackRequirement> requirements,
        CatalogueNames catalogue,
        List<OpenIssue> knownIssues,
        BaselineTimes baseline,
        Optional<GateSummary> gate,
        Set<String> regressed) {
    static final ReportContext NONE = new ReportContext(
            List.of(),
            CatalogueNames.NONE,
            List.of(),
            BaselineTimes.none("there is no baseline"),
            Optional.empty(),
            Set.of());

    public ReportContext {
        requirements = List.copyOf(requirements);
        knownIssues = List.copyOf(knownIssues);
        regressed = Collections.unmodifiableSet(new TreeSet<>(regressed));
    }

    public ReportContext gated(GateResult result) {
        return new ReportContext(
                requirements, catalogue, knownIssues, baseline, Optional.of(GateSummary.of(result)), regressed);
    }

    /**
     * An experiment of the group {@code known-issues}.
     *
     * @param promises the ids of the promises that are expected to break; empty if any may
     */
    public record OpenIssue(String experiment, List<String> promises, String reason) {
        boolean concerns(StackRequirement requirement) {
            return requirement.includes(experiment)
                    && (promises.isEmpty() || promises.stream().anyMatch(requirement.promises()));
        }
    }

    /**
     * The gate's result.
     *
     * @param details its failures, the evidence that it lacks, and what it did not compare
     * @param times each compared time, with the slowdown that the trials could have missed
     * @param figures the other figures of the release, each beside that of the reference
     */
    public record GateSummary(
            int exitCode, String text, List<String> details, List<String> times, List<String> figures) {
        /** The lines that a report shows of that result. */
        public static GateSummary of(GateResult result) {
            var details = Stream.of(
                    result.worse().stream().map(line -> "Failed: " + line),
                    result.unproven().stream().map(line -> (result.failed() ? "Not decided: " : "Unproven: ") + line),
                    result.figures().stream().filter(SideBySide::doubled).map(figure -> "Grown: " + line(figure)),
                    result.notTested().stream().map(line -> "Not tested: " + line),
                    result.notCompared().stream().map(line -> "Not compared: " + line));
            return new GateSummary(
                    result.exitCode(),
                    result.toString(),
                    details.flatMap(lines -> lines).toList(),
                    result.times().stream()
                            .filter(time -> time.baselineMs().isPresent())
                            .map(time -> time.experiment() + ": " + time.text(result.other()))
                            .toList(),
                    result.figures().stream().map(GateSummary::line).toList());
        }

        /** How a test report shows the gate. */
        public Verdict verdict() {
            return switch (exitCode) {
                case 0 -> Verdict.HELD;
                case 1 -> Verdict.BROKEN;
                default -> Verdict.VOID;
            };
        }

        private static String line(SideBySide figure) {
            return figure.experiment() + ": " + figure.text();
        }
    }
}
