package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Every acknowledged write is in the store, and on each of its Ready replicas.
 *
 * @param except the endpoints that have a loss window instead
 */
public record NoAcknowledgedWriteLost(Set<String> except) implements SafetyPromise {
    private static final int LISTED = 10;

    public NoAcknowledgedWriteLost() {
        this(Set.of());
    }

    @Override
    public String id() {
        return "noDataLoss";
    }

    @Override
    public Finding judge(History history) {
        var endpoints = history.endpoints();
        Predicate<String> clients = client -> !except.contains(endpoints.apply(client));
        return OldWrites.of(history, false, clients).addedTo(this, ownWrites(history, clients));
    }

    private Finding ownWrites(History history, Predicate<String> clients) {
        var damage = DamagedRecords.of(this, history, clients);
        if (damage.isPresent()) {
            return damage.get();
        }
        var ledger = Ledger.of(history, clients);
        var acknowledged = ledger.acknowledged().size();
        if (!ledger.lost().isEmpty()) {
            return Finding.of(
                            this,
                            Verdict.BROKEN,
                            ledger.lost().size() + " of " + acknowledged + " acknowledged writes are lost")
                    .asStandalone()
                    .with(keys(ledger.lost(), history))
                    .with(Expiry.hint(ledger.lost(), history))
                    .withReason(Reason.DATA_LOST);
        }
        return ReplicaGap.worst(ReplicaGap.of(history, clients), this, history)
                .or(() -> lossUntested(this, ledger, history, clients))
                .orElseGet(() -> Finding.of(this, Verdict.HELD, Expiry.readBack(acknowledged, history, clients)));
    }

    /** A VOID finding if the ledger cannot show that a promise about writes was kept. */
    public static Optional<Finding> unproven(Promise promise, Ledger ledger, History history) {
        if (!ledger.complete()) {
            var clients =
                    ledger.unread().stream().map(history.endpoints()).distinct().toList();
            return Optional.of(Finding.of(
                            promise, Verdict.VOID, "the writes of client " + list(clients) + " could not be read back")
                    .withReason(Reason.UNREADABLE));
        }
        return ledger.acknowledged().isEmpty()
                ? Optional.of(
                        Finding.of(promise, Verdict.VOID, "no write was acknowledged, so data loss was not tested"))
                : Optional.empty();
    }

    /** A VOID finding if a loss would not show: in the ledger, at a queue's consumer, after expiry, on a replica, or on spared storage. */
    public static Optional<Finding> lossUntested(
            Promise promise, Ledger ledger, History history, Predicate<String> clients) {
        return unproven(promise, ledger, history)
                .or(() -> ConsumerHistory.of(history, clients).stream()
                        .flatMap(consumer -> consumer.unproven(promise).stream())
                        .findFirst())
                .or(() -> Expiry.unproven(promise, history, clients))
                .or(() -> ReplicaGap.unread(promise, history, clients))
                .or(() -> SparedStorage.unproven(promise, history));
    }

    /** The first keys, and the clients that wrote them: a key does not name its client. */
    static List<Remark> keys(Set<String> keys, History history) {
        var writers = history.all(Op.class)
                .filter(op -> op.kind() == Op.Kind.WRITE && keys.contains(op.key()))
                .map(Op::client)
                .map(history.endpoints())
                .collect(Collectors.toCollection(TreeSet::new));
        return List.of(
                Remark.essential("written by client " + list(writers)), Remark.background("keys: " + list(keys)));
    }

    private static String list(Collection<String> keys) {
        return Words.first(LISTED, keys);
    }

    @Override
    public String toString() {
        return "no acknowledged write lost";
    }
}
