package aeterna.chaos.check;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.check.cluster.AlertFiresWithin;
import aeterna.chaos.check.cluster.AlertsResolveWithin;
import aeterna.chaos.check.cluster.EvenlySpread;
import aeterna.chaos.check.cluster.LeaderElectedWithin;
import aeterna.chaos.check.cluster.NeverFewerReady;
import aeterna.chaos.check.cluster.NeverTwoPrimaries;
import aeterna.chaos.check.cluster.NewPodReadyWithin;
import aeterna.chaos.check.cluster.NoCollateralRestarts;
import aeterna.chaos.check.cluster.OnlyTheseAlerts;
import aeterna.chaos.check.cluster.OnlyTheseStayPending;
import aeterna.chaos.check.cluster.PolicyEnforced;
import aeterna.chaos.check.cluster.PromotionsAtMost;
import aeterna.chaos.check.cluster.RescheduledWithin;
import aeterna.chaos.check.cluster.ScaledOutWithin;
import aeterna.chaos.check.cluster.SingleLeader;
import aeterna.chaos.check.cluster.StandbyPromoted;
import aeterna.chaos.check.data.IsolationKept;
import aeterna.chaos.check.data.LedgerPromise;
import aeterna.chaos.check.data.LinearizableRegister;
import aeterna.chaos.check.data.MessageOrder;
import aeterna.chaos.check.data.MonotonicReads;
import aeterna.chaos.check.data.NoAcknowledgedWriteLost;
import aeterna.chaos.check.data.NoDuplicateMessages;
import aeterna.chaos.check.data.NoRevertedWrites;
import aeterna.chaos.check.data.NoSeenValueLost;
import aeterna.chaos.check.data.NoUnwrittenValueRead;
import aeterna.chaos.check.data.NothingAcknowledgedDuringFault;
import aeterna.chaos.check.data.RestoredExactly;
import aeterna.chaos.check.data.StaleReadsAtMost;
import aeterna.chaos.check.data.TransfersKeepTotal;
import aeterna.chaos.check.data.WritesMeetFault;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apiguardian.api.API;

/** Creates the promises that an experiment can assert. {@code docs/reference/promises.md} says when each is BROKEN or VOID. */
@API(status = STABLE)
public final class Promises {
    private Promises() {}

    /**
     * Recovery time (RTO): from the first bad request until every client stays within its error budget. Removing the fault is a second
     * event with the same limit. An outage that lasts until the fault is removed is never HELD.
     */
    public static Promise servedAgainWithin(Duration limit) {
        return new ServedAgainWithin(limit);
    }

    /** The sum of each client's outages is within the limit. */
    public static Promise totalDowntimeAtMost(Duration limit) {
        return new TotalDowntimeAtMost(limit);
    }

    /** Each client's share of bad requests during the observation is within the limit: 0.01 means 1 %. */
    public static Promise errorRateAtMost(double share) {
        return new ErrorRateAtMost(share);
    }

    /** The consumer of a queue client gets a message again only as a flagged redelivery, or from the same offset. */
    public static Promise noDuplicateMessages(String client) {
        return new NoDuplicateMessages(client);
    }

    /** Within a partition of a queue client, a message that was acknowledged before another was sent is delivered first. */
    public static Promise messageOrder(String client) {
        return new MessageOrder(client);
    }

    /** A {@code websocket} or {@code sse} client of the stack file loses its held connection at most that often. */
    public static Promise disconnectsAtMost(String client, int max) {
        return new DisconnectsAtMost(client, max);
    }

    /** That percentile of every client's latency, such as 99, is within the limit from the fault to the end of the observation. */
    public static Promise latencyAtMost(double percentile, Duration limit) {
        return latencyAtMost(percentile, limit, LatencyPeriod.THROUGHOUT);
    }

    /** As {@link #latencyAtMost(double, Duration)}, for one period of the observation. */
    public static Promise latencyAtMost(double percentile, Duration limit, LatencyPeriod period) {
        return new LatencyAtMost(percentile, limit, period);
    }

    /** No write is stored more than once. Always checked; promising it also requires a successful read-back. */
    public static Promise noDuplicateWrites() {
        return LedgerPromise.NO_DUPLICATES;
    }

    /** No refused write is stored. Always checked; promising it also requires a successful read-back. */
    public static Promise noRefusedWriteStored() {
        return LedgerPromise.NO_REFUSED_STORED;
    }

    /** No component has two leaders at once. Always checked; promising it also requires a leader and a watch without gaps. */
    public static Promise atMostOneLeader() {
        return new SingleLeader("");
    }

    /** As {@link #atMostOneLeader()}, for one component and judged only by the roles of its pods. */
    public static Promise atMostOneLeader(String component) {
        return new SingleLeader(component);
    }

    /** A primary that the fault isolates from its replicas acknowledges no write while the fault is in place. */
    public static Promise nothingAcknowledgedDuringFault() {
        return new NothingAcknowledgedDuringFault();
    }

    /** At least one write fails while the fault is in place; otherwise the experiment is VOID. */
    public static Promise writesMeetTheFault() {
        return new WritesMeetFault();
    }

    /** A standby is promoted: responses after the fault come from a later PostgreSQL timeline. */
    public static Promise aStandbyIsPromoted() {
        return new StandbyPromoted();
    }

    /**
     * Time to full redundancy: every steady-state check passes again and keeps passing. Measured from the removal of the fault, or from
     * the end of a one-shot fault.
     */
    public static Promise redundantAgainWithin(Duration limit) {
        return new RedundantAgainWithin(limit);
    }

    /** Each pod that was hit is replaced or restarted, and Ready within the limit, measured from the injection. */
    public static Promise newPodReadyWithin(Duration limit) {
        return new NewPodReadyWithin(limit);
    }

    /** No data loss (an RPO of zero): every acknowledged write is found by the read-back at the end. */
    public static Promise noAcknowledgedWriteLost() {
        return new NoAcknowledgedWriteLost();
    }

    /**
     * Bounded data loss (RPO), for asynchronous replication: the writes that one failover loses lie within the window. It
     * covers all clients.
     */
    public static Promise lossWindowWithin(Duration window) {
        return new LossWindowWithin(window, "");
    }

    /** As {@link #lossWindowWithin(Duration)}, for the endpoint or client with that name. All others must still lose nothing. */
    public static Promise lossWindowWithin(Duration window, String endpoint) {
        return new LossWindowWithin(window, endpoint);
    }

    /** As {@link #noAcknowledgedWriteLost()}, without the endpoints or clients that have a loss window. */
    public static Promise noAcknowledgedWriteLostExcept(List<String> endpoints) {
        return new NoAcknowledgedWriteLost(Set.copyOf(endpoints));
    }

    /**
     * No read returns a value that was replaced more than the limit ago; zero allows no stale read. This and the next four promises
     * judge a client that checks reads or a register; see {@code docs/concepts/data-checks.md}. An empty name means every such client.
     */
    public static Promise staleReadsAtMost(String client, Duration limit) {
        return new StaleReadsAtMost(client, limit);
    }

    /** No reader gets an older value than it has read before. */
    public static Promise monotonicReads(String client) {
        return new MonotonicReads(client);
    }

    /** The final read of each key returns at least the highest value that any reader saw. */
    public static Promise noSeenValueLost(String client) {
        return new NoSeenValueLost(client);
    }

    /** No read returns a value that was never written, or whose write was refused. */
    public static Promise noUnwrittenValueRead(String client) {
        return new NoUnwrittenValueRead(client);
    }

    /** The reads, writes and compare-and-sets of each key are linearizable. VOID if the search reaches its step or memory limit. */
    public static Promise linearizable(String client) {
        return new LinearizableRegister(client);
    }

    /** The client's list-append transactions show no anomaly that the level forbids, and every committed append survives. */
    public static Promise isolation(String client, IsolationLevel level) {
        return new IsolationKept(client, level);
    }

    /** Every read of all accounts returns the same total while the client runs transfers. */
    public static Promise transfersKeepTotal(String client) {
        return new TransfersKeepTotal(client);
    }

    /** In the end, no key has a value that an acknowledged write or delete replaced. */
    @API(status = API.Status.INTERNAL)
    public static Promise noRevertedWrites(String client) {
        return new NoRevertedWrites(client);
    }

    /** No split brain: two PostgreSQL instances never acknowledge writes during the same period. */
    public static Promise neverTwoPrimaries() {
        return new NeverTwoPrimaries("");
    }

    /** As {@link #neverTwoPrimaries()}, for the database behind one endpoint. Use it if the stack has several databases. */
    public static Promise neverTwoPrimariesBehind(String endpoint) {
        return new NeverTwoPrimaries(endpoint);
    }

    /** As {@link #servedAgainWithin}, for writing clients only. */
    public static Promise writesServedAgainWithin(Duration limit) {
        return new ServedAgainWithin(limit, Optional.of(Op.Kind.WRITE));
    }

    /** As {@link #servedAgainWithin}, for reading clients only. */
    public static Promise readsServedAgainWithin(Duration limit) {
        return new ServedAgainWithin(limit, Optional.of(Op.Kind.READ));
    }

    /** Recovery time measured from the removal of the fault. Use it if the stack cannot serve during the fault. */
    public static Promise servedAfterHealingWithin(Duration limit) {
        return new ServedAfterHealingWithin(limit);
    }

    /** At most that many standbys are promoted, counted by the PostgreSQL timelines in the responses. */
    public static Promise promotionsAtMost(int max) {
        return new PromotionsAtMost(max);
    }

    /** The component elects a new leader within the limit, measured from the injection. */
    public static Promise leaderElectedWithin(String component, Duration limit) {
        return new LeaderElectedWithin(component, limit);
    }

    /** No pod terminates or restarts, except the pods that were hit. */
    public static Promise noCollateralRestarts() {
        return new NoCollateralRestarts(List.of());
    }

    /** As {@link #noCollateralRestarts()}, but these workloads may restart, such as controllers that exit on losing their Lease. */
    public static Promise noCollateralRestartsExcept(String... workloads) {
        return new NoCollateralRestarts(List.of(workloads));
    }

    /** A Deployment or StatefulSet always has at least that many Ready pods. */
    public static Promise neverFewerReady(String workload, int min) {
        return new NeverFewerReady(workload, min);
    }

    /** Each workload regains its number of Ready pods on unaffected nodes within the limit, while the fault is still in place. */
    public static Promise rescheduledWithin(Duration limit, List<String> workloads) {
        return new RescheduledWithin(limit, workloads);
    }

    /**
     * When the fault is removed, the pods of {@code bound} that ran on the affected nodes are not Ready. All other pods of {@code bound}
     * and {@code free} are Ready.
     */
    public static Promise onlyTheseStayPending(List<String> bound, List<String> free) {
        return new OnlyTheseStayPending(bound, free);
    }

    /** At the end, the workload's numbers of Ready pods in any two zones differ by at most one. */
    public static Promise evenlySpread(Topology topology, String workload) {
        return new EvenlySpread(topology, workload);
    }

    /**
     * The workload gains a Ready replica within the limit, measured from the start of the clients. A miss is VOID unless the load was above
     * the threshold of the workload's HorizontalPodAutoscaler.
     */
    public static Promise scaledOutWithin(String workload, Duration limit) {
        return new ScaledOutWithin(workload, limit);
    }

    /** The NetworkPolicy refuses every pod except the gateway: before, during and after the fault. */
    public static Promise policyEnforced() {
        return new PolicyEnforced();
    }

    /** The named alert fires within the limit, measured from the injection. */
    public static Promise alertFiresWithin(String name, Duration limit) {
        return new AlertFiresWithin(name, limit);
    }

    /** Only the named alerts fire. Without names, no alert may fire. */
    public static Promise onlyTheseAlerts(String... names) {
        return new OnlyTheseAlerts(List.of(names));
    }

    /** Every alert resolves within the limit, measured from the removal of the fault. */
    public static Promise alertsResolveWithin(Duration limit) {
        return new AlertsResolveWithin(limit);
    }

    /** A point-in-time restore has every write that was acknowledged before the restore point, and none that was sent after it. */
    public static Promise restoredExactly() {
        return new RestoredExactly();
    }

    /** The check with that name in the stack file passes after the observation. The stack's clients evaluate it. */
    public static Promise checkPassesAtEnd(String check) {
        return new CheckPasses(check, Optional.empty());
    }

    /** As {@link #checkPassesAtEnd}, and also at every evaluation after the fault. {@code every} is the check's interval. */
    public static Promise checkPassesThroughout(String check, Duration every) {
        return new CheckPasses(check, Optional.of(every));
    }

    /**
     * A promise that your function judges from the history alone. It is VOID if the function throws, reads no evidence, or reads
     * incomplete evidence.
     *
     * @param id its name in expectations and baselines, such as {@code retries} or {@code retries.web}; not a built-in id
     * @param text the promise in words, with its limit
     */
    public static Promise custom(String id, String text, Function<HistoryView, Assessment> checker) {
        return new CustomPromise(id, text, false, checker);
    }

    /** As {@link #custom}, for a {@linkplain Promise#safety() safety} promise: a violation stands even if the experiment is VOID. */
    public static Promise customInvariant(String id, String text, Function<HistoryView, Assessment> checker) {
        return new CustomPromise(id, text, true, checker);
    }
}
