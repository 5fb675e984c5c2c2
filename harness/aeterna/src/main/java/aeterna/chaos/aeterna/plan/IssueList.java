package aeterna.chaos.aeterna.plan;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.aeterna.observe.HasIssues;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.stack.ExpectedIssues;
import aeterna.chaos.stack.HasRoles;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.Readiness;
import aeterna.chaos.stack.SteadyChecks;
import aeterna.chaos.stack.Workaround;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The findings in a stack, compared with the known issues that its profile lists.
 *
 * @param known the flaws that the profile lists
 * @param found the findings, without duplicates
 * @param workarounds the replacements for settings that cannot be deployed
 */
public record IssueList(ExpectedIssues known, List<Issue> found, List<Workaround> workarounds) {
    /** Allows for two scrapes and a rule evaluation, and for the disruption controller to update each PDB. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The findings in the manifests, with the known issues of the same kinds. */
    public static IssueList written(ManifestAudit audit, StackManifests manifests, Topology topology) {
        var profile = manifests.profile();
        var kinds = ManifestAudit.kinds(profile.expected());
        return new IssueList(
                        profile.expected().on(topology).ofKinds(kinds),
                        ManifestAudit.distinct(audit.of(manifests.objects(), topology, kinds)),
                        profile.workarounds())
                .withoutRetired(manifests.objects(), topology, profile.name());
    }

    /** Replaces the known issues that only earlier releases found with a note. */
    IssueList withoutRetired(List<Yaml> objects, Topology topology, String profile) {
        var missing = known.missingFrom(found);
        if (missing.isEmpty()) {
            return this;
        }
        var retired = new RetiredFindings(Manifests.of(objects, topology));
        var entries = new ArrayList<>(known.entries());
        var notes = new ArrayList<>(workarounds);
        for (var issue : missing) {
            retired.reason(issue.kind(), issue.object()).ifPresent(reason -> {
                entries.removeIf(entry ->
                        entry.kind().equals(issue.kind()) && entry.object().equals(issue.object()));
                notes.add(new Workaround(
                        "profile " + profile,
                        "expected " + issue.kind() + " " + issue.object(),
                        reason,
                        "the entry is ignored and can be removed"));
            });
        }
        return new IssueList(new ExpectedIssues(entries), found, notes);
    }

    /** The findings in the running stack and its manifests. Polls for up to two minutes until they match the known issues. */
    public static IssueList of(ManifestAudit audit, AeternaStack stack, Progress progress, Timekeeper time) {
        var topology = stack.settings().testbed().topology();
        var profile = stack.profile();
        var objects = stack.manifests().objects();
        var written = audit.of(objects, topology, ManifestAudit.kinds(profile.expected()));
        Supplier<IssueList> current =
                () -> seen(stack, written, profile).withoutRetired(objects, topology, profile.name());
        try (var step = progress.begin("stack: checking for known issues", Duration.ofSeconds(5))) {
            return time.eventually(
                            TIMEOUT,
                            POLL_INTERVAL,
                            () -> {
                                var list = current.get();
                                step.at(0, 1, String.join("; ", list.deviations()));
                                return list;
                            },
                            list -> list.deviations().isEmpty())
                    .orElseGet(current);
        }
    }

    private static IssueList seen(AeternaStack stack, List<Issue> written, Profile profile) {
        // Of two duplicates the first is kept, and the cluster's finding has more detail.
        var all = Stream.concat(inCluster(stack).stream(), written.stream()).toList();
        // A known flaw that is missing from a partial stack may belong to a component that is left out.
        var known = profile.leftOut().isEmpty() ? stack.known() : stack.known().among(all);
        return new IssueList(known, ManifestAudit.distinct(all), profile.workarounds());
    }

    /**
     * Refuses a topology on which pods cannot be scheduled, unless the profile lists that: the stack would never become steady.
     *
     * @param topology the testbed's, by name
     */
    public void requireSchedulable(String topology) {
        var unschedulable = found.stream()
                .filter(issue -> issue.kind().equals(Issue.Kind.PENDING) && !known.has(issue))
                .map(Issue::toString)
                .toList();
        if (!unschedulable.isEmpty()) {
            throw new Problem(
                    "the stack does not fit on the topology " + topology + ": " + String.join("; ", unschedulable),
                    "Add worker nodes to the topology, or create only the cluster with `./chaos up --bare`.");
        }
    }

    /** New findings, and known issues that were not found. */
    private List<String> deviations() {
        return Stream.concat(
                        found.stream().filter(issue -> !known.has(issue)).map(issue -> "new finding: " + issue),
                        known.missingFrom(found).stream()
                                .map(knownIssue -> "known issue not found: " + knownIssue.kind() + " "
                                        + knownIssue.object() + " (" + knownIssue.because() + ")"))
                .toList();
    }

    /** The workarounds and findings, for the console. */
    public List<String> lines() {
        var lines = new ArrayList<String>();
        if (!workarounds.isEmpty()) {
            lines.add("workarounds for settings that cannot be deployed as documented:");
            workarounds.forEach(one -> lines.add("  - " + one));
        }
        if (found.isEmpty()) {
            return lines;
        }
        lines.add("findings:");
        for (var issue : found) {
            lines.add("  - " + issue);
            Optional<String> because = known.because(issue.kind(), issue.object());
            lines.add("      " + because.orElse("NEW: the profile does not list this finding"));
        }
        return lines;
    }

    /** The deviations from what the profile lists, and what to do about them; empty when there are none. */
    public Optional<Problem> deviation(String profile) {
        var deviations = deviations();
        return deviations.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        "the findings differ from the known issues of the profile " + profile + ":\n    "
                                + String.join("\n    ", deviations),
                        "Fix the stack, or update `expected` in stack/profiles/" + profile + ".yaml."));
    }

    private static List<Issue> inCluster(AeternaStack stack) {
        var cluster = stack.settings().testbed().cluster();
        var readiness = Readiness.take(cluster, stack.namespace(), stack.known());
        var issues = new ArrayList<>(readiness.unschedulable());
        issues.addAll(
                BudgetIssues.of(cluster.disruptionBudgets(stack.namespace()), readiness, stack.having(HasRoles.class)));
        stack.having(HasIssues.class).forEach(component -> issues.addAll(component.flaws()));
        for (var component : stack.having(HasSteadyChecks.class)) {
            for (var check : component.usable(stack.profile())) {
                if (!stack.known().has(Issue.Kind.UNSTEADY, check.toString())) {
                    // The deployment has just waited for this check to pass.
                    continue;
                }
                var look = SteadyChecks.look(check);
                if (!look.steady()) {
                    issues.add(new Issue(Issue.Kind.UNSTEADY, check.toString(), look.seen()));
                }
            }
        }
        return issues;
    }
}
