package aeterna.chaos.check;

import aeterna.chaos.check.data.DamagedRecords;
import aeterna.chaos.check.data.Expiry;
import aeterna.chaos.check.data.NoAcknowledgedWriteLost;
import aeterna.chaos.check.data.OldWrites;
import aeterna.chaos.check.data.ReplicaGap;
import aeterna.chaos.check.data.SafetyPromise;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Limits what asynchronous replication loses in one failover: the time from the first lost acknowledgement to the last, or to the fault
 * if that is later. Each store is measured separately.
 *
 * @param window the limit, zero or more
 * @param store the endpoint that it applies to; empty for all
 */
record LossWindowWithin(Duration window, String store) implements SafetyPromise {
    static final String ID = "lossWindow";

    @Override
    public String id() {
        return store.isEmpty() ? ID : ID + "." + store;
    }

    @Override
    public Optional<Duration> limit() {
        return Optional.of(window);
    }

    @Override
    public Finding judge(History history) {
        var endpoints = history.endpoints();
        Predicate<String> clients = client -> store.isEmpty() || store.equals(endpoints.apply(client));
        return OldWrites.of(history, false, clients)
                .exceptLostSince(history.injectedAt().orElse(Long.MAX_VALUE) - window.toNanos())
                .addedTo(this, ownWrites(history, clients));
    }

    private Finding ownWrites(History history, Predicate<String> clients) {
        var damage = DamagedRecords.of(this, history, clients);
        if (damage.isPresent()) {
            return damage.get();
        }
        var ledger = Ledger.of(history, clients);
        var acknowledged = ledger.acknowledged().size();
        var unproven = NoAcknowledgedWriteLost.lossUntested(this, ledger, history, clients);
        Set<String> lost = ledger.lost();
        var width = widest(history, lost::contains);
        var kept = width.compareTo(window) <= 0;
        var gaps = ReplicaGap.of(history, clients).stream()
                .filter(gap -> widest(
                                        history,
                                        key -> lost.contains(key)
                                                || gap.missing().contains(key))
                                .compareTo(window)
                        > 0)
                .toList();
        if (kept && !gaps.isEmpty()) {
            return ReplicaGap.worst(gaps, this, history).orElseThrow();
        }
        if (lost.isEmpty()) {
            return unproven.orElseGet(() ->
                    Finding.of(this, Verdict.HELD, Duration.ZERO, Expiry.readBack(acknowledged, history, clients)));
        }

        if (kept && unproven.isPresent()) {
            return unproven.get();
        }
        if (kept && losesAFirstWrite(history, lost)) {
            return Finding.of(
                    this,
                    Verdict.VOID,
                    lost.size() + " of " + acknowledged
                            + " acknowledged writes are lost, including a client's first, so older data may be lost too;"
                            + " make the baseline longer than " + Words.of(window));
        }
        return Finding.of(
                        this,
                        kept ? Verdict.HELD : Verdict.BROKEN,
                        width,
                        lost.size() + " of " + acknowledged + " acknowledged writes are lost, in a window of "
                                + width.toMillis() + " ms")
                .with(kept ? List.of() : Expiry.hint(lost, history))
                .whenBroken(Reason.DATA_LOST);
    }

    private Duration widest(History history, Predicate<String> lost) {
        var endpoints = history.endpoints();
        var byStore = Ledger.writes(history)
                .filter(write -> lost.test(write.key()))
                .collect(Collectors.groupingBy(
                        write -> endpoints.apply(write.client()),
                        Collectors.mapping(Op::ended, Collectors.toCollection(TreeSet::new))));
        return Duration.ofNanos(byStore.values().stream()
                .mapToLong(moments -> widestOfStore(history, moments))
                .max()
                .orElse(0));
    }

    /** A new window needs an event of its own, so a store that keeps dropping single writes has one long window. */
    private long widestOfStore(History history, NavigableSet<Long> moments) {
        var fault = history.injectedAt().orElse(Long.MIN_VALUE);
        var events = laterEvents(history);
        long start = moments.first();
        var previous = start;
        var widest = 0L;
        for (long moment : moments) {
            var event = events.higher(previous);
            if (moment - previous > window.toNanos() && event != null && event <= moment + window.toNanos()) {
                events.remove(event);
                start = moment;
            }
            // Replication lag loses the newest writes: an old one that is missing widens the window up to the fault.
            widest = Math.max(widest, Math.max(moment, fault) - start);
            previous = moment;
        }
        return widest;
    }

    /** The injections after the first, and the removals: each can cause another failover. */
    private static NavigableSet<Long> laterEvents(History history) {
        return FaultEvent.of(history).stream()
                .skip(1)
                .map(FaultEvent::at)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The window is then only as wide as the experiment is old: a store that lost everything would look the same. */
    private static boolean losesAFirstWrite(History history, Set<String> lost) {
        return Ledger.writes(history)
                .filter(Op::acknowledged)
                .collect(Collectors.toMap(
                        Op::client, op -> op, BinaryOperator.minBy(Comparator.comparingLong(Op::ended))))
                .values()
                .stream()
                .anyMatch(first -> lost.contains(first.key()));
    }

    @Override
    public String toString() {
        return (store.isEmpty() ? "" : store + ": ") + "acknowledged writes lost from " + Words.of(window) + " at most";
    }

    @Override
    public String label() {
        return (store.isEmpty() ? "" : store + ": ") + "data loss window at most " + Words.of(window);
    }
}
