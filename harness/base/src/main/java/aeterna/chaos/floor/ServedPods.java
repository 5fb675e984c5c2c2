package aeterna.chaos.floor;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Stage;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Interchangeable pods behind a Service. They recover when the failed pod leaves the endpoints; a single pod must be replaced.
 *
 * @param tied why no pod can serve while one node is down
 * @param stop the termination grace period
 */
record ServedPods(
        String object,
        int replicas,
        Optional<String> tied,
        Optional<Probe> readiness,
        Optional<Probe> liveness,
        Duration stop,
        List<Yaml> tolerations,
        NodeFailureTimers node)
        implements Formula {
    static final String VOLUME = "the pod's volume is on the failed node";

    /** How long Services take to send requests elsewhere. */
    private static final RecoveryTime ROUTED =
            RecoveryTime.takes("endpoints updated", Duration.ZERO, Duration.ofSeconds(2), Stage.PUBLISH, "");

    static ServedPods of(PodController pods, Configuration configuration) {
        return of(pods.object(), pods, Optional.empty(), configuration);
    }

    /** CloudNativePG's poolers, whose default readiness probe is a TCP probe. */
    static ServedPods ofPooler(Yaml pooler, PodController pods, Configuration configuration) {
        var connects = Probe.ofOperator("readiness", Optional.of(Yaml.parse("probe", "tcpSocket: {}")));
        return of(pooler, pods, Optional.of(connects), configuration);
    }

    private static ServedPods of(
            Yaml object, PodController pods, Optional<Probe> defaultReadiness, Configuration configuration) {
        var liveness = Probe.of(pods, "liveness");
        var stop = liveness.flatMap(probe -> probe.settings().written().numberAt("terminationGracePeriodSeconds"));
        var tied = PodClaims.tieToOneNode(configuration.manifests(), pods)
                ? Optional.of(VOLUME)
                : Optional.of("a StatefulSet's pod is not replaced while its node is unreachable")
                        .filter(any -> pods.kind().equals("StatefulSet") && pods.replicas() < 2);
        return new ServedPods(
                KubeObjects.id(object),
                pods.replicas(),
                tied,
                Probe.of(pods, "readiness").or(() -> defaultReadiness),
                liveness,
                Duration.ofSeconds(stop.orElse(pods.gracePeriod())),
                pods.pod().listAt("tolerations"),
                NodeFailureTimers.of(configuration.nodeTimers()));
    }

    @Override
    public RecoveryTime after(FailureMode failureMode) {
        return switch (failureMode) {
            case DRAINED, ANNOUNCED, ABRUPT, RESTARTED -> replicas > 1 ? ROUTED : started();
            case SILENT, FROZEN -> node.declared().then(elsewhere());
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
        return tied.map(reason -> RecoveryTime.never("pod rescheduled", reason))
                .orElseGet(
                        () -> replicas > 1 ? ROUTED : node.deleted(tolerations).then(started()));
    }

    /** A pod needs at least a second to start. The application's startup time is unknown. */
    private static RecoveryTime started() {
        return RecoveryTime.takes("pod started", Duration.ofSeconds(1), Duration.ofSeconds(30), Stage.PROMOTE, "");
    }
}
