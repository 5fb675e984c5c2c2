package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** Stateless pods that tolerate an unreachable node without a time limit. */
record UnlimitedNodeFailureToleration() implements PodRule {
    private static final About ABOUT = new About(
            "never-evicted",
            Severity.WARNING,
            "Pods on a failed node are not replaced until the node returns.",
            "Add tolerationSeconds to the toleration, or restrict it to the intended taint.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions",
            "ZoneOutageScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        // What has a volume on that node, or a name of its own, could not start elsewhere.
        if (pods.kind().equals("StatefulSet") || PodClaims.has(pods)) {
            return;
        }
        Tolerations.ofDeadNodes(pods)
                .filter(toleration -> toleration.at("tolerationSeconds").isEmpty())
                .findFirst()
                .ifPresent(toleration ->
                        findings.at(toleration, pods.id(), "the pods stay on a failed node without a time limit"));
    }
}
