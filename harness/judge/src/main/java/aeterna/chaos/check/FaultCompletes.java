package aeterna.chaos.check;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;

/** Judges whether the stack let a requested roll-out, drain or repeated kill complete. */
record FaultCompletes() implements Promise {

    @Override
    public String id() {
        return "faultCompletes";
    }

    @Override
    public Finding judge(History history) {
        return history.first(RunEvent.FaultStuck.class)
                .map(stuck -> Finding.of(this, Verdict.BROKEN, stuck.what())
                        .asStandalone()
                        .withReason(Reason.STUCK))
                .orElseGet(() -> Finding.of(this, Verdict.HELD, "the operation completed"));
    }

    @Override
    public String toString() {
        return "the requested operation completes";
    }
}
