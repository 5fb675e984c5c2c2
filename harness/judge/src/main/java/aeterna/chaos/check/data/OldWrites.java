package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an experiment found of the keys that earlier experiments wrote, and of all keys before a change was rolled back. */
public record OldWrites(List<LedgerEvent.OldKeysRead> reads) {
    private static final int LISTED = 5;

    public static OldWrites of(History history, boolean overwritten, Predicate<String> clients) {
        var latest = new TreeMap<String, LedgerEvent.OldKeysRead>();
        history.all(LedgerEvent.OldKeysRead.class)
                .filter(read -> read.overwritten() == overwritten && clients.test(read.client()))
                .forEach(read -> latest.put(read.client() + " " + read.rollback(), read));
        return new OldWrites(List.copyOf(latest.values()));
    }

    /** Without the losses of writes that were all acknowledged after that moment. */
    public OldWrites exceptLostSince(long moment) {
        return new OldWrites(reads.stream()
                .filter(read -> read.wrong().isEmpty()
                        || read.loss().filter(loss -> loss.oldest() < moment).isPresent())
                .toList());
    }

    /** Combines them with the promise's finding about the experiment's own writes. */
    public Finding addedTo(Promise promise, Finding own) {
        var stages = reads.stream().collect(Collectors.partitioningBy(read -> read.rollback() > 0));
        var atEnd = add(promise, own, stages.get(false), "keys of earlier experiments", "");
        return add(promise, atEnd, stages.get(true), "keys", " before the rollback");
    }

    private static Finding add(
            Promise promise, Finding own, List<LedgerEvent.OldKeysRead> reads, String keys, String when) {
        if (reads.isEmpty()) {
            return own;
        }
        var planned = reads.stream().mapToInt(LedgerEvent.OldKeysRead::sampled).sum();
        var unread = reads.stream().mapToInt(LedgerEvent.OldKeysRead::unread).sum();
        var checked = (planned - unread) + " checked " + keys;
        var wrong = reads.stream()
                .flatMap(read -> read.wrong().stream().map(line -> read.client() + ": " + line))
                .toList();
        if (!wrong.isEmpty()) {
            var loss = wrong.size() + " of " + checked + " are lost or reverted" + when;
            return own.verdict() == Verdict.BROKEN
                    ? own.with(Remark.essential(loss))
                    : Finding.of(promise, Verdict.BROKEN, loss)
                            .asStandalone()
                            .with(Remark.background("keys: " + Words.first(LISTED, wrong)))
                            .with(remarks(reads))
                            .withReason(Reason.OLD_DATA_LOST);
        }
        if (own.verdict() != Verdict.HELD) {
            return own;
        }
        if (unread > 0) {
            return Finding.of(
                            promise, Verdict.VOID, unread + " of " + planned + " " + keys + " could not be read" + when)
                    .withReason(Reason.UNREADABLE);
        }
        var skipped = reads.stream().mapToInt(LedgerEvent.OldKeysRead::total).sum() - planned;
        return own.with(Remark.background(
                checked + " are intact" + when + (skipped > 0 ? ", and " + skipped + " were not read" : "")));
    }

    private static List<Remark> remarks(List<LedgerEvent.OldKeysRead> reads) {
        var losses = reads.stream().flatMap(read -> read.loss().stream()).toList();
        var likeExpiry = !losses.isEmpty()
                && losses.stream().allMatch(LedgerEvent.OldLoss::likeExpiry)
                && reads.stream().noneMatch(read -> read.rollback() > 0 || read.overwritten());
        var older = losses.stream()
                .map(LedgerEvent.OldLoss::partialSince)
                .filter(experiment -> !experiment.isEmpty())
                .findFirst()
                .map(experiment -> Remark.essential("the loss may be older, because the checks since " + experiment
                        + " read only a part of the keys"));
        return Stream.concat(Stream.of(Expiry.HINT).filter(any -> likeExpiry), older.stream())
                .toList();
    }
}
