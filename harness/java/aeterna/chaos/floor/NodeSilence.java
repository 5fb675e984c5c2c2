package aeterna.chaos.floor;

import aeterna.chaos.model.NodeTimers;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What Kubernetes does about a node that says nothing any more: it looks whether the node's lease was renewed, declares it gone after a
 * grace period, takes its pods out of all Services at the same time, and deletes them unless they tolerate that.
 *
 * @param grace how old the last renewal may be
 * @param renewal how often a living node renews
 * @param look how often the controller looks
 * @param toleration how long pods stay that do not say it themselves
 */
record NodeSilence(Duration grace, Duration renewal, Duration look, Duration toleration) {
    private static final String GRACE = "node-monitor-grace-period";
    private static final String UNREACHABLE = "node.kubernetes.io/unreachable";

    /** A kubelet renews its lease when a quarter of the time has passed for which that is valid. */
    private static final int QUARTER = 4;

    /** With Kubernetes' own defaults, those of 1.32 and later, where nothing else is set. */
    static NodeSilence of(NodeTimers timers) {
        return new NodeSilence(
                read(timers.controllerManager(), GRACE, 50),
                read(timers.kubelet(), "nodeLeaseDurationSeconds", 40).dividedBy(QUARTER),
                read(timers.controllerManager(), "node-monitor-period", 5),
                read(timers.apiServer(), "default-unreachable-toleration-seconds", 300));
    }

    private static Duration read(Map<String, String> settings, String name, int otherwise) {
        return TimerText.read(settings.getOrDefault(name, ""), Duration.ofSeconds(1))
                .orElse(Duration.ofSeconds(otherwise));
    }

    /** Until the node is declared gone. At best it had not renewed for a whole interval when it fell silent. */
    RecoveryTime declared() {
        return RecoveryTime.takes(
                "node marked NotReady",
                grace.compareTo(renewal) > 0 ? grace.minus(renewal) : Duration.ZERO,
                grace.plus(look.multipliedBy(2)),
                Stage.DETECT,
                GRACE + ": " + Words.of(grace));
    }

    /** From then on, until a pod with these tolerations is deleted. */
    RecoveryTime deleted(List<Yaml> tolerations) {
        var own = tolerations.stream().filter(NodeSilence::isOfSilence).findFirst();
        if (own.isPresent() && own.get().at("tolerationSeconds").isEmpty()) {
            return RecoveryTime.never("pod deleted", "the pod tolerates " + UNREACHABLE + " indefinitely");
        }
        var stays = own.flatMap(said -> said.numberAt("tolerationSeconds"))
                .map(Duration::ofSeconds)
                .orElse(toleration);
        return RecoveryTime.takes("pod deleted", stays, stays, Stage.DETECT, "tolerationSeconds: " + stays.toSeconds());
    }

    /** One without a key tolerates everything; one without an effect, every effect. */
    private static boolean isOfSilence(Yaml toleration) {
        return toleration.textAt("key").map(UNREACHABLE::equals).orElse(true)
                && toleration.textAt("effect").map("NoExecute"::equals).orElse(true);
    }
}
