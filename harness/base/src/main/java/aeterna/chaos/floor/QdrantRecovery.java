package aeterna.chaos.floor;

import aeterna.chaos.manifest.ContainerVariable;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.TimerText;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;

/**
 * The recovery of a Qdrant cluster. Any peer serves requests, but marking a replica as dead requires a Raft leader.
 *
 * @param tick the Raft tick period
 */
record QdrantRecovery(ServedPods pods, Duration tick) implements Formula {
    private static final String TICK = "QDRANT__CLUSTER__CONSENSUS__TICK_PERIOD_MS";
    private static final String CLUSTER = "QDRANT__CLUSTER__ENABLED";

    /** In Qdrant, the election timeout is 20 to 40 ticks, and the leader sends a heartbeat every 2. */
    private static final int ELECTION = 20;

    private static final int HEARTBEAT = 2;

    /** Qdrant calls a silent peer three times. Each attempt ends when a health check, sent after 1 s, has failed for 2 s. */
    private static final Duration ATTEMPTS = Duration.ofSeconds(1 + 2).multipliedBy(3);

    /** Where packets are dropped, the third attempt needs a new connection and ends with the connect timeout of 2 s. */
    private static final Duration ATTEMPTS_UNREACHABLE = ATTEMPTS.minusSeconds(1);

    /** Between the attempts: 100 and 200 ms, and up to 100 ms more each time. */
    private static final Duration LEAST_PAUSES = Duration.ofMillis(300);

    private static final Duration MOST_PAUSES = Duration.ofMillis(500);

    static QdrantRecovery of(PodController workload, ServedPods pods) {
        return new QdrantRecovery(
                pods,
                variable(workload, TICK)
                        .flatMap(text -> TimerText.read(text, Duration.ofMillis(1)))
                        .orElse(Duration.ofMillis(100)));
    }

    /** Whether a workload's pods are Qdrant's, and form a cluster. */
    static boolean isQdrant(PodController workload) {
        return variable(workload, CLUSTER).filter(Containers::isOn).isPresent();
    }

    private static Optional<String> variable(PodController workload, String name) {
        return workload.variable(name).flatMap(ContainerVariable::value).map(Yaml::text);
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
        return afterFollowerFailure(failureMode).beside(elected);
    }

    @Override
    public RecoveryTime afterFollowerFailure(FailureMode failureMode) {
        return pods.after(failureMode).beside(givenUp(failureMode));
    }

    /**
     * Writes wait for a silent replica until it is given up, whatever Kubernetes knows of it. Each shard does that separately, and a peer
     * works on only as many writes at a time as it has CPUs. At worst the shards, by default one for each peer, wait one after another.
     */
    private RecoveryTime givenUp(FailureMode failureMode) {
        var attempts = pods.replicas() <= 1
                ? Optional.<Duration>empty()
                : switch (failureMode) {
                    case DRAINED, ANNOUNCED, ABRUPT, RESTARTED -> Optional.<Duration>empty();
                    case SILENT -> Optional.of(ATTEMPTS_UNREACHABLE);
                    case FROZEN, HUNG, HUNG_INSIDE -> Optional.of(ATTEMPTS);
                };
        return attempts.map(least -> RecoveryTime.takes(
                        "unresponsive peer timeout",
                        least.plus(LEAST_PAUSES),
                        ATTEMPTS.plus(MOST_PAUSES).multipliedBy(pods.replicas()),
                        Stage.DETECT,
                        ""))
                .orElse(RecoveryTime.AT_ONCE);
    }
}
