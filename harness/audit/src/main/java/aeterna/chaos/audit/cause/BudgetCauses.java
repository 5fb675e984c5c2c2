package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.disruption.BudgetLimitRules;
import aeterna.chaos.audit.kubernetes.disruption.BudgetSelectorRules;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The causes that lie in PodDisruptionBudgets: a drain that they block, and one that they do not slow down. */
record BudgetCauses(Facts facts, PodSet workload) {
    private static final String ONE = "maxUnavailable: 1";

    private List<Yaml> selecting() {
        return workload.written()
                .map(pods -> facts.manifests.selecting("PodDisruptionBudget", pods))
                .orElse(List.of());
    }

    private static Yaml limit(Yaml budget) {
        return budget.at("spec", "minAvailable")
                .or(() -> budget.at("spec", "maxUnavailable"))
                .orElse(budget);
    }

    private static String setting(Yaml budget) {
        return Stream.of("minAvailable", "maxUnavailable")
                .flatMap(key -> budget.textAt("spec", key).map(value -> " (" + key + ": " + value + ")").stream())
                .collect(Collectors.joining());
    }

    /** Explains why the API server refused to evict the workload's pods throughout the window. */
    Optional<FoundCause> blocking(Spans window, String refusal) {
        var budgets = selecting();
        var fixes = new Fixes(facts);
        if (budgets.size() > 1 && refusal.contains("more than one")) {
            var names = budgets.stream().map(KubeObjects::displayName).collect(Collectors.joining(" and "));
            return Optional.of(FoundCause.of(
                            "budgets-overlap",
                            workload,
                            Optional.of(budgets.get(1)),
                            "The PodDisruptionBudgets " + names + " select the same pods of " + workload.title()
                                    + ", so the API server refuses every eviction.")
                    .advising(BudgetSelectorRules.BUDGETS_OVERLAP));
        }
        if (facts.reduced(workload).shareOf(window) > 0.5) {
            return new MissingPods(facts, workload, window)
                    .cause()
                    .map(found -> found.after("The drain waits for a replacement to be Ready."));
        }
        return budgets.stream().findFirst().filter(any -> budgets.size() == 1).map(budget -> {
            var pods = workload.before().size();
            var found = FoundCause.of(
                    "budget-blocks",
                    workload,
                    Optional.of(limit(budget)),
                    "PodDisruptionBudget " + KubeObjects.displayName(budget) + setting(budget)
                            + " allows no eviction of " + (pods == 1 ? "the only pod" : "the " + pods + " pods")
                            + " of " + workload.title() + ".");

            // A budget cannot count the pods of a Job against maxUnavailable.
            if (!facts.manifests.selected(budget).stream().allMatch(PodController::isLongRunning)) {
                return found.fixedBy(facts.audit(workload, "budget-takes-jobs", "budget-blocks", "budget-rounds-up")
                        .map(Fixes::advice));
            }
            return found.fixedBy(Optional.of(fixes.ofObject(budget, ONE, Remedies.ofSpec(Remedies.ONE_EVICTION)))
                    .filter(any -> !budget.is("1", "spec", "maxUnavailable")));
        });
    }

    /** Explains why a drain could evict that many of the workload's pods before one was replaced. */
    Optional<FoundCause> permitting(int evicted) {
        var together = evicted + " pods of " + workload.title() + " were evicted together";
        var budget = selecting().stream().findFirst();
        if (budget.isPresent()) {
            return budget.filter(found -> !found.is("1", "spec", "maxUnavailable"))
                    .map(found -> FoundCause.of(
                                    "budget-too-loose",
                                    workload,
                                    Optional.of(limit(found)),
                                    together + ", which PodDisruptionBudget " + KubeObjects.displayName(found)
                                            + setting(found) + " allows.")
                            .advising(BudgetLimitRules.BUDGET_ALLOWS_ALL_EVICTIONS));
        }
        return workload.spec("selector").map(selector -> {
            var idle = facts.manifests.ofKind("PodDisruptionBudget").stream()
                    .filter(one -> facts.manifests.selected(one).isEmpty())
                    .toList();
            // It may be meant for pods that the manifests do not show, such as an operator's.
            var meant = idle.stream()
                    .findFirst()
                    .filter(any -> idle.size() == 1
                            && facts.workloads.stream()
                                    .allMatch(other -> other.written().isPresent()));
            if (meant.isPresent()) {
                return FoundCause.of(
                                "budget-selects-nothing",
                                workload,
                                meant.map(one -> one.atOrSelf("spec").key("selector")),
                                together + ", because no PodDisruptionBudget selects them. PodDisruptionBudget "
                                        + KubeObjects.displayName(meant.get()) + " selects no pod at all.")
                        .advising("If it is meant for these pods, set its selector to " + Fixes.flow(selector) + ".");
            }
            return FoundCause.of(
                            "no-budget",
                            workload,
                            workload.written().map(PodController::object),
                            together + ", because no PodDisruptionBudget selects them.")
                    .advising(BudgetSelectorRules.NO_BUDGET);
        });
    }
}
