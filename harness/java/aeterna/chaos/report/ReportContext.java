package aeterna.chaos.report;

import java.util.List;
import java.util.Optional;

/**
 * What a report compares a run's histories with.
 *
 * @param requirements empty for one row per promise
 * @param knownIssues the open issues of the catalogue, whether they ran or not
 * @param gate empty unless the run was gated
 */
public record ReportContext(
        List<StackRequirement> requirements,
        CatalogueNames catalogue,
        List<OpenIssue> knownIssues,
        BaselineTimes baseline,
        Optional<GateSummary> gate) {
    static final ReportContext NONE = new ReportContext(
            List.of(), CatalogueNames.NONE, List.of(), BaselineTimes.none("there is no baseline"), Optional.empty());

    public ReportContext {
        requirements = List.copyOf(requirements);
        knownIssues = List.copyOf(knownIssues);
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
     * @param details its regressions, then the evidence that it lacks
     */
    public record GateSummary(int exitCode, String text, List<String> details) {}
}
