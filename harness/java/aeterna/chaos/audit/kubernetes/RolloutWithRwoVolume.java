package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A rolling update of a single pod with a ReadWriteOnce volume. */
record RolloutWithRwoVolume() implements PodRule {
    private static final About ABOUT = new About(
            "volume-taken",
            Severity.WARNING,
            "A rollout hangs if the new pod is scheduled on another node. It waits for the volume, which the old pod keeps"
                    + " until the new pod is ready.",
            "Set spec.strategy.type to Recreate, or use a ReadWriteMany volume.",
            "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes",
            "RollingUpdateScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        if (pods.kind().equals("Deployment") && pods.replicas() == 1 && UpdateStrategy.mostAway(pods) == 0) {
            PodClaims.sharedOfOneNode(manifests, pods).stream()
                    .findFirst()
                    .ifPresent(claim -> findings.at(
                            pods.object().at("spec", "strategy").orElse(pods.object()),
                            pods.id(),
                            "the new pod starts before the old pod releases the claim " + Manifests.name(claim),
                            "spec: {strategy: {type: Recreate, rollingUpdate: null}}"));
        }
    }
}
