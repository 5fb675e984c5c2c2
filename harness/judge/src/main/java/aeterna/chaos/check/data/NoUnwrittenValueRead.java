package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.stream.Stream;

/** Judges whether a read returned a value that was never written, or whose write was refused. */
public record NoUnwrittenValueRead(String client) implements KeyPromise {
    @Override
    public String family() {
        return "noUnwrittenValueRead";
    }

    @Override
    public Finding judge(History history) {
        var reads = new SequenceReads(this, history, client);
        var unwritten = new ArrayList<KeyOp>();
        for (var each : reads.clients()) {
            var complete = each.completeUntil(history);
            reads.keysOf(each)
                    .flatMap(key -> key.unwritten().stream())
                    .filter(read -> read.ended() <= complete || read.value() == KeyOp.GARBLED)
                    .forEach(unwritten::add);
        }
        if (unwritten.isEmpty()) {
            return reads.coverage()
                    .gap(reads.clients())
                    .orElseGet(() -> Finding.of(this, Verdict.HELD, "only written values in " + reads.extent()));
        }
        var first =
                unwritten.stream().min(Comparator.comparingLong(KeyOp::sent)).orElseThrow();
        var attempt = reads.clients().stream()
                .flatMap(each -> each.ops().stream())
                .filter(op -> !op.reads()
                        && op.value() == first.value()
                        && op.key().equals(first.key())
                        && op.client().equals(first.client()))
                .findFirst();
        var cause = attempt.map(
                        write -> write.mayWrite() ? "before its write was sent" : "although its write was refused")
                .orElse("which no client wrote");
        return Finding.of(
                        this,
                        Verdict.BROKEN,
                        "reads of unwritten values: " + unwritten.size() + "; the first: key " + first.key() + ", "
                                + KeyOps.describe(first) + ", " + cause)
                .withReason(Reason.UNWRITTEN_VALUE)
                .withProof(Stream.concat(attempt.stream(), Stream.of(first))
                        .sorted(Comparator.comparingLong(KeyOp::sent))
                        .toList());
    }

    @Override
    public String toString() {
        return naming("no read of an unwritten value");
    }
}
