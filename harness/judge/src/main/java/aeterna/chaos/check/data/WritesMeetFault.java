package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;

/** Judges whether any write failed while the fault was in place. If none did, the experiment did not test what it names. */
public record WritesMeetFault() implements Promise {

    @Override
    public String id() {
        return "writesMeetFault";
    }

    @Override
    public Finding judge(History history) {
        var writes = WitnessedWrites.of(history);
        var failed = writes.stream().filter(op -> !op.ok()).toList();
        return failed.isEmpty()
                ? Finding.of(
                        this, Verdict.VOID, "none of " + writes.size() + " writes failed while the fault was in place")
                : Finding.of(
                        this,
                        Verdict.HELD,
                        failed.size() + " of " + writes.size() + " writes failed, the first with: "
                                + failed.get(0).error());
    }

    @Override
    public String toString() {
        return "a write fails during the fault";
    }
}
