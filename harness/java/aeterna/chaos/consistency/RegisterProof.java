package aeterna.chaos.consistency;

import aeterna.chaos.consistency.RegisterSearch.Linearizability;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Reduces a register's history that is not linearizable to a few operations that prove it.
 *
 * <p>Dropping arbitrary operations could fabricate a violation, such as a read whose write was dropped. So only changes are made that
 * keep every linearizable history linearizable. If the result is still illegal, the original must be:
 *
 * <ul>
 *   <li>dropping a read or a mismatch;
 *   <li>replacing a compare-and-set by a write of its value;
 *   <li>dropping a write that no remaining operation can have observed.
 * </ul>
 */
public final class RegisterProof {
    private final StepBudget budget;
    private List<KeyOp> proof;

    private RegisterProof(List<KeyOp> illegal, StepBudget budget) {
        this.budget = budget;
        proof = illegal.stream()
                .filter(op -> op.mayWrite() || op.ok() || op.outcome() == KeyOutcome.MISMATCH)
                .sorted(Comparator.comparingLong(KeyOp::sent))
                .toList();
    }

    /**
     * The proof, in the order of sending. It is valid but longer if the budget runs out.
     *
     * @param impossible the search's {@link RegisterSearch#firstImpossible()}; the proof is of that violation if possible
     */
    public static List<KeyOp> of(List<KeyOp> illegal, KeyOp impossible, StepBudget budget) {
        var reduction = new RegisterProof(illegal, budget);
        var later = (int) reduction.proof.stream()
                .filter(op -> op.sent() <= impossible.ended())
                .count();
        reduction.weaken(later, reduction.proof.size(), true);
        for (var chunk = reduction.proof.size() / 2; chunk > 1; chunk /= 2) {
            reduction.pass(chunk, true);
        }
        var changed = true;
        while (changed) {
            changed = reduction.pass(1, true) || reduction.pass(1, false);
        }
        return reduction.proof;
    }

    /** From the end, because dropping an observer frees the write before it. */
    private boolean pass(int chunk, boolean dropWrites) {
        var changed = false;
        for (var end = proof.size(); end > 0 && !budget.exhausted(); end -= chunk) {
            changed |= weaken(Math.max(0, end - chunk), end, dropWrites);
        }
        return changed;
    }

    /** Weakens a range of operations, and keeps the result if it is still illegal. */
    private boolean weaken(int from, int until, boolean dropWrites) {
        var writes = proof.subList(from, until).stream()
                .filter(KeyOp::mayWrite)
                .map(op -> op.as(KeyFunction.WRITE, op.outcome()))
                .toList();
        var candidate = new ArrayList<>(proof.subList(0, from));
        candidate.addAll(proof.subList(until, proof.size()));
        candidate.addAll(from, dropWrites ? observable(writes, candidate) : writes);
        budget.spend(proof.size());
        if (candidate.equals(proof)
                || new RegisterSearch(candidate, budget, RegisterSearch.MAX_BYTES).run() != Linearizability.ILLEGAL) {
            return false;
        }
        proof = List.copyOf(candidate);
        return true;
    }

    /** The writes whose value one of the others may have found in the register. */
    private List<KeyOp> observable(List<KeyOp> writes, List<KeyOp> others) {
        var acknowledged = proof.stream()
                .filter(op -> op.ok() && !op.reads())
                .sorted(Comparator.comparingLong(KeyOp::ended))
                .toList();
        var ends = acknowledged.stream().mapToLong(KeyOp::ended).toArray();
        // Of the first n writes to end, the latest start. A write that ended before it is overwritten once they have
        // all ended.
        var latestStart = new long[ends.length + 1];
        latestStart[0] = Long.MIN_VALUE;
        for (var index = 0; index < ends.length; index++) {
            latestStart[index + 1] =
                    Math.max(latestStart[index], acknowledged.get(index).sent());
        }
        var observers =
                others.stream().filter(op -> op.function() != KeyFunction.WRITE).toList();
        BiPredicate<KeyOp, KeyOp> overwritten = (write, observer) ->
                write.ok() && write.ended() < latestStart[SortedLongs.countBelow(ends, ends.length, observer.sent())];
        return writes.stream()
                .filter(write -> budget.exhausted()
                        || observers.stream().anyMatch(other -> fits(write, other) && !overwritten.test(write, other)))
                .toList();
    }

    private boolean fits(KeyOp write, KeyOp observer) {
        budget.spend(1);
        var compared = observer.reads() ? observer.value() : observer.expected();
        return (compared == write.value()) != (observer.outcome() == KeyOutcome.MISMATCH)
                && (observer.outcome() == KeyOutcome.UNKNOWN || write.sent() <= observer.ended());
    }
}
