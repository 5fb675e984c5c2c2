package aeterna.chaos.check;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Judges what asynchronous replication lost: how many acknowledged writes, and the time from the first of these
 * acknowledgements to the last, or to the fault if that is later.
 *
 * @param window the longest that is put up with, zero or more
 */
record LossWindowWithin(Duration window) implements Promise {
    @Override
    public String id() {
        return "lossWindow";
    }

    @Override
    public boolean safety() {
        return true;
    }

    @Override
    public Optional<Duration> limit() {
        return Optional.of(window);
    }

    @Override
    public Finding judge(History history) {
        var ledger = Ledger.of(history);
        var acknowledged = ledger.acknowledged().size();
        var unproven = NoAcknowledgedWriteLost.unproven(this, ledger);
        if (ledger.lost().isEmpty()) {
            return unproven.orElseGet(() -> Finding.of(
                    this, Verdict.HELD, Duration.ZERO, "all " + acknowledged + " acknowledged writes were read back"));
        }

        var lost = new HashSet<>(ledger.lost());
        var moments = history.all(Op.class)
                .filter(op -> lost.contains(op.key()))
                .mapToLong(Op::ended)
                .summaryStatistics();
        // Replication lag loses the newest writes: an old one that is missing widens the window up to the fault.
        var width = Duration.ofNanos(
                Math.max(moments.getMax(), history.injectedAt().orElse(Long.MIN_VALUE)) - moments.getMin());
        var kept = width.compareTo(window) <= 0;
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
                .whenBroken(Reason.DATA_LOST);
    }

    /** The window is then only as wide as the experiment is old: a store that lost everything would look the same. */
    private static boolean losesAFirstWrite(History history, Set<String> lost) {
        return history
                .all(Op.class)
                .filter(Op::acknowledged)
                .collect(Collectors.toMap(
                        Op::client, op -> op, BinaryOperator.minBy(Comparator.comparingLong(Op::ended))))
                .values()
                .stream()
                .anyMatch(first -> lost.contains(first.key()));
    }

    @Override
    public String toString() {
        return "acknowledged writes lost from " + Words.of(window) + " at most";
    }
}
