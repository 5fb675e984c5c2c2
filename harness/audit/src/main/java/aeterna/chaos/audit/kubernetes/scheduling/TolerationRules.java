package aeterna.chaos.audit.kubernetes.scheduling;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.stream.Stream;

/** The rules for how long pods stay on a failed node. */
public final class TolerationRules {
    private static final String UNREACHABLE = "node.kubernetes.io/unreachable";

    private TolerationRules() {}

    /** Stateless pods that tolerate an unreachable node without a time limit. */
    public static final Rule UNLIMITED_NODE_FAILURE_TOLERATION = new Rule(
            "never-evicted",
            Severity.WARNING,
            "Pods on a failed node are not replaced until the node returns.",
            "Add tolerationSeconds to the toleration, or restrict it to the intended taint.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions",
            "ZoneOutageScenario",
            WorkloadCheck.of(TolerationRules::unlimitedNodeFailureToleration));

    private static void unlimitedNodeFailureToleration(PodController pods, Manifests manifests, Findings findings) {
        // A StatefulSet's pod, or one with a volume, could not start on another node anyway.
        if (pods.kind().equals("StatefulSet") || PodClaims.has(pods)) {
            return;
        }
        ofFailedNodes(pods)
                .filter(toleration -> !toleration.has("tolerationSeconds"))
                .findFirst()
                .ifPresent(toleration ->
                        findings.at(toleration, pods.id(), "the pods stay on a failed node without a time limit"));
    }

    /** Stateless pods that stay on a failed node for more than a minute. */
    public static final Rule LONG_NODE_FAILURE_TOLERATION = new Rule(
            "evicted-late",
            Severity.INFO,
            "After a node fails, its pods are replaced only minutes later. The other pods carry their load until then.",
            "Tolerate node.kubernetes.io/unreachable and node.kubernetes.io/not-ready with a shorter tolerationSeconds.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions",
            "ZoneOutageScenario",
            WorkloadCheck.of(TolerationRules::longNodeFailureToleration));

    /** Kubernetes' default tolerationSeconds. */
    private static final int DEFAULT = 300;

    private static final int LONG = 60;

    private static void longNodeFailureToleration(PodController pods, Manifests manifests, Findings findings) {
        if (pods.kind().equals("StatefulSet")
                || PodClaims.has(pods)
                || Backends.services(manifests, pods).isEmpty()
                || ofFailedNodes(pods).anyMatch(toleration -> !toleration.has("tolerationSeconds"))) {
            return;
        }
        var written = ofFailedNodes(pods).findFirst();
        var seconds = written.flatMap(toleration -> toleration.numberAt("tolerationSeconds"))
                .orElse(DEFAULT);
        if (seconds > LONG) {
            findings.at(
                    written.orElse(pods.object()),
                    pods.id(),
                    "the pods stay on a failed node for " + seconds + " s"
                            + (written.isEmpty() ? " (the default)" : ""));
        }
    }

    /** The tolerations that keep pods on a failed node. */
    public static Stream<Yaml> ofFailedNodes(PodController pods) {
        return PodTemplates.tolerating(UNREACHABLE, pods.pod().listAt("tolerations"));
    }
}
