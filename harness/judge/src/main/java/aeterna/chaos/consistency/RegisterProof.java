package aeterna.chaos.consistency;

import aeterna.chaos.consistency.RegisterSearch.Linearizability;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    private List<KeyOp> dropped = List.of();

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
        return reduction.withSources();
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
        var needed = writes.stream()
                .collect(Collectors.partitioningBy(dropWrites ? observable(candidate, proof) : write -> true));
        candidate.addAll(from, needed.get(true));
        var left = Stream.concat(dropped.stream(), needed.get(false).stream()).toList();
        budget.spend(proof.size() + left.size());
        // The proof must stand alone: it keeps the writes that hide the dropped ones.
        if (candidate.equals(proof)
                || left.stream().anyMatch(observable(candidate, candidate))
                || new RegisterSearch(candidate, budget, RegisterSearch.MAX_BYTES).run() != Linearizability.ILLEGAL) {
            return false;
        }
        proof = List.copyOf(candidate);
        dropped = left;
        return true;
    }

    /** Tests whether one of the observers may have found a write's value in the register, despite the overwriting operations. */
    private Predicate<KeyOp> observable(List<KeyOp> observers, List<KeyOp> overwriting) {
        var acknowledged = overwriting.stream()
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
        BiPredicate<KeyOp, Long> overwritten =
                (write, by) -> write.ok() && write.ended() < latestStart[SortedLongs.countBelow(ends, ends.length, by)];
        var mismatches = finder(
                observers.stream()
                        .filter(op -> op.outcome() == KeyOutcome.MISMATCH)
                        .toList(),
                overwritten);
        var byValue = observers.stream()
                .filter(RegisterProof::needsValue)
                .collect(Collectors.groupingBy(
                        RegisterProof::compared,
                        Collectors.collectingAndThen(Collectors.toList(), same -> finder(same, overwritten))));
        return write -> budget.exhausted()
                || byValue.getOrDefault(write.value(), any -> false).test(write)
                || mismatches.test(write);
    }

    /** Tests whether one of these observers was in flight after a write was sent and before it was overwritten. */
    private Predicate<KeyOp> finder(List<KeyOp> observers, BiPredicate<KeyOp, Long> overwritten) {
        ToLongFunction<KeyOp> end = op -> op.outcome() == KeyOutcome.UNKNOWN ? Long.MAX_VALUE : op.ended();
        var sorted = observers.stream().sorted(Comparator.comparingLong(end)).toList();
        var ends = sorted.stream().mapToLong(end).toArray();
        // The earliest start from each index on tells when the scan can stop.
        var earliest = sorted.stream().mapToLong(KeyOp::sent).toArray();
        for (var index = earliest.length - 2; index >= 0; index--) {
            earliest[index] = Math.min(earliest[index], earliest[index + 1]);
        }
        return write -> {
            var index = SortedLongs.countBelow(ends, ends.length, write.sent());
            for (; index < ends.length && !overwritten.test(write, earliest[index]); index++) {
                budget.spend(1);
                var observer = sorted.get(index);
                if (!overwritten.test(write, observer.sent())
                        && (needsValue(observer) || observer.expected() != write.value())) {
                    return true;
                }
            }
            return false;
        };
    }

    /** The proof, and for the reader's sake the last write of each value that it reads too late. */
    private List<KeyOp> withSources() {
        var written = proof.stream().filter(KeyOp::mayWrite).map(KeyOp::value).collect(Collectors.toSet());
        var byValue = dropped.stream().collect(Collectors.groupingBy(KeyOp::value));
        var sources = proof.stream()
                .filter(op -> needsValue(op) && !written.contains(compared(op)))
                .flatMap(op -> byValue.getOrDefault(compared(op), List.of()).stream()
                        .filter(write -> write.sent() <= op.ended())
                        .max(Comparator.comparingLong(KeyOp::ended))
                        .stream())
                .distinct();
        return Stream.concat(sources, proof.stream())
                .sorted(Comparator.comparingLong(KeyOp::sent))
                .toList();
    }

    private static boolean needsValue(KeyOp op) {
        return op.function() != KeyFunction.WRITE && op.outcome() != KeyOutcome.MISMATCH;
    }

    private static long compared(KeyOp op) {
        return op.reads() ? op.value() : op.expected();
    }
}
