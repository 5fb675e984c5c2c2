package aeterna.chaos.floor;

import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Stage;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;

/**
 * Qdrant's peers: any of them answers, and while their Raft leader is gone, none can mark what is lost.
 *
 * @param pods as those of anything that is served
 * @param tick of the consensus
 */
record QdrantRecovery(ServedPods pods, Duration tick) implements Formula {
    private static final String TICK = "QDRANT__CLUSTER__CONSENSUS__TICK_PERIOD_MS";
    private static final String CLUSTER = "QDRANT__CLUSTER__ENABLED";

    /** Qdrant's own: a follower that hears nothing for 20 to 40 ticks stands for election; the leader speaks every other tick. */
    private static final int ELECTION = 20;

    private static final int HEARTBEAT = 2;

    /** The peers of a StatefulSet. */
    static QdrantRecovery of(Yaml statefulSet, Configuration configuration) {
        return new QdrantRecovery(
                ServedPods.of(statefulSet, configuration),
                variable(statefulSet, TICK)
                        .flatMap(text -> TimerText.read(text, Duration.ofMillis(1)))
                        .orElse(Duration.ofMillis(100)));
    }

    /** Whether a workload's pods are Qdrant's, and form a cluster. */
    static boolean isQdrant(Yaml workload) {
        return variable(workload, CLUSTER).filter("true"::equals).isPresent();
    }

    private static Optional<String> variable(Yaml workload, String name) {
        return workload.listAt("spec", "template", "spec", "containers").stream()
                .flatMap(container -> container.listAt("env").stream())
                .filter(variable -> variable.textAt("name").filter(name::equals).isPresent())
                .flatMap(variable -> variable.textAt("value").stream())
                .findFirst();
    }

    @Override
    public String object() {
        return pods.object();
    }

    @Override
    public RecoveryTime after(FailureMode failureMode) {
        // The followers count from the last heartbeat, whether or not Kubernetes has noticed anything.
        var elected = RecoveryTime.takes(
                "Raft election",
                tick.multipliedBy(ELECTION - HEARTBEAT),
                tick.multipliedBy(2 * ELECTION),
                Stage.DETECT,
                TICK + ": " + tick.toMillis());
        return pods.after(failureMode).beside(elected);
    }

    @Override
    public RecoveryTime afterAnother(FailureMode failureMode) {
        return pods.after(failureMode);
    }
}
