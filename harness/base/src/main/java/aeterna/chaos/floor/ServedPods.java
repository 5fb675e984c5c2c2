package aeterna.chaos.floor;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Interchangeable pods behind a Service. They recover when the failed pod leaves the endpoints; a single pod must be replaced.
 *
 * @param tied whether a node-local volume prevents rescheduling
 * @param stop the termination grace period
 */
record ServedPods(
        String object,
        int replicas,
        boolean tied,
        Optional<Probe> readiness,
        Optional<Probe> liveness,
        Duration stop,
        List<Yaml> tolerations,
        NodeFailureTimers node)
        implements Formula {
    /** How long Services take to send requests elsewhere. */
    private static final RecoveryTime ROUTED =
            RecoveryTime.takes("endpoints updated", Duration.ZERO, Duration.ofSeconds(2), Stage.PUBLISH, "");

    /** The pods of a Deployment or StatefulSet. */
    static ServedPods of(Yaml workload, Configuration configuration) {
        var pod = PodTemplates.spec(workload).orElse(workload);
        return of(
                workload,
                pod,
                configuration.replicas(workload),
                !workload.listAt("spec", "volumeClaimTemplates").isEmpty()
                        || configuration.related().tiesToNode(pod),
                Optional.empty(),
                configuration.nodeTimers());
    }

    /** CloudNativePG's poolers, whose default readiness probe is a TCP probe. */
    static ServedPods ofPooler(Yaml pooler, NodeTimers timers) {
        var connects = new Probe("readiness", Duration.ofSeconds(10), Duration.ofSeconds(5), 3, false);
        return of(
                pooler,
                PodTemplates.spec(pooler).orElse(pooler),
                pooler.numberAt("spec", "instances").orElse(1),
                false,
                Optional.of(connects),
                timers);
    }

    private static ServedPods of(
            Yaml object, Yaml pod, int replicas, boolean tied, Optional<Probe> defaultReadiness, NodeTimers timers) {
        var containers = pod.listAt("containers");
        var liveness = containers.stream()
                .filter(container -> container.has("livenessProbe"))
                .findFirst();
        return new ServedPods(
                KubeObjects.id(object),
                replicas,
                tied,
                containers.stream()
                        .flatMap(container -> Probe.of(container, "readiness").stream())
                        .findFirst()
                        .or(() -> defaultReadiness),
                liveness.flatMap(container -> Probe.of(container, "liveness")),
                liveness.flatMap(
                                container -> Probe.seconds(container, "livenessProbe", "terminationGracePeriodSeconds"))
                        .or(() -> Probe.seconds(pod, "terminationGracePeriodSeconds"))
                        .orElse(Duration.ofSeconds(30)),
                pod.listAt("tolerations"),
                NodeFailureTimers.of(timers));
    }

    @Override
    public RecoveryTime after(FailureMode failureMode) {
        return switch (failureMode) {
            case DRAINED, ANNOUNCED, ABRUPT, RESTARTED -> replicas > 1 ? ROUTED : started();
            case SILENT, FROZEN -> node.declared().then(replicas > 1 ? ROUTED : elsewhere());
            case HUNG, HUNG_INSIDE -> replicas > 1 ? unready().or(killed()).then(ROUTED) : killed().then(started());
        };
    }

    /** Until a hung pod is marked NotReady. */
    RecoveryTime unready() {
        return readiness
                .map(Probe::failed)
                .orElseGet(() -> RecoveryTime.never("pod marked not Ready", "there is no readinessProbe"));
    }

    /** Until the kubelet kills a hung container. */
    private RecoveryTime killed() {
        return liveness.map(probe -> probe.failed()
                        .then(RecoveryTime.takes(
                                "container killed",
                                stop,
                                stop,
                                Stage.DETECT,
                                "terminationGracePeriodSeconds: " + stop.toSeconds())))
                .orElseGet(() -> RecoveryTime.never("container killed", "there is no livenessProbe"));
    }

    private RecoveryTime elsewhere() {
        return tied
                ? RecoveryTime.never("pod rescheduled", "the pod's volume is on the failed node")
                : node.deleted(tolerations).then(started());
    }

    /** A pod needs at least a second to start. The application's startup time is unknown. */
    private static RecoveryTime started() {
        return RecoveryTime.takes("pod started", Duration.ofSeconds(1), Duration.ofSeconds(30), Stage.PROMOTE, "");
    }
}
