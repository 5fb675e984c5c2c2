package aeterna.chaos.check;

import static aeterna.chaos.check.PromiseDescriptor.PromiseScope.EXPERIMENT;
import static aeterna.chaos.check.PromiseDescriptor.PromiseScope.IMPLICIT;
import static aeterna.chaos.check.PromiseDescriptor.PromiseScope.OPTIONAL;
import static aeterna.chaos.check.PromiseDescriptor.PromiseScope.REQUIRED;
import static aeterna.chaos.check.PromiseKeys.adding;
import static aeterna.chaos.check.PromiseKeys.forEachClient;
import static aeterna.chaos.extension.ValueType.duration;
import static aeterna.chaos.extension.ValueType.percentage;

import aeterna.chaos.check.PromiseDescriptor.PromiseScope;
import aeterna.chaos.extension.Descriptor;
import aeterna.chaos.extension.Registry;
import aeterna.chaos.extension.ValueType;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The built-in promises. The parser, {@code list}, {@code init}, the JSON Schema and the reference all derive from these entries. */
public final class PromiseCatalog {
    /** Those with a key in stack files, in the order in which they are reported. */
    public static final List<KeyedPromise<?>> WITH_KEY = List.of(
            new PromiseReference(
                            "recoveryTime",
                            "The longest acceptable outage (RTO). See [recovery time](judging.md#recovery-time).",
                            "The fault was removed before recovery was confirmed")
                    .key(REQUIRED, "30s", duration(), adding(Promises::servedAgainWithin)),
            new PromiseReference(
                            "recoveryAfterHealing",
                            "Replaces `recoveryTime` in an experiment with `duration`, and counts from the fault's removal.",
                            "The fault is never removed")
                    .key(EXPERIMENT, "30s", duration(), PromiseKeys::recoveryAfterHealing),
            new PromiseReference(
                            "redundancyTime",
                            "The time until all replicas are Ready again. It counts from the fault's end until the steady state lasts.",
                            "")
                    .key(REQUIRED, "3m", duration(), adding(Promises::redundantAgainWithin)),
            new PromiseReference(
                            "noDataLoss",
                            "Every acknowledged write must survive (RPO of zero). It must have its value, also on each Ready replica."
                                    + " Only listed clients are checked.",
                            "No write was acknowledged")
                    .clientKey(IMPLICIT, "[app]", PromiseKeys.CLIENTS, PromiseKeys::noDataLoss),
            new PromiseReference(
                            "lossWindow",
                            "Only in an experiment: the longest period whose acknowledged writes one failover may lose (RPO). Requires"
                                    + " `noDataLoss`.",
                            "A client's first write is lost. Make `observation.baseline` longer than the window")
                    .clientKey(EXPERIMENT, "{app: 1s}", PromiseKeys.LOSS_WINDOWS, PromiseKeys::lossWindow),
            new PromiseReference("totalDowntime", "The maximum sum of a client's outages.", "")
                    .key(OPTIONAL, "10s", duration(), adding(Promises::totalDowntimeAtMost)),
            new PromiseReference(
                            "errorRate",
                            "A client's share of failed or too slow requests in its worst period. That is the fault's duration plus 30"
                                    + " s, or longer if one failure would exceed the share.",
                            "")
                    .key(OPTIONAL, "1%", percentage(), adding(PromiseKeys::errorRate)),
            new PromiseReference(
                            "latency",
                            "Limits by percentile, including failed requests. Under `during` they apply before the final quiet period,"
                                    + " and under `after` within it.",
                            "The limit is not below the client's deadline")
                    .key(OPTIONAL, "{p99: 500ms}", PromiseKeys.PERCENTILES, PromiseKeys::latency),
            new PromiseReference(
                            "disconnects",
                            "How often a `websocket` or `sse` connection may end, or be silent for the client's deadline.",
                            "")
                    .clientKey(OPTIONAL, "{feed: 1}", PromiseKeys.COUNTS, PromiseKeys::disconnects),
            new PromiseReference(
                            "noDuplicateWrites", "Each write is stored at most once. `false` turns the check off.", "")
                    .clientKey(
                            IMPLICIT,
                            "true",
                            PromiseKeys.SWITCH,
                            PromiseKeys.aboutWrites(Promises.noDuplicateWrites())),
            new PromiseReference(
                            "noRefusedWriteStored",
                            "A refused write has no effect; one that timed out may be stored. `false` turns the check off.",
                            "")
                    .clientKey(
                            IMPLICIT,
                            "true",
                            PromiseKeys.SWITCH,
                            PromiseKeys.aboutWrites(Promises.noRefusedWriteStored())),
            new PromiseReference(
                            "noDuplicateMessages",
                            "A [queue](../guides/stores.md#queues) redelivers a message only with the redelivered flag, or from the same"
                                    + " offset.",
                            "The consumer stopped receiving")
                    .clientKey(
                            OPTIONAL,
                            "[jobs]",
                            PromiseKeys.CLIENTS,
                            forEachClient(PromiseContext::requireConsumer, Promises::noDuplicateMessages)),
            new PromiseReference(
                            "messageOrder",
                            "A queue's messages arrive in order within each partition.",
                            "The consumer stopped receiving, or sends are not confirmed")
                    .clientKey(
                            OPTIONAL,
                            "[jobs]",
                            PromiseKeys.CLIENTS,
                            forEachClient(PromiseContext::requireConsumer, Promises::messageOrder)),
            new PromiseReference(
                            "singleLeader",
                            "No two pods have the leader role for over 10 s, and no two Redis instances acknowledge writes in turns. A"
                                    + " pod that is hit counts only after the fault. `false` turns the check off.",
                            "")
                    .key(IMPLICIT, "true", PromiseKeys.SWITCH, PromiseKeys::singleLeader),
            new PromiseReference(
                            "staleReads",
                            "How long any instance may return an outdated value.",
                            "An instance returned no value written after the injection, or was stale only for keys younger than the"
                                    + " limit")
                    .clientKey(OPTIONAL, "{app: 2s}", PromiseKeys.STALENESS, PromiseKeys::staleReads),
            new PromiseReference(
                            "monotonicReads",
                            "No instance returns an older value than it returned before.",
                            "No key was read before and after the injection")
                    .clientKey(
                            OPTIONAL,
                            "[app]",
                            PromiseKeys.CLIENTS,
                            forEachClient(PromiseContext::readInstances, Promises::monotonicReads)),
            new PromiseReference(
                            "noSeenValueLost",
                            "Every value that any instance returned must survive.",
                            "No value was read before the fault")
                    .clientKey(
                            OPTIONAL,
                            "[app]",
                            PromiseKeys.CLIENTS,
                            forEachClient(PromiseContext::readInstances, Promises::noSeenValueLost)),
            new PromiseReference(
                            "noRevertedWrites",
                            "Acknowledged [overwrites and deletes](explore.md#overwrites-and-deletes) must survive.",
                            "No key ended with an acknowledged delete")
                    .clientKey(
                            OPTIONAL,
                            "[app]",
                            PromiseKeys.CLIENTS,
                            forEachClient(PromiseContext::overwriteKeys, Promises::noRevertedWrites)),
            new PromiseReference(
                            "linearizable",
                            "Concurrent reads, writes and compare-and-sets must be linearizable.",
                            "The search reached a limit")
                    .clientKey(
                            OPTIONAL,
                            "[app]",
                            PromiseKeys.CLIENTS,
                            forEachClient(PromiseContext::useRegister, Promises::linearizable)),
            new PromiseReference(
                            "isolation",
                            "Transactions keep this [isolation level](../guides/stores.md#transactions), and lose no committed append.",
                            "Too few committed, or the search reached a limit")
                    .clientKey(OPTIONAL, "{db: serializable}", TransactionKeys.ISOLATION, TransactionKeys::isolation),
            new PromiseReference(
                            "transfers",
                            "Transfers at this SQL isolation level keep the accounts' total.",
                            "Too few committed")
                    .clientKey(
                            OPTIONAL, "{db: repeatable-read}", TransactionKeys.TRANSFERS, TransactionKeys::transfers));

    /** Those that Java scenarios make, or that another key adds. */
    public static final List<PromiseReference> WITHOUT_KEY = List.of(
            new PromiseReference(
                    "noAckDuringFault",
                    "Only a promoted standby acknowledges writes during the fault.",
                    "No write was sent"),
            new PromiseReference(
                    "writesMeetFault", "The fault affects the writes. This is never BROKEN.", "No write failed"),
            new PromiseReference(
                    "exactRestore",
                    "A point-in-time restore has exactly the writes before its point.",
                    "One side of the point has no writes, or the restore timed out"),
            new PromiseReference(
                    "noUnwrittenValueRead", "Reads return only written values. The promises about reads add it.", ""),
            new PromiseReference(
                    "singlePrimary",
                    "No two PostgreSQL instances acknowledge writes in the same period. `noDataLoss` adds it.",
                    "No acknowledgement after the fault names its instance and timeline"),
            new PromiseReference("promotion", "A PostgreSQL standby takes over.", ""),
            new PromiseReference("maxPromotions", "A limit on the number of promotions.", ""),
            new PromiseReference("leaderElection", "The time from the injection to a new leader.", ""),
            new PromiseReference(
                    "newPodReady",
                    "The time until each hit pod has a Ready replacement that does not crash.",
                    "No pod was hit"),
            new PromiseReference("minReady", "A minimum number of Ready pods.", "There were fewer before the fault"),
            new PromiseReference(
                    "noCollateralRestarts",
                    "No other pod terminates or restarts. Jobs and scale-downs do not count.",
                    "The pod watch never resumed. A gap alone is tolerated"),
            new PromiseReference(
                    "rescheduled",
                    "The time until workloads regain their pods on other nodes. The id joins names with `+`.",
                    "No node was hit, the fault was too short, or a workload scaled in"),
            new PromiseReference(
                    "pendingPods",
                    "Only pods that are bound to the hit nodes stay Pending.",
                    "No node was hit, or the fault is never removed"),
            new PromiseReference("zoneSpread", "A workload ends with a zone skew of at most 1.", "It has no Ready pod"),
            new PromiseReference(
                    "scaleOut",
                    "The time from the start of the clients to an additional Ready replica.",
                    "No replica was Ready at the start, or a miss has no [proof of the load](judging.md#scale-outs)"),
            new PromiseReference(
                    "networkPolicy",
                    "A NetworkPolicy admits only the gateway. After the fault, an admission in a new or restarted pod's first 10 s"
                            + " of being Ready is only reported.",
                    "There was no attempt before, during or after the fault, or after such an admission"),
            new PromiseReference("alertFires", "The time from the injection until an alert fires.", ""),
            new PromiseReference("onlyExpectedAlerts", "Only the named alerts fire.", ""),
            new PromiseReference(
                    "alertsResolve", "The time from the fault's removal until all alerts resolve.", "No alert fired"),
            new PromiseReference(
                    "check",
                    "A [custom check](../guides/custom-clients.md) passes at the end or, with `every`, throughout.",
                    "It failed before the fault, or could not be evaluated"));

    private PromiseCatalog() {}

    /** The keys under {@code promises}, including those of the extensions on the class path. */
    public static Registry<PromiseDescriptor<?>> load() {
        var reserved = new HashSet<>(builtInIds().toList());
        WITH_KEY.forEach(promise -> reserved.remove(promise.name()));
        return Registry.load(PromiseDescriptor.class, WITH_KEY, reserved);
    }

    static Stream<String> builtInIds() {
        return Stream.concat(
                Stream.concat(WITH_KEY.stream(), WITHOUT_KEY.stream()).map(Descriptor::name),
                ImplicitChecks.IDS.stream());
    }

    /**
     * A promise's entry in the reference. Its name is its id without a variant.
     *
     * @param voidWhen when it is VOID, apart from the conditions that all promises share; may be empty
     */
    public record PromiseReference(String name, String description, String voidWhen) implements Descriptor {
        private <T> KeyedPromise<T> key(
                PromiseScope scope, String example, ValueType<T> type, BiConsumer<T, PromiseContext> declaration) {
            return new KeyedPromise<>(this, scope, false, example, type, declaration);
        }

        private <T> KeyedPromise<T> clientKey(
                PromiseScope scope, String example, ValueType<T> type, BiConsumer<T, PromiseContext> declaration) {
            return new KeyedPromise<>(this, scope, true, example, type, declaration);
        }
    }

    /** A built-in promise that has a key. */
    public record KeyedPromise<T>(
            PromiseReference reference,
            PromiseScope scope,
            boolean needsDeclaredClients,
            String example,
            ValueType<T> type,
            BiConsumer<T, PromiseContext> declaration)
            implements PromiseDescriptor<T> {
        @Override
        public String name() {
            return reference.name();
        }

        @Override
        public String description() {
            return reference.description();
        }

        @Override
        public void declare(T value, PromiseContext context) {
            declaration.accept(value, context);
        }
    }
}
