package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.floor.QuorumSystem;
import java.util.regex.Pattern;

/** A single pod behind a Service, or a controller with leader election and no standby. */
record SingleReplica() implements PodRule {
    private static final About ABOUT = new About(
            "single-replica",
            Severity.WARNING,
            "The loss of this pod is an outage. If its node fails, the outage lasts more than five minutes by default.",
            SecondReplica.ADVICE,
            "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#dealing-with-disruptions",
            "AeternaPodLossScenario");

    private static final Pattern ELECTS = Pattern.compile("(?i)leader[-_]?elect(?![\\w-]*=false)");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() == 1
                && pods.replicasDoubt().isEmpty()
                && Backends.services(manifests, pods).isEmpty()
                && pods.containers().stream()
                        .anyMatch(container ->
                                ELECTS.matcher(QuorumSystem.settings(container)).find())) {
            findings.atMost(Severity.INFO, true)
                    .advising(
                            "Run a second replica on another node. It takes over when the leader's lease expires.",
                            true)
                    .at(
                            pods.object().at("spec", "replicas").orElse(pods.object()),
                            pods.id(),
                            "the controller elects a leader but has no standby");
        }
        // One with a volume cannot simply be doubled, and one with an autoscaler is not told here how many there are.
        if (pods.voters() == 1
                && pods.replicasDoubt().isEmpty()
                && pods.containers().stream().noneMatch(StoreImages::isArbiter)
                && !PodClaims.has(pods)
                && pods.autoscalers().isEmpty()) {
            Backends.services(manifests, pods).stream()
                    .filter(service -> manifests.selected(service).stream()
                            .noneMatch(other -> other.isLongRunning()
                                    && other.replicas() > 0
                                    && !other.object().equals(pods.object())))
                    .findFirst()
                    .ifPresent(service -> findings.advising(SecondReplica.FOR_STORES, StoreImages.areStateful(pods))
                            .at(
                                    pods.object().at("spec", "replicas").orElse(pods.object()),
                                    pods.id(),
                                    "only one pod serves " + Manifests.id(service),
                                    SecondReplica.patch("spec: {replicas: 2}", pods, manifests)));
        }
    }
}
