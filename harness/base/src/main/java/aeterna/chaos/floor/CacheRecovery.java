package aeterna.chaos.floor;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Stage;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;

/**
 * The recovery of a cache whose operator promotes a replica. The operator sees a pod's termination at once. However, Dragonfly's operator
 * (as of 1.6) and its substitute use {@code ContainersReady}, which a lost node's pods keep until they are deleted.
 */
record CacheRecovery(ServedPods pods) implements Formula {
    /** The readiness gate that the operator sets when an instance is fully synced. */
    private static final String GATE = "dragonflydb.io/replication-ready";

    /** The probe that Dragonfly's operator configures. */
    private static final Probe HEALTH = Probe.ofOperator("readiness", Optional.empty());

    /** The operator retries after 5 s, and times out on a silent instance after 10 s. */
    private static final RecoveryTime PROMOTED =
            RecoveryTime.takes("promotion by the operator", Duration.ZERO, Duration.ofSeconds(15), Stage.PROMOTE, "");

    static CacheRecovery ofDragonfly(Yaml dragonfly, Configuration configuration) {
        var instances = configuration.manifests().replicas(dragonfly);
        var volumes = dragonfly.has("spec", "snapshot", "persistentVolumeClaimSpec");
        return new CacheRecovery(new ServedPods(
                KubeObjects.id(dragonfly),
                instances,
                Optional.of(ServedPods.VOLUME).filter(any -> volumes && instances < 2),
                Optional.of(HEALTH),
                Optional.of(HEALTH),
                Duration.ofSeconds(30),
                dragonfly.listAt("spec", "tolerations"),
                NodeFailureTimers.of(configuration.nodeTimers())));
    }

    /** Whether an operator manages a workload's replication. */
    static boolean isOperated(Yaml workload) {
        return workload.listAt("spec", "template", "spec", "readinessGates").stream()
                .anyMatch(gate -> gate.is(GATE, "conditionType"));
    }

    @Override
    public String object() {
        return pods.object();
    }

    @Override
    public RecoveryTime after(FailureMode failureMode) {
        var lost = failureMode == FailureMode.SILENT || failureMode == FailureMode.FROZEN;
        return lost && pods.replicas() > 1
                ? pods.node()
                        .declared()
                        .then(pods.node().deleted(pods.tolerations()))
                        .then(PROMOTED)
                : pods.after(failureMode).then(PROMOTED);
    }

    /** Clients are served by the master alone. */
    @Override
    public RecoveryTime afterFollowerFailure(FailureMode failureMode) {
        return RecoveryTime.AT_ONCE;
    }
}
