package aeterna.chaos.audit.kubernetes.disruption;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.PodCount;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for the pods that PodDisruptionBudgets select. */
public final class BudgetSelectorRules {
    private BudgetSelectorRules() {}

    /** Several replicas without a PodDisruptionBudget. */
    public static final Rule NO_BUDGET = new Rule(
            "no-budget",
            Severity.WARNING,
            "Node drains can evict all pods at once.",
            "Add a PodDisruptionBudget with maxUnavailable: 1 that selects these pods.",
            "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/",
            "ZoneDrainScenario",
            Rule.forEach(Manifests::podControllers, BudgetSelectorRules::noBudget));

    private static void noBudget(PodController pods, Manifests manifests, Findings findings) {
        if (pods.isLongRunning()
                && pods.replicas() > 1
                && !pods.isInstrument()
                && manifests.selecting("PodDisruptionBudget", pods).isEmpty()) {
            findings.counting(pods)
                    .advising(
                            "Run three voters, then add a PodDisruptionBudget with maxUnavailable: 1.",
                            QuorumRules.electsLeader(pods) && pods.voters() == 2)
                    .at(
                            pods.object(),
                            pods.name(),
                            (pods.replicas() == 2 ? "both" : "all " + pods.replicas())
                                    + " pods can be evicted at once");
        }
    }

    /** Pods that more than one PodDisruptionBudget selects. */
    public static final Rule BUDGETS_OVERLAP = new Rule(
            "budgets-overlap",
            Severity.ERROR,
            "The API server refuses to evict a pod that has two PDBs, so a drain of its node never finishes.",
            "Keep one PDB for these pods, or make the selectors mutually exclusive.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
            "NodeDrainScenario",
            Rule.forEach(Manifests::podControllers, BudgetSelectorRules::budgetsOverlap));

    private static void budgetsOverlap(PodController pods, Manifests manifests, Findings findings) {
        // A drain does not evict the pods of a DaemonSet.
        if (pods.kind().equals("DaemonSet") || HelmHooks.isOutsideService(pods.object())) {
            return;
        }
        var all = manifests.selecting("PodDisruptionBudget", pods);
        var budgets = all.stream()
                .filter(one -> all.stream().anyMatch(other -> overlap(one, other)))
                .toList();
        if (budgets.size() > 1) {
            var optional = pods.labels().containsKey("strimzi.io/cluster")
                    && pods.object().isGenerated()
                    && budgets.size() == 2;
            findings.of(pods)
                    .atMost(Severity.WARNING, !pods.isLongRunning())
                    .unless(Optional.of("Strimzi can be configured to create no PDB")
                            .filter(doubt -> optional))
                    .at(
                            budgets.get(1),
                            pods.name(),
                            "its pods are selected by the PDBs "
                                    + budgets.stream()
                                            .map(budget -> KubeObjects.displayName(budget)
                                                    + (manifests.isDeclared(budget)
                                                            ? ""
                                                            : " (created by the operator)"))
                                            .collect(Collectors.joining(" and ")));
        }
    }

    private static boolean overlap(Yaml one, Yaml other) {
        return !one.equals(other)
                && Manifests.shareNamespace(one, other)
                && !Selector.in(one).orElseThrow().excludes(Selector.in(other).orElseThrow());
    }

    /** A PodDisruptionBudget that selects the pods of a Job or DaemonSet together with those of a long-running workload. */
    public static final Rule BUDGET_SELECTS_JOBS = new Rule(
            "budget-takes-jobs",
            Severity.ERROR,
            "With maxUnavailable or a percentage, Kubernetes cannot compute the PDB while such a pod exists, and node"
                    + " drains hang. With a number in minAvailable, these pods count as available replicas.",
            "Give these pods their own labels, or add a label to the PDB's selector that only the long-running pods have.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#arbitrary-controllers-and-selectors",
            "NodeDrainScenario",
            Rule.forKind("PodDisruptionBudget", BudgetSelectorRules::budgetSelectsJobs));

    private static void budgetSelectsJobs(Yaml budget, Manifests manifests, Findings findings) {
        var selected = manifests.selected(budget);
        var needsScale = budget.has("spec", "maxUnavailable")
                || PodCount.at(budget, "spec", "minAvailable")
                        .filter(PodCount::isShare)
                        .isPresent();
        if (selected.stream().anyMatch(PodController::isLongRunning)) {
            selected.stream()
                    .filter(pods -> (pods.isJob() || pods.kind().equals("DaemonSet"))
                            && !HelmHooks.isOutsideService(pods.object()))
                    .min(Comparator.comparing(BudgetSelectorRules::isCleanedUp))
                    .ifPresent(pods -> findings.atMost(Severity.WARNING, !needsScale || isCleanedUp(pods))
                            .at(
                                    budget.atOrSelf("spec", "selector"),
                                    KubeObjects.id(budget),
                                    "the selector also matches the pods of " + pods.id()
                                            + (needsScale
                                                    ? ", so the PDB allows no eviction while one of them exists"
                                                    : ", which count towards minAvailable while they run")));
        }
    }

    /** Whether the pods are deleted soon after they finish, so that a drain only has to wait. */
    private static boolean isCleanedUp(PodController pods) {
        var spec = pods.object().atOrSelf("spec", "jobTemplate");
        return spec.numberAt("spec", "ttlSecondsAfterFinished")
                        .filter(seconds -> seconds <= 600)
                        .isPresent()
                || pods.object().is("0", "spec", "successfulJobsHistoryLimit")
                || Stream.of("helm.sh/hook-delete-policy", "argocd.argoproj.io/hook-delete-policy")
                        .flatMap(key -> pods.object().textAt("metadata", "annotations", key).stream())
                        .anyMatch(policy -> policy.contains("hook-succeeded") || policy.contains("HookSucceeded"));
    }

    /** A PodDisruptionBudget that counts several workloads together, so that one of them can lose all its pods. */
    public static final Rule BUDGET_SPANS_WORKLOADS = new Rule(
            "budget-counts-several",
            Severity.WARNING,
            "A drain can evict all pods of one workload, because the pods of another satisfy the PDB.",
            "Give each workload its own PodDisruptionBudget.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
            "ZoneDrainScenario",
            Rule.forEach(EvictionBudget::all, BudgetSelectorRules::budgetSpansWorkloads));

    private static void budgetSpansWorkloads(EvictionBudget budget, Manifests manifests, Findings findings) {
        var mayGo = budget.pods() - budget.staying();
        budget.over().stream()
                .filter(pods -> budget.over().size() > 1 && pods.replicas() > 1 && pods.replicas() <= mayGo)
                .findFirst()
                .ifPresent(pods -> budget.counted(findings)
                        .at(
                                budget.object().atOrSelf("spec", "selector"),
                                KubeObjects.id(budget.object()),
                                "the PDB counts " + budget.names() + " together, so all " + pods.replicas()
                                        + " pods of " + pods.name() + " can be evicted"));
    }
}
