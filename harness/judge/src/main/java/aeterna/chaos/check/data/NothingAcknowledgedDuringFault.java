package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Judges the writes that were sent and acknowledged while the witness saw the fault in place. A promoted standby may acknowledge. */
public record NothingAcknowledgedDuringFault() implements SafetyPromise {

    @Override
    public String id() {
        return "noAckDuringFault";
    }

    @Override
    public Finding judge(History history) {
        var writes = WitnessedWrites.of(history);
        var fault = history.injectedAt().orElse(Long.MAX_VALUE);
        var timeline = history.all(Op.class)
                .filter(op -> op.ended() < fault)
                .mapToInt(Op::timeline)
                .reduce(0, Math::max);
        var unsafe = writes.stream()
                .filter(op -> op.acknowledged() && op.timeline() <= timeline)
                .map(Op::key)
                .collect(Collectors.toCollection(TreeSet::new));
        if (!unsafe.isEmpty()) {
            return Finding.of(
                            this, Verdict.BROKEN, unsafe.size() + " of " + writes.size() + " writes were acknowledged")
                    .with(NoAcknowledgedWriteLost.keys(unsafe, history))
                    .withReason(Reason.UNSAFE_ACK);
        }
        return writes.isEmpty()
                ? Finding.of(this, Verdict.VOID, "no write was sent while the witness saw the fault in place")
                : Finding.of(
                        this, Verdict.HELD, "the isolated primary acknowledged none of " + writes.size() + " writes");
    }

    @Override
    public String toString() {
        return "no write acknowledged while the fault is in place";
    }
}
