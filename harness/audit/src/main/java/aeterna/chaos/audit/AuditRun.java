package aeterna.chaos.audit;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Runs the rules on each environment of an input and collects one report. */
final class AuditRun {
    private final List<Rule> rules;
    private final Topology topology;
    private final boolean topologyAssumed;
    private final Function<Issue, Optional<String>> known;

    private final List<PlacedIssue> found = new ArrayList<>();
    private final List<AcceptedIssue> accepted = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final Map<String, String> rendered = new HashMap<>();
    private final IdentityHashMap<PlacedIssue, AuditReport.Origin> origins = new IdentityHashMap<>();
    private int texts;
    private int objects;
    private int workloads;

    AuditRun(List<Rule> rules, Topology topology, boolean topologyAssumed, Function<Issue, Optional<String>> known) {
        this.rules = rules;
        this.topology = topology;
        this.topologyAssumed = topologyAssumed;
        this.known = known;
    }

    AuditReport report(AuditInput input) {
        examine(input);
        input.environments().forEach(this::examine);
        // After another problem, the workload is probably in the part that could not be read.
        if (workloads == 0 && problems.isEmpty()) {
            problems.add(AuditReport.noWorkload());
        }
        Collections.sort(found);
        accepted.sort(Comparator.comparing(AcceptedIssue::found));
        return new AuditReport(
                rules.stream().map(Rule::about).toList(),
                topology.name(),
                texts,
                objects,
                List.copyOf(found),
                List.copyOf(accepted),
                List.of(),
                List.copyOf(skipped),
                List.copyOf(problems),
                Map.copyOf(rendered),
                Collections.unmodifiableMap(origins));
    }

    private void examine(AuditInput input) {
        var manifests = new Manifests(input, topology, topologyAssumed);
        texts += input.texts();
        objects += input.objects().size();
        workloads += manifests.podControllers().size();
        problems.addAll(input.problems());
        rendered.putAll(input.rendered());
        var allowances = new Allowances(input.allowances());
        var all = rules.stream()
                .flatMap(rule -> findings(rule, manifests).stream())
                .toList();
        var causes = new Causes(all);
        for (var one : all) {
            var object = manifests.enclosingObject(one.place());
            var namespace = object.map(KubeObjects::namespace).orElse("");
            origins.put(one, new AuditReport.Origin(object.map(KubeObjects::id).orElse(""), namespace));
            allowances
                    .reason(one, object)
                    .or(() -> known.apply(one.issue()))
                    .ifPresentOrElse(because -> accepted.add(new AcceptedIssue(one, because)), () -> {
                        if (!causes.explain(one)) {
                            found.add(one);
                        }
                    });
        }
        skipped.addAll(input.skipped());
        skipped.addAll(unknownKinds(manifests));
        skipped.addAll(
                allowances.unused(rules.stream().map(rule -> rule.about().id()).toList()));
    }

    private List<PlacedIssue> findings(Rule rule, Manifests manifests) {
        try {
            return new Audit(List.of(rule)).of(manifests);
        } catch (Problem unreadable) {
            problems.add(unreadable);
        } catch (RuntimeException | StackOverflowError defect) {
            // One rule that fails on an object must not silence the others.
            problems.add(new Problem(
                    "rule " + rule.about().id() + " failed on these manifests: " + defect,
                    "This is a bug in the rule. The results of all other rules are complete.",
                    defect));
        }
        return List.of();
    }

    /** Counts the objects of each kind that no rule asked for. */
    private static List<String> unknownKinds(Manifests manifests) {
        var counts = new TreeMap<String, Map<String, Integer>>();
        for (var object : manifests.unknown()) {
            counts.computeIfAbsent(KubeObjects.kind(object), any -> new TreeMap<>())
                    .merge(object.textAt("apiVersion").orElse(""), 1, Integer::sum);
        }
        var lines = new ArrayList<String>();
        counts.forEach((kind, versions) -> versions.forEach((version, count) -> {
            var near = Nearest.to(kind, manifests.fields().kinds(version));
            lines.add(count + " " + kind + " (" + version + "): no rule checks this kind"
                    + (near.isEmpty() ? "" : "; did you mean " + near.get(0) + "?"));
        }));
        return lines;
    }
}
