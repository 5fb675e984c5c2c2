package aeterna.chaos.consistency;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a key may hold after its writes and deletes, in a store that loses no acknowledged write. */
public record FinalValues(List<KeyOp> ops) {

    /** The acknowledged write or delete that was sent last. */
    public Optional<KeyOp> lastAcknowledged() {
        return ops.stream().filter(op -> op.ok() && !op.reads()).max(Comparator.comparingLong(KeyOp::sent));
    }

    /**
     * A value is ruled out only by an acknowledged write that was sent after its own acknowledgement. A write without a response may
     * take effect at any later time. So may a refused one: a stack can waive the promise about those.
     */
    public Set<Long> allowed() {
        var last = lastAcknowledged();
        var values = new TreeSet<Long>();
        if (last.isEmpty()) {
            values.add(KeyOp.ABSENT);
        }
        ops.stream()
                .filter(op -> !op.reads() && op.outcome() != KeyOutcome.MISMATCH)
                .filter(op -> !op.ok() || op.ended() >= last.orElseThrow().sent())
                .forEach(op -> values.add(op.value()));
        return values;
    }

    /** The final read, if it returned a value that is not allowed. */
    public Optional<KeyOp> violation() {
        return ops.stream()
                .filter(op -> op.function() == KeyFunction.FINAL_READ && op.ok())
                .filter(read -> !allowed().contains(read.value()))
                .findFirst();
    }
}
