package aeterna.chaos.consistency.transaction;

import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tries every commit order. It defines the levels by the states that a transaction may read, and knows nothing about cycles. */
record ExecutionOracle(IsolationLevel level) {
    boolean allows(List<Transaction> history) {
        var finalReads = history.stream()
                .filter(Transaction::finalRead)
                .flatMap(each -> each.ops().stream())
                .toList();
        return search(
                history.stream()
                        .filter(each -> !each.aborted() && !each.finalRead())
                        .toList(),
                List.of(Map.of()),
                finalReads);
    }

    private boolean search(List<Transaction> left, List<Map<Integer, List<Long>>> states, List<MicroOp> finalReads) {
        var latest = states.getLast();
        if (left.stream().noneMatch(Transaction::ok) && finalReads.stream().allMatch(read -> returns(latest, read))) {
            return true;
        }
        for (var next : left) {
            var rest = new ArrayList<>(left);
            rest.remove(next);
            var longer = new ArrayList<>(states);
            longer.add(apply(latest, next.ops()));
            if ((!next.ok() || mayCommit(next.ops(), states)) && search(rest, longer, finalReads)) {
                return true;
            }
        }
        return false;
    }

    private boolean mayCommit(List<MicroOp> ops, List<Map<Integer, List<Long>>> states) {
        var latest = states.getLast();
        var reads = IntStream.range(0, ops.size())
                .filter(index -> ops.get(index).reads())
                .boxed()
                .toList();
        return switch (level) {
            case SERIALIZABLE -> reads.stream().allMatch(read -> explains(latest, ops, read));
            case SNAPSHOT_ISOLATION ->
                states.stream()
                        .anyMatch(state -> noConflict(state, latest, ops.stream())
                                && reads.stream().allMatch(read -> explains(state, ops, read)));
            case READ_COMMITTED ->
                reads.stream()
                        .allMatch(read -> states.stream()
                                .anyMatch(state -> explains(state, ops, read)
                                        && noConflict(
                                                state,
                                                latest,
                                                ops.stream()
                                                        .limit(read)
                                                        .filter(op -> op.key()
                                                                == ops.get(read).key()))));
        };
    }

    private static boolean noConflict(
            Map<Integer, List<Long>> snapshot, Map<Integer, List<Long>> latest, Stream<MicroOp> ops) {
        return ops.allMatch(op -> op.reads() || Objects.equals(snapshot.get(op.key()), latest.get(op.key())));
    }

    private static boolean explains(Map<Integer, List<Long>> state, List<MicroOp> ops, int read) {
        return returns(apply(state, ops.subList(0, read)), ops.get(read));
    }

    private static boolean returns(Map<Integer, List<Long>> state, MicroOp read) {
        return state.getOrDefault(read.key(), List.of()).equals(read.result());
    }

    static Map<Integer, List<Long>> apply(Map<Integer, List<Long>> state, List<MicroOp> ops) {
        var next = new HashMap<>(state);
        ops.stream()
                .filter(op -> !op.reads())
                .forEach(op -> next.merge(
                        op.key(),
                        List.of(op.value()),
                        (old, added) ->
                                Stream.concat(old.stream(), added.stream()).toList()));
        return next;
    }
}
