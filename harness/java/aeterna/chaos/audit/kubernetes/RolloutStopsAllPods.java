package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.List;
import java.util.Optional;

/** A rolling update whose maxUnavailable covers all pods. */
record RolloutStopsAllPods() implements Rule {
    private static final About ABOUT = new About(
            "updated-all-at-once",
            Severity.WARNING,
            "A rollout can be an outage, and a version that does not start leaves no pod running.",
            "Set maxUnavailable below the number of pods. In a Deployment, use maxUnavailable: 0 with maxSurge: 1.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment",
            "RollingUpdateScenario");

    private static final List<String> PATHS = List.of("strategy", "updateStrategy");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var pods : manifests.podControllers()) {
            for (var strategy : PATHS) {
                PodCount.at(pods.object(), "spec", strategy, "rollingUpdate", "maxUnavailable")
                        .filter(most -> pods.replicas() > 0
                                && mayBeAway(most, pods) >= pods.replicas()
                                && !Backends.services(manifests, pods).isEmpty()
                                // The only pod of a store has to stop before its successor starts.
                                && !(pods.replicas() == 1 && StoreImages.areStateful(pods))
                                && PodClaims.sharedOfOneNode(manifests, pods).isEmpty())
                        .ifPresent(most -> findings.counting(pods)
                                .at(
                                        pods.object()
                                                .at("spec", strategy, "rollingUpdate", "maxUnavailable")
                                                .orElseThrow(),
                                        pods.id(),
                                        "maxUnavailable is " + most + ", so a rollout can stop "
                                                + (pods.replicas() == 1 ? "the only pod" : "all pods at once"),
                                        Optional.of(
                                                        "spec: {strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}")
                                                .filter(patch -> pods.kind().equals("Deployment")
                                                        && !StoreImages.areStateful(pods)
                                                        && UpdateStrategy.canSurge(pods, manifests))));
            }
        }
    }

    private static int mayBeAway(PodCount most, PodController pods) {
        return switch (pods.kind()) {
            case "Deployment" -> most.roundedDown(pods.replicas());
            // How many nodes there are elsewhere is not known: only a share says whether that is all.
            case "DaemonSet" -> most.isShare() ? most.roundedUp(pods.replicas()) : 0;
            default -> most.roundedUp(pods.replicas());
        };
    }
}
