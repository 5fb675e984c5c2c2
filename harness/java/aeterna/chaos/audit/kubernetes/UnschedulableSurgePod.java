package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A rollout that needs a surge pod which the required anti-affinity cannot place. */
record UnschedulableSurgePod() implements Rule {
    private static final About ABOUT = new About(
            "no-room",
            Severity.ERROR,
            "A rollout never finishes, because its first new pod stays Pending.",
            "Set spec.strategy.rollingUpdate to maxUnavailable: 1 and maxSurge: 0.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment",
            "RollingUpdateScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var podController : manifests.podControllers()) {
            var places = podController.places(manifests.topology());
            if (podController.kind().equals("Deployment")
                    && podController.replicas() == places
                    && UpdateStrategy.mostAway(podController) == 0
                    // With matchLabelKeys, the old pods do not repel the new ones.
                    && Placement.neighbours(podController, "podAntiAffinity", Placement.REQUIRED)
                            .anyMatch(term ->
                                    !Written.words(term, "matchLabelKeys").contains("pod-template-hash"))) {
                findings.counting(podController)
                        .onTopology(true)
                        .at(
                                podController.object(),
                                podController.name(),
                                "a rollout needs " + (places + 1)
                                        + " pods at once, and the required anti-affinity allows " + places,
                                "spec: {strategy: {rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}}");
            }
        }
    }
}
