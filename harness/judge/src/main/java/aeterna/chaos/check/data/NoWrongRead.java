package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;

/** Judges that no read returned another key's record. */
public record NoWrongRead() implements SafetyPromise {
    @Override
    public String id() {
        return "noWrongRead";
    }

    @Override
    public Finding judge(History history) {
        var wrong = history.all(Op.class)
                .filter(op -> op.readResult() == Op.ReadResult.WRONG)
                .toList();
        if (wrong.isEmpty()) {
            return Finding.of(this, Verdict.HELD, "no read returned another key's record");
        }
        var first = wrong.get(0);
        return Finding.of(
                        this,
                        Verdict.BROKEN,
                        wrong.size() + (wrong.size() == 1 ? " read" : " reads") + " returned another key's record")
                .asStandalone()
                .with(Remark.essential("first, " + history.clientLabel(first.client()) + " asked for " + first.key()
                        + " and got " + first.error()))
                .withReason(Reason.WRONG_RECORD);
    }

    @Override
    public String toString() {
        return "no read of another key's record";
    }
}
