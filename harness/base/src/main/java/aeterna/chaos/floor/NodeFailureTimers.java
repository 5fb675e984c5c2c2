package aeterna.chaos.floor;

import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.TimerText;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Kubernetes' response to an unresponsive node. After a grace period without a lease renewal, it marks the node NotReady and removes its
 * pods from Services. It deletes them when their toleration expires.
 *
 * @param grace {@code node-monitor-grace-period}
 * @param renewal the kubelet's lease renewal interval
 * @param look {@code node-monitor-period}
 * @param toleration the default {@code tolerationSeconds}
 */
record NodeFailureTimers(Duration grace, Duration renewal, Duration look, Duration toleration) {
    private static final String GRACE = "node-monitor-grace-period";
    private static final String UNREACHABLE = "node.kubernetes.io/unreachable";

    /** A kubelet renews its lease after a quarter of the lease's duration. */
    private static final int QUARTER = 4;

    /** Unset timers have the defaults of Kubernetes 1.32 and later. */
    static NodeFailureTimers of(NodeTimers timers) {
        return new NodeFailureTimers(
                read(timers.controllerManager(), GRACE, 50),
                read(timers.kubelet(), "nodeLeaseDurationSeconds", 40).dividedBy(QUARTER),
                read(timers.controllerManager(), "node-monitor-period", 5),
                read(timers.apiServer(), "default-unreachable-toleration-seconds", 300));
    }

    private static Duration read(Map<String, String> settings, String name, int otherwise) {
        return TimerText.read(settings.getOrDefault(name, ""), Duration.ofSeconds(1))
                .orElse(Duration.ofSeconds(otherwise));
    }

    /** Until the node is NotReady. In the best case it fails just before a renewal is due. */
    RecoveryTime declared() {
        return RecoveryTime.takes(
                Floor.NODE_DETECTION,
                grace.compareTo(renewal) > 0 ? grace.minus(renewal) : Duration.ZERO,
                grace.plus(look.multipliedBy(2)),
                Stage.DETECT,
                GRACE + ": " + Words.of(grace));
    }

    /** From NotReady until a pod with these tolerations is deleted. */
    RecoveryTime deleted(List<Yaml> tolerations) {
        var own = PodTemplates.tolerating(UNREACHABLE, tolerations).findFirst();
        if (own.isPresent() && !own.get().has("tolerationSeconds")) {
            return RecoveryTime.never("pod deleted", "the pod tolerates " + UNREACHABLE + " indefinitely");
        }
        var stays = own.flatMap(said -> said.numberAt("tolerationSeconds"))
                .map(Duration::ofSeconds)
                .orElse(toleration);
        return RecoveryTime.takes("pod deleted", stays, stays, Stage.DETECT, "tolerationSeconds: " + stays.toSeconds());
    }
}
