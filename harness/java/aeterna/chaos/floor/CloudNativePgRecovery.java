package aeterna.chaos.floor;

import static aeterna.chaos.floor.RecoveryTime.takes;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;

/**
 * How a Cluster of CloudNativePG 1.30 comes by another primary: the operator notices that the old one is gone, waits until no standby
 * receives from it any more, and names a successor; that one waits for the old one's lease and promotes itself; the operator sends
 * clients there.
 *
 * @param reconnect how long the poolers before it may keep clients waiting after that
 * @param question how long the archive takes to answer, by a program of Barman's that starts each time
 */
record CloudNativePgRecovery(ClusterTimers timers, NodeSilence node, RecoveryTime reconnect, Duration question)
        implements Formula {
    /** The operator's own, for a pod that does not answer a new connection, and for one whose connection it had kept. */
    private static final Duration NO_CONNECTION = ofSeconds(2);

    private static final Duration NO_ANSWER = ofSeconds(30);

    /** The operator's own {@code STANDBY_TCP_USER_TIMEOUT}. */
    private static final Duration UNCONFIRMED = ofSeconds(5);

    /** How long the old primary's address may go on working after it was declared gone: a standby that reconnects then hangs with it. */
    private static final Duration STILL_ROUTED = ofMillis(3500);

    /** In the midst of a failover, everything else starts as well. */
    private static final int SLOWER = 3;

    /** By then every promotion is over. */
    private static final Duration LATER = Duration.ofMinutes(1);

    /** The Cluster's, with the poolers that are configured beside it. */
    static CloudNativePgRecovery of(Yaml cluster, Configuration configuration) {
        return new CloudNativePgRecovery(
                ClusterTimers.of(cluster),
                NodeSilence.of(configuration.nodeTimers()),
                configuration.related().poolersReconnected(cluster),
                configuration.archiveQuestion());
    }

    /** PgBouncer pauses after a login that failed, and one that is under way goes to the old primary. */
    static RecoveryTime reconnected(Yaml pooler) {
        var most = seconds(pooler, "server_login_retry").plus(seconds(pooler, "server_connect_timeout"));
        return takes("poolers reconnect", ZERO, most, Stage.RECONNECT, "server_login_retry, server_connect_timeout");
    }

    /** Both have 15 s by themselves. */
    private static Duration seconds(Yaml pooler, String parameter) {
        return pooler.textAt("spec", "pgbouncer", "parameters", parameter)
                .flatMap(text -> TimerText.read(text, ofSeconds(1)))
                .orElse(ofSeconds(15));
    }

    @Override
    public String object() {
        return timers.object();
    }

    /** Commits may need the very instance that was lost, whoever leads. */
    @Override
    public RecoveryTime after(FailureMode failureMode) {
        return timers.instances() < 2
                ? alone(failureMode, "instances: 1")
                : succeeded(failureMode).beside(afterAnother(failureMode));
    }

    @Override
    public RecoveryTime afterAnother(FailureMode failureMode) {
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
                asked(timers.readiness().failed(), true)
                        .beside(heldOn(timers.readiness().failed()))
                        .then(failedOver(true))
                        .or(killed());
            case HUNG_INSIDE ->
                timers.livenessSeesPostgres()
                        ? killed()
                        : RecoveryTime.never(
                                "primary lease", "the old primary's instance manager keeps renewing the lease");
        };
    }

    /** Where no other will do, the lost instance has to come back by itself. */
    private RecoveryTime alone(FailureMode failureMode, String setting) {
        var never = RecoveryTime.never("failed instance returns", setting);
        return switch (failureMode) {
            case DRAINED, SILENT, FROZEN -> never;
            case ANNOUNCED, ABRUPT, RESTARTED -> restarted();
            case HUNG -> killed();
            case HUNG_INSIDE -> timers.livenessSeesPostgres() ? killed() : never;
        };
    }

    /** A primary that is told to stop waits for its clients first, and poolers never leave. */
    private RecoveryTime stopped() {
        var smart = timers.smartShutdown();
        return takes("clients disconnect", smart, smart, Stage.DETECT, "smartShutdownTimeout: " + smart.toSeconds())
                .then(takes("primary stops", ZERO, ofSeconds(3), Stage.DETECT, ""));
    }

    /** It runs from when the operator first misses the primary, while the standbys may still hold on to that. */
    private RecoveryTime delayed() {
        var delay = timers.failoverDelay();
        return takes("failoverDelay", delay, delay, Stage.DECIDE, "failoverDelay: " + delay.toSeconds());
    }

    /** The old primary gives its lease up. */
    private RecoveryTime handedOver() {
        return takes(
                        "lease handover",
                        ZERO,
                        timers.retry(),
                        Stage.DECIDE,
                        "retryPeriodSeconds: " + timers.retry().toSeconds())
                .then(promoted(false));
    }

    /**
     * The old primary's lease runs out: its successor has to see it unchanged for the whole of it.
     *
     * @param listed whether the operator still asks the old primary after that
     */
    private RecoveryTime failedOver(boolean listed) {
        var lease = timers.lease();
        return takes(
                        "primary lease",
                        lease,
                        lease.plus(timers.retry()),
                        Stage.DECIDE,
                        "leaseDurationSeconds: " + timers.lease().toSeconds())
                .then(promoted(listed));
    }

    /** A promotion with its checkpoint, one more round of the operator, and a standby that confirms the first commit. */
    private RecoveryTime promoted(boolean listed) {
        var silent = listed ? NO_CONNECTION : ZERO;
        var interval = timers.retrieve();
        return takes("promotion", ofSeconds(1), ofSeconds(3), Stage.PROMOTE, "")
                .then(archiveAsked(2, 4, Stage.PROMOTE))
                .then(takes(
                        "new primary published", silent.plusMillis(600), silent.plusMillis(1600), Stage.PUBLISH, ""))
                .then(takes(
                                "standby connects",
                                ZERO,
                                interval.plusSeconds(1),
                                Stage.RECONNECT,
                                "wal_retrieve_retry_interval: " + Words.of(interval))
                        .then(timers.confirming() > 0 ? archiveAsked(4, 6, Stage.RECONNECT) : RecoveryTime.AT_ONCE)
                        .beside(reconnect));
    }

    /** For the history of timelines and for the segment at which they part, one question after the other. */
    private RecoveryTime archiveAsked(int least, int most, Stage stage) {
        return timers.archives()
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

    /** Whether the pod of a silent node is on the operator's list so long after that was declared gone: one that is deleted is not. */
    private boolean listed(Duration later) {
        return node.deleted(timers.tolerations()).least().total().compareTo(later) > 0;
    }

    /** Until no standby receives from a machine that confirms nothing. */
    private RecoveryTime cutOff() {
        var receiver = timers.receiver();
        return receiversGone(
                shorter(receiver, UNCONFIRMED),
                shorter(receiver, receiver.dividedBy(2).plus(UNCONFIRMED)));
    }

    /** Until no standby receives from a process that hangs above a living kernel; one that asks for it too soon hangs as well. */
    private RecoveryTime heldOn(RecoveryTime unready) {
        var receiver = timers.receiver();
        var spoken = timers.sender().dividedBy(2);
        var hangs = unready.most().total().plus(STILL_ROUTED).compareTo(receiver) > 0;
        return receiversGone(
                receiver.compareTo(spoken) > 0 ? receiver.minus(spoken) : ZERO, hangs ? Floor.NEVER : receiver);
    }

    /** It begins with the fault, and so in the first stage, though it is the decision that waits for its end. */
    private RecoveryTime receiversGone(Duration least, Duration most) {
        return takes(
                "standbys disconnect",
                least,
                most.plusSeconds(1),
                Stage.DETECT,
                "wal_receiver_timeout: " + Words.of(timers.receiver()));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** The kubelet ends an instance that hangs, and starts it again. */
    private RecoveryTime killed() {
        return timers.liveness()
                .failed()
                .then(takes(
                        "instance killed",
                        timers.stop(),
                        timers.stop(),
                        Stage.DETECT,
                        "liveness terminationGracePeriodSeconds: "
                                + timers.stop().toSeconds()))
                .then(succeeded(FailureMode.RESTARTED));
    }

    /** The same instance restarts and recovers from its own log. */
    private static RecoveryTime restarted() {
        return takes("instance restarts", ofSeconds(2), ofSeconds(20), Stage.PROMOTE, "");
    }
}
