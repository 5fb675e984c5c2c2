package aeterna.chaos.floor;

import static aeterna.chaos.floor.RecoveryTime.takes;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PostgresSettings;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;

/**
 * The failover of a CloudNativePG 1.30 Cluster. The operator detects the failure, waits for the standbys to stop streaming, and picks a
 * successor. The successor waits for the old lease and promotes itself, and the operator reroutes the clients.
 *
 * @param reconnect the additional delay that poolers can cause
 * @param question the duration of one WAL archive query, including the startup of Barman's program
 */
record CloudNativePgRecovery(
        String object, PostgresSettings timers, NodeFailureTimers node, RecoveryTime reconnect, Duration question)
        implements Formula {
    /** The operator's timeouts on a new connection and, below, on an established one. */
    private static final Duration NO_CONNECTION = ofSeconds(2);

    private static final Duration NO_ANSWER = ofSeconds(30);

    /** The operator's own {@code STANDBY_TCP_USER_TIMEOUT}. */
    private static final Duration UNCONFIRMED = ofSeconds(5);

    /** How long traffic may still be routed to the failed primary. A standby that reconnects during this time hangs. */
    private static final Duration STILL_ROUTED = ofMillis(3500);

    /** The worst-case slowdown of archive queries under the load of a failover. */
    private static final int SLOWER = 3;

    /** An upper bound on the time until a promotion completes. */
    private static final Duration LATER = Duration.ofMinutes(1);

    /** Includes the Cluster's poolers. */
    static CloudNativePgRecovery of(Yaml cluster, Configuration configuration) {
        return new CloudNativePgRecovery(
                KubeObjects.id(cluster),
                new PostgresSettings(cluster),
                NodeFailureTimers.of(configuration.nodeTimers()),
                configuration
                        .manifests()
                        .usersOf(cluster, OperatorKind.CNPG_POOLER)
                        .map(CloudNativePgRecovery::reconnected)
                        .reduce(RecoveryTime.AT_ONCE, RecoveryTime::beside),
                configuration.archiveQueryTime());
    }

    /** PgBouncer backs off after a failed login, and a login in progress still goes to the old primary. */
    static RecoveryTime reconnected(Yaml pooler) {
        var most = PostgresSettings.poolerTimer(pooler, "server_login_retry")
                .plus(PostgresSettings.poolerTimer(pooler, "server_connect_timeout"));
        return takes("poolers reconnect", ZERO, most, Stage.RECONNECT, "server_login_retry, server_connect_timeout");
    }

    /** Synchronous commits may need the failed instance even after a failover. */
    @Override
    public RecoveryTime after(FailureMode failureMode) {
        return timers.instances() < 2
                ? alone(failureMode, "instances: 1")
                : succeeded(failureMode).beside(afterFollowerFailure(failureMode));
    }

    @Override
    public RecoveryTime afterFollowerFailure(FailureMode failureMode) {
        return timers.needsEveryStandby()
                ? alone(failureMode, "synchronous number: " + timers.confirming())
                : RecoveryTime.AT_ONCE;
    }

    private RecoveryTime succeeded(FailureMode failureMode) {
        return switch (failureMode) {
            case DRAINED -> handedOver();
            case ANNOUNCED -> stopped().beside(delayed()).then(handedOver());
            case ABRUPT -> delayed().then(failedOver(false));
            case RESTARTED -> restarted().or(succeeded(FailureMode.ABRUPT));
            case SILENT -> asked(node.declared(), listed(ZERO)).beside(cutOff()).then(failedOver(listed(LATER)));
            case FROZEN ->
                asked(node.declared(), listed(ZERO))
                        .beside(heldOn(node.declared()))
                        .then(failedOver(listed(LATER)));
            case HUNG ->
                asked(probeFailed("readiness"), true)
                        .beside(heldOn(probeFailed("readiness")))
                        .then(failedOver(true))
                        .or(killed());
            case HUNG_INSIDE ->
                timers.livenessSeesPostgres()
                        ? killed()
                        : RecoveryTime.never(
                                "primary lease", "the old primary's instance manager keeps renewing the lease");
        };
    }

    /** The recovery if no other instance can replace the failed one. */
    private RecoveryTime alone(FailureMode failureMode, String setting) {
        var never = RecoveryTime.never("failed instance returns", setting);
        return switch (failureMode) {
            case DRAINED, SILENT, FROZEN -> never;
            case ANNOUNCED, ABRUPT, RESTARTED -> restarted();
            case HUNG -> killed();
            case HUNG_INSIDE -> timers.livenessSeesPostgres() ? killed() : never;
        };
    }

    /** A smart shutdown waits for clients to disconnect, which poolers never do. */
    private RecoveryTime stopped() {
        var smart = timers.smartShutdown();
        return takes("clients disconnect", smart, smart, Stage.DETECT, "smartShutdownTimeout: " + smart.toSeconds())
                .then(takes("primary stops", ZERO, ofSeconds(3), Stage.DETECT, ""));
    }

    /** The delay starts when the operator detects the failure, and overlaps with the standbys' disconnection. */
    private RecoveryTime delayed() {
        var delay = timers.failoverDelay();
        return takes("failoverDelay", delay, delay, Stage.DECIDE, "failoverDelay: " + delay.toSeconds());
    }

    /** The old primary gives its lease up. */
    private RecoveryTime handedOver() {
        return takes(
                        "lease handover",
                        ZERO,
                        timers.leaseRetry(),
                        Stage.DECIDE,
                        "retryPeriodSeconds: " + timers.leaseRetry().toSeconds())
                .then(promoted(false));
    }

    /**
     * The lease expires: the successor must see it unchanged for its full duration.
     *
     * @param listed whether the operator still polls the old primary afterwards
     */
    private RecoveryTime failedOver(boolean listed) {
        var lease = timers.lease();
        return takes(
                        "primary lease",
                        lease,
                        lease.plus(timers.leaseRetry()),
                        Stage.DECIDE,
                        "leaseDurationSeconds: " + timers.lease().toSeconds())
                .then(promoted(listed));
    }

    /** A promotion with its checkpoint, one more round of the operator, and a standby that confirms the first commit. */
    private RecoveryTime promoted(boolean listed) {
        var silent = listed ? NO_CONNECTION : ZERO;
        var interval = timers.walTimer("wal_retrieve_retry_interval");
        return takes("promotion", ofSeconds(1), ofSeconds(3), Stage.PROMOTE, "")
                .then(archiveQueries(2, 4, Stage.PROMOTE))
                .then(takes(
                        "new primary published", silent.plusMillis(600), silent.plusMillis(1600), Stage.PUBLISH, ""))
                .then(takes(
                                "standby connects",
                                ZERO,
                                interval.plusSeconds(1),
                                Stage.RECONNECT,
                                "wal_retrieve_retry_interval: " + Words.of(interval))
                        .then(timers.waitsForStandbys() ? archiveQueries(4, 6, Stage.RECONNECT) : RecoveryTime.AT_ONCE)
                        .beside(reconnect));
    }

    /** Sequential archive queries for the timeline history and for the segment in which the timelines fork. */
    private RecoveryTime archiveQueries(int least, int most, Stage stage) {
        return timers.archive().isPresent()
                ? takes(
                        "WAL archive queries",
                        question.multipliedBy(least),
                        question.multipliedBy(most).multipliedBy(SLOWER),
                        stage,
                        "isWALArchiver: true")
                : RecoveryTime.AT_ONCE;
    }

    /** Once the pod is not Ready, the operator asks every instance on its list, and then begins the failover. */
    private RecoveryTime asked(RecoveryTime unready, boolean listed) {
        return unready.then(takes("operator status check", listed ? NO_CONNECTION : ZERO, NO_ANSWER, Stage.DETECT, ""))
                .then(delayed());
    }

    /** Whether the operator still polls a pod that long after its node became NotReady. It skips deleted pods. */
    private boolean listed(Duration later) {
        return node.deleted(timers.cluster().listAt("spec", "affinity", "tolerations"))
                        .least()
                        .total()
                        .compareTo(later)
                > 0;
    }

    /** Until the standbys disconnect from a node that sends no TCP acknowledgements. */
    private RecoveryTime cutOff() {
        var receiver = timers.walTimer("wal_receiver_timeout");
        return receiversGone(
                shorter(receiver, UNCONFIRMED),
                shorter(receiver, receiver.dividedBy(2).plus(UNCONFIRMED)));
    }

    /** Until the standbys disconnect from a hung process whose kernel still responds. One that reconnects too early hangs too. */
    private RecoveryTime heldOn(RecoveryTime unready) {
        var receiver = timers.walTimer("wal_receiver_timeout");
        // An idle primary sends a keepalive at half of its timeout.
        var spoken = timers.walTimer("wal_sender_timeout").dividedBy(2);
        var hangs = unready.most().total().plus(STILL_ROUTED).compareTo(receiver) > 0;
        return receiversGone(
                receiver.compareTo(spoken) > 0 ? receiver.minus(spoken) : ZERO, hangs ? Floor.NEVER : receiver);
    }

    /** Assigned to the first stage because it starts with the fault, although the decision is what waits for it. */
    private RecoveryTime receiversGone(Duration least, Duration most) {
        return takes(
                "standbys disconnect",
                least,
                most.plusSeconds(1),
                Stage.DETECT,
                "wal_receiver_timeout: " + Words.of(timers.walTimer("wal_receiver_timeout")));
    }

    private RecoveryTime probeFailed(String name) {
        return new Probe(name, timers.probe(name)).failed();
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** The kubelet ends an instance that hangs, and starts it again. */
    private RecoveryTime killed() {
        return probeFailed("liveness")
                .then(takes(
                        "instance killed",
                        timers.hungStop(),
                        timers.hungStop(),
                        Stage.DETECT,
                        "liveness terminationGracePeriodSeconds: "
                                + timers.hungStop().toSeconds()))
                .then(succeeded(FailureMode.RESTARTED));
    }

    /** The same instance restarts and recovers from its own log. */
    private static RecoveryTime restarted() {
        return takes("instance restarts", ofSeconds(2), ofSeconds(20), Stage.PROMOTE, "");
    }
}
