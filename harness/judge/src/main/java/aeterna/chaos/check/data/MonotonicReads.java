package aeterna.chaos.check.data;

import aeterna.chaos.consistency.KeySequence;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.Comparator;
import java.util.stream.Collectors;

/** Judges whether a reader ever got an older value than it had read before. */
public record MonotonicReads(String client) implements KeyPromise {
    @Override
    public String family() {
        return "monotonicReads";
    }

    @Override
    public Finding judge(History history) {
        var reads = new SequenceReads(this, history, client);
        var backwards = reads.orderly()
                .flatMap(key -> key.backwards().stream())
                .sorted(Comparator.comparingLong(anomaly -> anomaly.read().sent()))
                .toList();
        if (!backwards.isEmpty()) {
            var first = backwards.get(0);
            return Finding.of(
                            this,
                            Verdict.BROKEN,
                            "reads that went backwards: " + backwards.size() + "; the first: "
                                    + SequenceReads.describe(first))
                    .withReason(Reason.READ_WENT_BACK)
                    .withProof(reads.proof(first));
        }
        var coverage = reads.coverage();
        return reads.unproven()
                .or(() -> reads.clients().stream()
                        .filter(each -> reads.keysOf(each).noneMatch(key -> readAcross(key, coverage.landed())))
                        .findFirst()
                        .map(each -> coverage.unproven(
                                "no reader of " + each.client() + " read the same key before and after the injection")))
                .orElseGet(() -> Finding.of(this, Verdict.HELD, "none went backwards of " + reads.extent()));
    }

    /** Whether a process read a value before that moment, and the key again after it. */
    private static boolean readAcross(KeySequence key, long moment) {
        var reads = key.reads().stream()
                .filter(read -> read.function() == KeyFunction.READ)
                .toList();
        var before = reads.stream()
                .filter(read -> read.sent() <= moment && read.value() != KeyOp.ABSENT)
                .map(KeyOp::process)
                .collect(Collectors.toSet());
        return reads.stream().anyMatch(read -> read.sent() > moment && before.contains(read.process()));
    }

    @Override
    public String toString() {
        return naming("no read goes backwards");
    }
}
