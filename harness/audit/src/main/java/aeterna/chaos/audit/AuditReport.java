package aeterna.chaos.audit;

import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of an audit.
 *
 * @param rules the rules that ran
 * @param topology the name of the topology that the rules assumed
 * @param texts the number of files, streams, charts and overlays that were read
 * @param objects the number of objects in them
 * @param found the findings that count for the exit code, the most severe first
 * @param accepted the findings that are allowed with a reason
 * @param baselined the findings that the baseline accepts
 * @param skipped what was not examined, each with its location and the reason
 * @param problems why the audit is incomplete; empty if it is complete
 * @param rendered see {@link AuditInput#rendered()}
 * @param origins for each finding, the resource that it is in
 */
public record AuditReport(
        List<About> rules,
        String topology,
        int texts,
        int objects,
        List<PlacedIssue> found,
        List<AcceptedIssue> accepted,
        List<PlacedIssue> baselined,
        List<String> skipped,
        List<Problem> problems,
        Map<String, String> rendered,
        Map<PlacedIssue, Origin> origins) {
    /**
     * The resource that contains a finding. Both values are empty for a finding outside any resource.
     *
     * @param resource its kind and name, such as {@code Deployment/api}
     */
    public record Origin(String resource, String namespace) {}

    /** A copy without the allowed and the baselined findings. */
    public AuditReport withoutSuppressed() {
        return new AuditReport(
                rules, topology, texts, objects, found, List.of(), List.of(), skipped, problems, rendered, origins);
    }

    /**
     * Runs the rules.
     *
     * @param topologyAssumed if true, findings that depend on the number of nodes or zones are not errors
     * @param known the reason for allowing a finding, from a source other than the files, such as a profile
     */
    public static AuditReport of(
            List<Rule> rules,
            AuditInput input,
            Topology topology,
            boolean topologyAssumed,
            Function<Issue, Optional<String>> known) {
        return new AuditRun(rules, topology, topologyAssumed, known).report(input);
    }

    /** The problem of an input in which no rule can have checked a pod. */
    public static Problem noWorkload() {
        return new Problem(
                "no workload was examined: the input has no Deployment, StatefulSet or other resource with known pods",
                "Include the manifests of the workloads. For pods that an operator creates, audit the live namespace"
                        + " with --context.");
    }

    /** The file that Helm or Kustomize rendered the finding's object from; empty if the object is written in a file. */
    public Optional<String> renderedFrom(PlacedIssue finding) {
        return Optional.ofNullable(rendered.get(finding.place().file()));
    }

    /** The number of findings of a severity. */
    public long count(Severity severity) {
        return found.stream().filter(one -> one.about().severity() == severity).count();
    }

    /** Whether a finding has this severity or a higher one. */
    public boolean reaches(Severity severity) {
        return found.stream().anyMatch(one -> one.about().severity().compareTo(severity) <= 0);
    }
}
