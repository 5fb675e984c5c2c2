package aeterna.chaos.audit;

import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps one finding per cause: a finding is hidden while a finding of its cause, at least as severe, exists for the same workload. */
public final class Causes {
    /** By rule: the rules whose findings cause its finding, or whose fix removes it too. */
    static final Map<String, List<String>> OF = Map.ofEntries(
            Map.entry(
                    "one-node",
                    List.of(
                            "zone-loss",
                            "spread-misses-itself",
                            "selects-nothing",
                            "pinned",
                            "tied-to-one",
                            "volume-shared")),
            Map.entry(
                    "one-zone", List.of("zone-loss", "spread-misses-itself", "pinned", "tied-to-one", "volume-shared")),
            Map.entry("zone-not-drained", List.of("zone-loss")),
            Map.entry("zone-loss", List.of("even-voters", "writes-stop")),
            Map.entry("even-voters", List.of("budget-below-majority", "no-spare-voter", "too-few-sentinels")),
            Map.entry("no-spare-voter", List.of("budget-below-majority")),
            Map.entry("budget-keeps-none", List.of("budget-below-majority")),
            Map.entry("budget-counts-several", List.of("budget-keeps-none", "budget-below-majority")),
            Map.entry("unhealthy-blocks-drain", List.of("budget-blocks", "budget-rounds-up")),
            Map.entry(
                    "single-replica",
                    List.of("budget-blocks", "budget-rounds-up", "single-operator", "too-few-sentinels")),
            Map.entry("scales-to-one", List.of("budget-blocks", "budget-rounds-up")),
            Map.entry("no-budget", List.of("budgets-switched-off")),
            Map.entry("policy-cuts-service", List.of("closed-port")),
            Map.entry("killed-at-start", List.of("killed-in-recovery", "one-slow-answer")),
            Map.entry("restarted-at-once", List.of("liveness-asks-readiness", "one-slow-answer")),
            Map.entry("asks-registry-to-start", List.of("moving-tag")),
            Map.entry("one-copy", List.of("peers-apart")),
            Map.entry(
                    "promise-below-floor",
                    List.of("hung-primary-noticed-late", "lease-outlasts-promise", "failover-delayed")));

    private final Map<Yaml, Map<String, Severity>> bySubject = new HashMap<>();

    /** Reads all findings of an audit, including the accepted ones. */
    public Causes(List<PlacedIssue> all) {
        all.forEach(found -> bySubject
                .computeIfAbsent(found.subject(), any -> new HashMap<>())
                .merge(
                        found.about().id(),
                        found.about().severity(),
                        (one, other) -> one.compareTo(other) < 0 ? one : other));
    }

    /** Whether another finding already reports the cause of this one. */
    public boolean explain(PlacedIssue found) {
        var others = bySubject.getOrDefault(found.subject(), Map.of());
        return !found.independent()
                && OF.getOrDefault(found.about().id(), List.of()).stream()
                        .anyMatch(cause -> others.containsKey(cause)
                                && others.get(cause).compareTo(found.about().severity()) <= 0);
    }
}
