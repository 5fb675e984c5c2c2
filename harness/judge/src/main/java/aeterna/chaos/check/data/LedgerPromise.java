package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;

/** The promises that hold if one set of the ledger is empty. */
public enum LedgerPromise implements SafetyPromise {
    NO_DUPLICATES("noDuplicateWrites", "no write stored twice", Reason.DUPLICATED, " writes are stored more than once"),
    NO_REFUSED_STORED(
            "noRefusedWriteStored", "no refused write stored", Reason.RESURRECTED, " refused writes are stored");

    private final String id;
    private final String text;
    private final Reason reason;
    private final String violation;

    LedgerPromise(String id, String text, Reason reason, String violation) {
        this.id = id;
        this.text = text;
        this.reason = reason;
        this.violation = violation;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Finding judge(History history) {
        var ledger = Ledger.of(history);
        var wrong = this == NO_DUPLICATES ? ledger.duplicated() : ledger.resurrected();
        if (!wrong.isEmpty()) {
            return Finding.of(this, Verdict.BROKEN, wrong.size() + violation)
                    .with(NoAcknowledgedWriteLost.keys(wrong, history))
                    .withReason(reason);
        }
        return NoAcknowledgedWriteLost.unproven(this, ledger, history)
                .orElseGet(() -> Finding.of(this, Verdict.HELD, "the read-back found none"));
    }

    @Override
    public String toString() {
        return text;
    }
}
