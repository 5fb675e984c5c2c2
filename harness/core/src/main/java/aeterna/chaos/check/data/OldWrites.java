package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What an experiment found of the keys that earlier experiments wrote. */
record OldWrites(List<LedgerEvent.OldKeysRead> reads) {

    private static final int LISTED = 5;

    static OldWrites of(History history, boolean overwritten, Predicate<String> clients) {
        var latest = new TreeMap<String, LedgerEvent.OldKeysRead>();
        history.all(LedgerEvent.OldKeysRead.class)
                .filter(read -> read.overwritten() == overwritten && clients.test(read.client()))
                .forEach(read -> latest.put(read.client(), read));
        return new OldWrites(List.copyOf(latest.values()));
    }

    /** Combines them with the promise's finding about the experiment's own writes. */
    Finding addedTo(Promise promise, Finding own) {
        if (reads.isEmpty()) {
            return own;
        }
        var planned = reads.stream().mapToInt(LedgerEvent.OldKeysRead::sampled).sum();
        var unread = reads.stream().mapToInt(LedgerEvent.OldKeysRead::unread).sum();
        var checked = (planned - unread) + " checked keys of earlier experiments";
        var wrong = reads.stream()
                .flatMap(read -> read.wrong().stream().map(line -> read.client() + ": " + line))
                .toList();
        if (!wrong.isEmpty()) {
            var loss = wrong.size() + " of " + checked + " are lost or reverted";
            return own.verdict() == Verdict.BROKEN
                    ? own.but(Verdict.BROKEN, "; " + loss)
                    : Finding.of(promise, Verdict.BROKEN, loss + ": " + Words.first(LISTED, wrong))
                            .withReason(Reason.OLD_DATA_LOST);
        }
        if (own.verdict() != Verdict.HELD) {
            return own;
        }
        return unread == 0
                ? own.but(Verdict.HELD, "; " + checked + " are intact")
                : Finding.of(
                                promise,
                                Verdict.VOID,
                                unread + " of " + planned + " keys of earlier experiments could not be read")
                        .withReason(Reason.UNREADABLE);
    }
}
