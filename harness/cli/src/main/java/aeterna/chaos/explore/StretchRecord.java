package aeterna.chaos.explore;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * What a schedule tested. Steps are numbered from 1.
 *
 * @param witnessed the steps that verifiably took effect
 * @param expired the steps that waited for an event in vain
 * @param faultSeconds the time from the first injection to the healing
 * @param servedSeconds in how many of those seconds the least available store acknowledged a write
 * @param checked whether every safety promise could be judged after at least one fault, or one broke
 * @param unrecovered whether the stack did not come back after the healing
 * @param unreadable whether some of its writes could not be read back
 */
public record StretchRecord(
        Set<Integer> witnessed,
        Set<Integer> skipped,
        Set<Integer> expired,
        long acknowledgedWrites,
        long faultSeconds,
        long servedSeconds,
        boolean checked,
        boolean unrecovered,
        boolean unreadable) {
    /** The record of a schedule that did not start. */
    public static final StretchRecord NONE =
            new StretchRecord(Set.of(), Set.of(), Set.of(), 0, 0, 0, false, false, false);

    static StretchRecord of(History history) {
        var witnessed = StepEvent.witnessed(history);
        var until = history.began(Phase.HEAL).orElseGet(history::lastTimestamp);
        var from = history.injectedAt().orElse(until);
        var judged = history.voided().isEmpty()
                && !witnessed.isEmpty()
                && history.all(Finding.class)
                        .allMatch(finding ->
                                finding.verdict() != Verdict.VOID || finding.reason() == Reason.FAULT_MISSED);
        return new StretchRecord(
                witnessed,
                history.all(StepEvent.StepSkipped.class).map(StepEvent::step).collect(Collectors.toSet()),
                history.all(StepEvent.StepWaited.class)
                        .filter(waited -> !waited.happened())
                        .map(StepEvent::step)
                        .collect(Collectors.toSet()),
                Ledger.writes(history).filter(Op::acknowledged).count()
                        + history.all(KeyOp.class)
                                .filter(op -> op.ok() && !op.reads())
                                .count()
                        + history.all(Transaction.class)
                                .filter(each -> each.ok() && each.writes())
                                .count(),
                // A stretch of one fault tests the writes before it, however long the stack is down.
                witnessed.size() > 1 ? second(until - from) : 0,
                witnessed.size() > 1 ? servedSeconds(history, from, second(until - from)) : 0,
                judged || history.judged().verdict() == Verdict.BROKEN,
                history.injectedAt().isPresent()
                        && history.all(Entry.Voided.class).anyMatch(why -> why.reason() == Reason.UNSTEADY),
                history.injectedAt().isPresent()
                        && (!Ledger.of(history).unread().isEmpty()
                                || history.all(Finding.class)
                                        .anyMatch(finding -> finding.reason() == Reason.UNREADABLE)));
    }

    private static long servedSeconds(History history, long from, long length) {
        var writers = history.externalClients().stream()
                .filter(client -> client.kind() == Op.Kind.WRITE)
                .toList();
        var byStore = new HashMap<String, Set<Long>>();
        for (var client : writers.isEmpty() ? history.externalClients() : writers) {
            var seconds = byStore.computeIfAbsent(client.origin().endpoint(), store -> new HashSet<>());
            var covered = Math.max(1, client.spacing().toSeconds());
            history.ops(client).stream()
                    .filter(op -> op.ok() && op.ended() >= from)
                    .mapToLong(op -> second(op.ended() - from))
                    .flatMap(at -> LongStream.range(at, Math.min(length, at + covered)))
                    .forEach(seconds::add);
        }
        return byStore.values().stream().mapToInt(Set::size).min().orElse(0);
    }

    private static long second(long nanos) {
        return Duration.ofNanos(nanos).toSeconds();
    }
}
