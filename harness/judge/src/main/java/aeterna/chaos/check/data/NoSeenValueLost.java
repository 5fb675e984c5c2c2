package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.Optional;

/** Judges whether a value that a reader saw is gone in the end, whether or not its write was acknowledged. */
public record NoSeenValueLost(String client) implements KeyPromise {
    @Override
    public String family() {
        return "noSeenValueLost";
    }

    @Override
    public Finding judge(History history) {
        var reads = new SequenceReads(this, history, client);
        var gone = reads.orderly().flatMap(key -> key.gone().stream()).toList();
        if (!gone.isEmpty()) {
            return Finding.of(
                            this,
                            Verdict.BROKEN,
                            "keys that lost a value that was read: " + gone.size() + "; the first: "
                                    + SequenceReads.describe(gone.get(0)))
                    .withReason(Reason.DATA_LOST)
                    .withProof(reads.proof(gone.get(0)));
        }
        return reads.unproven()
                .or(() -> reads.clients().stream()
                        .flatMap(each -> unread(reads, each).stream())
                        .findFirst())
                .orElseGet(() -> Finding.of(this, Verdict.HELD, "the final reads confirm " + reads.extent()));
    }

    private static Optional<Finding> unread(SequenceReads reads, KeyOps client) {
        var coverage = reads.coverage();
        var seen = reads.keysOf(client)
                .filter(key -> key.reads().stream().anyMatch(read -> read.value() != KeyOp.ABSENT))
                .toList();
        if (seen.stream()
                .flatMap(key -> key.reads().stream())
                .noneMatch(read -> read.value() != KeyOp.ABSENT && read.sent() <= coverage.landed())) {
            return Optional.of(coverage.unproven(client.client() + " read no value before the fault"));
        }
        return seen.stream()
                .filter(key -> key.finalRead()
                        .filter(last -> last.sent() > coverage.over())
                        .isEmpty())
                .findFirst()
                .map(key -> coverage.unread(key.reads().get(0)));
    }

    @Override
    public String toString() {
        return naming("no value is lost after it was read");
    }
}
