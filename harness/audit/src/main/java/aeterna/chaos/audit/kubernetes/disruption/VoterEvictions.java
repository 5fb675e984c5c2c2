package aeterna.chaos.audit.kubernetes.disruption;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the PodDisruptionBudgets that, alone or together, let evictions take a quorum's majority. */
final class VoterEvictions {
    private static final String KIND = "PodDisruptionBudget";
    private static final String SHARED_BUDGET =
            "Select all voters of the quorum with one PDB that has maxUnavailable: 1, and remove their other PDBs.";

    private final Manifests manifests;
    private final Findings findings;
    private final Map<Yaml, Limit> limits = new HashMap<>();
    private final Set<Yaml> reported = new HashSet<>();

    /** A PDB and the number of evictions that it allows. */
    private record Limit(EvictionBudget budget, int evictions) {}

    VoterEvictions(Manifests manifests, Findings findings) {
        this.manifests = manifests;
        this.findings = findings;
        EvictionBudget.all(manifests)
                .forEach(budget ->
                        limits.put(budget.object(), new Limit(budget, Math.max(0, budget.pods() - budget.staying()))));
    }

    void check() {
        for (var group : VoterGroup.all(manifests)) {
            if (QuorumRules.electsLeader(group.largest()) && group.largest().voters() > 1) {
                var alone = budgets(group.members()).stream()
                        .filter(budget -> evictions(budget, group.members()) > spare(group))
                        .toList();
                if (alone.isEmpty()) {
                    checkTogether(group);
                }
                for (var budget : alone) {
                    if (reported.add(budget)) {
                        reportAlone(limits.get(budget).budget(), group);
                    }
                }
            }
        }
    }

    private void reportAlone(EvictionBudget budget, VoterGroup group) {
        var selectsAll =
                selected(budget.object(), group.members()) == group.largest().voters();
        budget.counted(findings)
                .advising(SHARED_BUDGET, !selectsAll)
                .advising(
                        "Run three voters, and allow one eviction. With two voters, no PDB both keeps the quorum"
                                + " and lets a drain finish.",
                        budget.hasTwoVoters())
                .at(
                        budget.place(),
                        KubeObjects.id(budget.object()),
                        remaining(group, evictions(budget.object(), group.members())),
                        budget.allowingOne().filter(patch -> selectsAll));
    }

    private void checkTogether(VoterGroup group) {
        // A pod with two PDBs cannot be evicted.
        var evictable = withBudgets(group, 1);
        // An operator's own PDB covers its whole cluster, although it is modelled once for each workload.
        var budgets = budgets(evictable).stream().filter(manifests::isDeclared).toList();
        var allowed = budgets.stream()
                .mapToInt(budget -> evictions(budget, evictable))
                .sum();
        var unprotected = new VoterGroup(withBudgets(group, 0));
        var all = allowed
                + unprotected.members().stream()
                        .mapToInt(PodController::replicas)
                        .sum();
        if (!budgets.isEmpty() && all > spare(group)) {
            var first = limits.get(budgets.get(0)).budget();
            first.counted(findings)
                    .unless(group.doubt())
                    // As for no-budget, a missing PDB is only a warning.
                    .atMost(Severity.WARNING, allowed <= spare(group))
                    .advising(SHARED_BUDGET, true)
                    .at(
                            first.place(),
                            KubeObjects.id(first.object()),
                            remaining(group, all)
                                    + (budgets.size() == 1
                                            ? ""
                                            : budgets.stream()
                                                    .map(KubeObjects::displayName)
                                                    .collect(Collectors.joining(
                                                            " and ",
                                                            "; the PDBs ",
                                                            " together allow " + allowed + " to be evicted")))
                                    + (all == allowed ? "" : "; no PDB selects " + unprotected.names()));
        }
    }

    private List<PodController> withBudgets(VoterGroup group, int count) {
        return group.members().stream()
                .filter(pods -> manifests.selecting(KIND, pods).size() == count)
                .toList();
    }

    private List<Yaml> budgets(List<PodController> workloads) {
        return workloads.stream()
                .flatMap(pods -> manifests.selecting(KIND, pods).stream())
                .filter(limits::containsKey)
                .distinct()
                .toList();
    }

    private int selected(Yaml budget, List<PodController> workloads) {
        return workloads.stream()
                .filter(pods -> manifests.selecting(KIND, pods).contains(budget))
                .mapToInt(PodController::replicas)
                .sum();
    }

    private int evictions(Yaml budget, List<PodController> workloads) {
        return Math.min(limits.get(budget).evictions(), selected(budget, workloads));
    }

    private static int spare(VoterGroup group) {
        return (group.largest().voters() - 1) / 2;
    }

    private static String remaining(VoterGroup group, int evicted) {
        var voters = group.largest().voters();
        return "evictions can leave " + (voters - evicted) + " of " + voters + " voters, and " + group.system()
                + " needs " + (voters - spare(group));
    }
}
