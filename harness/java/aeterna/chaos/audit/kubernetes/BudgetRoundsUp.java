package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A minAvailable percentage that is rounded up to all pods. */
record BudgetRoundsUp() implements Rule {
    private static final About ABOUT = new About(
            "budget-rounds-up",
            Severity.ERROR,
            "No pod can be evicted, so a node drain never finishes.",
            "Set maxUnavailable: 1, which works for any number of pods.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#rounding-logic-when-specifying-percentages",
            "NodeDrainScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var budget : EvictionBudget.all(manifests)) {
            if (isWhy(budget, budget.places(manifests.topology()))) {
                budget.blocking(findings)
                        .onTopology(budget.staying() < budget.pods())
                        .at(
                                budget.place(),
                                Manifests.id(budget.object()),
                                budget.least().orElseThrow() + " of " + budget.pods() + " is rounded up to "
                                        + budget.staying(),
                                budget.allowingOne());
            }
        }
    }

    /** Whether one pod could go if the share were not rounded up. */
    static boolean isWhy(EvictionBudget budget, int there) {
        return budget.staying() >= there
                && budget.least()
                        .filter(least -> least.isShare() && least.roundedDown(budget.pods()) < there)
                        .isPresent();
    }
}
