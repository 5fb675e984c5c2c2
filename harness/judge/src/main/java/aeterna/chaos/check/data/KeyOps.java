package aeterna.chaos.check.data;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Reason;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The operations of one client's workload. */
record KeyOps(String client, KeyWorkload workload, List<KeyOp> ops) {
    /** Those of the named client, or of each client if the name is empty. */
    static List<KeyOps> of(History history, String client, KeyWorkload workload) {
        var selected = history.all(KeyOp.class)
                .filter(op -> op.workload() == workload
                        && (client.isEmpty() || op.client().equals(client)))
                .toList();
        return grouped(selected, KeyOp::client).stream()
                .map(ops -> new KeyOps(ops.get(0).client(), workload, ops))
                .toList();
    }

    static List<List<KeyOp>> grouped(List<KeyOp> ops, Function<KeyOp, Object> by) {
        var groups = ops.stream().collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()));
        return List.copyOf(groups.values());
    }

    List<List<KeyOp>> byKey() {
        return grouped(ops, KeyOp::key);
    }

    /** The selected operations of each instance, in the order of sending. */
    List<List<KeyOp>> byInstance(Predicate<KeyOp> selected) {
        return grouped(
                ops.stream()
                        .filter(selected)
                        .sorted(Comparator.comparingLong(KeyOp::sent))
                        .toList(),
                KeyOp::instance);
    }

    /**
     * The moment until which every write is on record. In an experiment that was cut short, a writer may have sent one more write
     * after its last entry, and a read of that value is no violation. Final reads begin only after every writer has recorded its
     * last operation.
     */
    long completeUntil(History history) {
        // A client that lost records voids the run without a reason code.
        var closed = ops.stream().anyMatch(op -> op.function() == KeyOp.KeyFunction.FINAL_READ)
                && history.all(Entry.Voided.class).noneMatch(why -> why.reason() == Reason.NONE);
        if (closed || history.voided().isEmpty()) {
            return Long.MAX_VALUE;
        }
        var writers = ops.stream().filter(op -> !op.reads()).map(KeyOp::process).collect(Collectors.toSet());
        return grouped(ops, KeyOp::process).stream()
                .filter(process -> writers.contains(process.get(0).process()))
                .mapToLong(process ->
                        process.stream().mapToLong(KeyOp::ended).max().orElseThrow())
                .min()
                .orElse(Long.MIN_VALUE);
    }

    /** What was known at that moment: later reads are left out, and later writes are unknown. */
    KeyOps until(long moment) {
        var known = ops.stream()
                .filter(op -> op.ended() <= moment || op.mayWrite())
                .map(op -> op.ended() <= moment ? op : op.as(op.function(), KeyOutcome.UNKNOWN))
                .toList();
        return new KeyOps(client, workload, known);
    }

    /** Such as {@code process 2 on db-1: read 3}. */
    static String describe(KeyOp op) {
        return op.origin() + ": " + op.action();
    }
}
