package aeterna.chaos.audit.kubernetes.disruption;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.Placement;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;

/** The rules for the evictions that PodDisruptionBudgets allow. */
public final class BudgetLimitRules {
    private BudgetLimitRules() {}

    /** A PodDisruptionBudget that requires all pods that can run to stay available. */
    public static final Rule BUDGET_BLOCKS_EVICTIONS = new Rule(
            "budget-blocks",
            Severity.ERROR,
            "No pod can be evicted, so a node drain never finishes.",
            "Allow one eviction: set maxUnavailable: 1, or set minAvailable below the number of pods that can be scheduled.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
            "NodeDrainScenario",
            Rule.forEach(EvictionBudget::all, BudgetLimitRules::budgetBlocksEvictions));

    private static void budgetBlocksEvictions(EvictionBudget budget, Manifests manifests, Findings findings) {
        var there = budget.places(manifests.topology());
        if (budget.staying() >= there && !blocksByRounding(budget, there)) {
            budget.blocking(findings)
                    .at(
                            budget.place(),
                            KubeObjects.displayName(budget.object()),
                            "the PDB requires " + budget.staying() + " available, and " + budget.names() + " has "
                                    + there + (there < budget.pods() ? " schedulable" : "")
                                    + (there == 1 ? " pod" : " pods"));
        }
    }

    /** A minAvailable percentage that is rounded up to all pods. */
    public static final Rule BUDGET_ROUNDS_UP = new Rule(
            "budget-rounds-up",
            Severity.ERROR,
            "No pod can be evicted, so a node drain never finishes.",
            "Set maxUnavailable: 1, which works for any number of pods.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#rounding-logic-when-specifying-percentages",
            "NodeDrainScenario",
            Rule.forEach(EvictionBudget::all, BudgetLimitRules::budgetRoundsUp));

    private static void budgetRoundsUp(EvictionBudget budget, Manifests manifests, Findings findings) {
        if (blocksByRounding(budget, budget.places(manifests.topology()))) {
            budget.blocking(findings)
                    .at(
                            budget.place(),
                            KubeObjects.id(budget.object()),
                            budget.least().orElseThrow() + " of " + budget.pods() + " is rounded up to "
                                    + budget.staying(),
                            budget.allowingOne());
        }
    }

    /** Whether one eviction would be allowed if the percentage were not rounded up. */
    private static boolean blocksByRounding(EvictionBudget budget, int there) {
        return budget.staying() >= there
                && budget.least()
                        .filter(least -> least.isShare() && least.roundedDown(budget.pods()) < there)
                        .isPresent();
    }

    /** A PodDisruptionBudget that allows the eviction of all pods. */
    public static final Rule BUDGET_ALLOWS_ALL_EVICTIONS = new Rule(
            "budget-keeps-none",
            Severity.WARNING,
            "Node drains can evict all pods at once, as if there were no PDB.",
            "Set maxUnavailable: 1.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#rounding-logic-when-specifying-percentages",
            "ZoneDrainScenario",
            Rule.forEach(EvictionBudget::all, BudgetLimitRules::budgetAllowsAllEvictions));

    private static void budgetAllowsAllEvictions(EvictionBudget budget, Manifests manifests, Findings findings) {
        if (budget.pods() > 1 && budget.staying() <= 0) {
            budget.counted(findings)
                    .at(
                            budget.place(),
                            KubeObjects.id(budget.object()),
                            "all " + budget.pods() + " pods of " + budget.names() + " can be evicted at once",
                            budget.allowingOne()
                                    .filter(patch ->
                                            podsWithoutZone(budget, manifests.topology()) >= budget.pods() - 1));
        }
    }

    /** A PodDisruptionBudget for stateless pods that also protects pods which are not ready. */
    public static final Rule UNHEALTHY_BLOCKS_DRAIN = new Rule(
            "unhealthy-blocks-drain",
            Severity.INFO,
            "While too few pods are ready, even the broken pods cannot be evicted, so a node drain hangs.",
            "Set unhealthyPodEvictionPolicy: AlwaysAllow.",
            "https://kubernetes.io/docs/reference/kubernetes-api/policy-resources/pod-disruption-budget-v1",
            "NodeDrainScenario",
            Rule.forEach(EvictionBudget::all, BudgetLimitRules::unhealthyBlocksDrain));

    private static void unhealthyBlocksDrain(EvictionBudget budget, Manifests manifests, Findings findings) {
        // A store's pod that is not ready may be the one that is copying data just now.
        if (budget.over().stream().allMatch(pods -> pods.kind().equals("Deployment"))
                && manifests.isDeclared(budget.object())
                && !budget.object().is("AlwaysAllow", "spec", "unhealthyPodEvictionPolicy")) {
            findings.of(budget.over().get(0))
                    .at(
                            budget.object(),
                            KubeObjects.id(budget.object()),
                            "the PDB also protects pods of " + budget.names() + " that are not ready",
                            "spec: {unhealthyPodEvictionPolicy: AlwaysAllow}");
        }
    }

    /** A PodDisruptionBudget that can block the drain of a whole zone. */
    public static final Rule ZONE_CANNOT_BE_DRAINED = new Rule(
            "zone-not-drained",
            Severity.WARNING,
            "The drain of a zone can hang: evicted pods cannot start in another zone, and the PDB protects the remaining pods.",
            "Make room for the pods in the other zones: add nodes, or turn the required anti-affinity into a preference.",
            "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pdb-example",
            "ZoneDrainScenario",
            BudgetLimitRules::zoneCannotBeDrained);

    private static void zoneCannotBeDrained(Manifests manifests, Findings findings) {
        var topology = manifests.topology();
        for (var budget : EvictionBudget.all(manifests)) {
            var left = podsWithoutZone(budget, topology);
            if (topology.zones().size() > 1 && budget.staying() < budget.places(topology) && left < budget.staying()) {
                var volumes = budget.over().stream().anyMatch(PodClaims::holdEach);
                var inOneZone = budget.places(topology) - left;
                budget.counted(findings)
                        .onTopology(!volumes)
                        // The scheduler usually honours a preference.
                        .atMost(
                                Severity.INFO,
                                volumes
                                        && budget.over().stream()
                                                .allMatch(pods -> Placement.keepsApart(pods, Zone.LABEL)
                                                        && !pods.hasStrictSpread(Zone.LABEL)))
                        .advising(
                                "Spread the pods over zones with a topologySpreadConstraint on " + Zone.LABEL
                                        + ". Existing volumes stay in their zone until you recreate them.",
                                volumes && budget.over().stream().noneMatch(pods -> pods.hasStrictSpread(Zone.LABEL)))
                        .at(
                                budget.place(),
                                KubeObjects.id(budget.object()),
                                (volumes
                                                ? (left == 0 ? "all " : inOneZone + " of ") + budget.pods()
                                                        + " volumes of " + budget.names() + " may be in one zone"
                                                : "with one zone drained, " + left + " of " + budget.pods()
                                                        + " pods of " + budget.names() + " can be scheduled")
                                        + ", and the PDB requires " + budget.staying() + " available");
            }
        }
    }

    /** How many pods can run without the zone that has most of them, in the worst case. */
    private static int podsWithoutZone(EvictionBudget budget, Topology topology) {
        return budget.over().stream()
                .mapToInt(pods -> podsWithoutZone(pods, topology))
                .sum();
    }

    private static int podsWithoutZone(PodController pods, Topology topology) {
        var there = pods.schedulable(topology);
        return PodClaims.holdEach(pods)
                ? there - pods.maxPodsPerZone(topology)
                : Math.min(there, Placement.placesWithoutAZone(pods, topology));
    }
}
