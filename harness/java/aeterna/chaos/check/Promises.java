package aeterna.chaos.check;

import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Everything that can be promised. */
public final class Promises {
    private Promises() {}

    /**
     * From the first bad request, every client is within its error budget for good after that long. The removal of the fault is a
     * second event with the same limit. An outage that lasts until the fault is removed is never HELD.
     */
    public static Promise servedAgainWithin(Duration limit) {
        return new ServedAgainWithin(limit);
    }

    /** No client's outages add up to more. */
    public static Promise totalDowntimeAtMost(Duration limit) {
        return new TotalDowntimeAtMost(limit);
    }

    /** No client has a larger share of bad requests during the observation: 0.01 is 1 %. */
    public static Promise errorRateAtMost(double share) {
        return new ErrorRateAtMost(share);
    }

    /** That percentile of every client's latency, such as 99, is within the limit from the fault to the end of the observation. */
    public static Promise latencyAtMost(double percentile, Duration limit) {
        return latencyAtMost(percentile, limit, LatencyPeriod.THROUGHOUT);
    }

    /** The same for a part of the observation. */
    public static Promise latencyAtMost(double percentile, Duration limit, LatencyPeriod period) {
        return new LatencyAtMost(percentile, limit, period);
    }

    /** No write is stored more than once. Always checked; promising it also demands that writes were read back. */
    public static Promise noDuplicateWrites() {
        return LedgerPromise.NO_DUPLICATES;
    }

    /** No write that was refused is stored. Always checked; promising it also demands that writes were read back. */
    public static Promise noRefusedWriteStored() {
        return LedgerPromise.NO_REFUSED_STORED;
    }

    /** No component has two leaders at once. Always checked; promising it also demands a leader and a watch without gaps. */
    public static Promise atMostOneLeader() {
        return new SingleLeader("");
    }

    /** The same for one component, by its roles alone. */
    public static Promise atMostOneLeader(String component) {
        return new SingleLeader(component);
    }

    /** What the fault cuts off from its replicas acknowledges no write while the fault is in place. */
    public static Promise nothingAcknowledgedDuringFault() {
        return new NothingAcknowledgedDuringFault();
    }

    /** At least one write fails while the fault is in place; otherwise the experiment is VOID. */
    public static Promise writesMeetTheFault() {
        return new WritesMeetFault();
    }

    /** Acknowledgements after the fault come from a later timeline. */
    public static Promise aStandbyIsPromoted() {
        return new StandbyPromoted();
    }

    /** The stack is whole again, for good, that long after healing; after the act, when there was nothing to heal. */
    public static Promise redundantAgainWithin(Duration limit) {
        return new RedundantAgainWithin(limit);
    }

    /** For every pod that was hit another one, or its restarted self, is Ready that long after the act began. */
    public static Promise newPodReadyWithin(Duration limit) {
        return new NewPodReadyWithin(limit);
    }

    /** Every write that was acknowledged is there when it is read back after healing. */
    public static Promise noAcknowledgedWriteLost() {
        return new NoAcknowledgedWriteLost();
    }

    /** All acknowledged writes that are lost were acknowledged within that time: for stores that replicate asynchronously. */
    public static Promise lossWindowWithin(Duration window) {
        return new LossWindowWithin(window);
    }

    /** No two instances acknowledge writes on different timelines in the same time. */
    public static Promise neverTwoPrimaries() {
        return new NeverTwoPrimaries("");
    }

    /** The same of the database behind one way in, where there are several: each has a primary of its own. */
    public static Promise neverTwoPrimariesBehind(String endpoint) {
        return new NeverTwoPrimaries(endpoint);
    }

    /** As {@link #servedAgainWithin}, for the clients that write alone. */
    public static Promise writesServedAgainWithin(Duration limit) {
        return new ServedAgainWithin(limit, Optional.of(Op.Kind.WRITE));
    }

    /** As {@link #servedAgainWithin}, for the clients that read alone. */
    public static Promise readsServedAgainWithin(Duration limit) {
        return new ServedAgainWithin(limit, Optional.of(Op.Kind.READ));
    }

    /** Clients that were not served while a fault was in place are served again that long after it was healed. */
    public static Promise servedAfterHealingWithin(Duration limit) {
        return new ServedAfterHealingWithin(limit);
    }

    /** No more promotions than that, by the timelines that acknowledgements tell of. */
    public static Promise promotionsAtMost(int most) {
        return new PromotionsAtMost(most);
    }

    /** The component has a leader again that long after the act. */
    public static Promise leaderElectedWithin(String component, Duration limit) {
        return new LeaderElectedWithin(component, limit);
    }

    /** Only the pods that were hit go or restart. */
    public static Promise noCollateralRestarts() {
        return new NoCollateralRestarts(List.of());
    }

    /** The same, and pods of those workloads may: controllers end when they lose their lease, and begin anew. */
    public static Promise noCollateralRestartsExcept(String... workloads) {
        return new NoCollateralRestarts(List.of(workloads));
    }

    /** That many pods of a Deployment or StatefulSet are Ready all the time. */
    public static Promise neverFewerReady(String workload, int least) {
        return new NeverFewerReady(workload, least);
    }

    /** As many pods as before are Ready on nodes that were not hit, that long after the act and with the fault still in place. */
    public static Promise rescheduledWithin(Duration limit, List<String> workloads) {
        return new RescheduledWithin(limit, workloads);
    }

    /** When the fault ends, the bound workloads' pods that were on the nodes that were hit have no place, and all others have one. */
    public static Promise onlyTheseStayPending(List<String> bound, List<String> free) {
        return new OnlyTheseStayPending(bound, free);
    }

    /** At the end, no zone has more than one Ready pod of it more than another one. */
    public static Promise evenlySpread(Topology topology, String workload) {
        return new EvenlySpread(topology, workload);
    }

    /** There are more Ready replicas than at first, that long after the clients began. */
    public static Promise scaledOutWithin(String workload, Duration limit) {
        return new ScaledOutWithin(workload, limit);
    }

    /** The network policy lets in the gateway alone: before the act, while the fault lasts, and after. */
    public static Promise policyEnforced() {
        return new PolicyEnforced();
    }

    /** An alert of that name fires that long after the act. */
    public static Promise alertFiresWithin(String name, Duration limit) {
        return new AlertFiresWithin(name, limit);
    }

    /** Only alerts of these names fire; without names, no alert fires. */
    public static Promise onlyTheseAlerts(String... names) {
        return new OnlyTheseAlerts(List.of(names));
    }

    /** The last alert is over that long after healing. */
    public static Promise alertsResolveWithin(Duration limit) {
        return new AlertsResolveWithin(limit);
    }

    /** What was restored to a point in time holds every write that was acknowledged before it, and none that was sent after it. */
    public static Promise restoredExactly() {
        return new RestoredExactly();
    }

    /** @deprecated is called {@link #rescheduledWithin} */
    @Deprecated
    public static Promise wholeElsewhereWithin(Duration limit, List<String> workloads) {
        return rescheduledWithin(limit, workloads);
    }

    /** @deprecated is called {@link #onlyTheseStayPending} */
    @Deprecated
    public static Promise exactlyTheseWait(List<String> bound, List<String> free) {
        return onlyTheseStayPending(bound, free);
    }

    /** @deprecated is called {@link #noCollateralRestarts} */
    @Deprecated
    public static Promise nobodyElseRestarts() {
        return noCollateralRestarts();
    }

    /** @deprecated is called {@link #noCollateralRestartsExcept} */
    @Deprecated
    public static Promise nobodyElseRestartsBut(String... workloads) {
        return noCollateralRestartsExcept(workloads);
    }

    /** @deprecated is called {@link #policyEnforced} */
    @Deprecated
    public static Promise neverLetIn() {
        return policyEnforced();
    }

    /** @deprecated is called {@link #onlyTheseAlerts} */
    @Deprecated
    public static Promise noAlertBut(String... names) {
        return onlyTheseAlerts(names);
    }
}
