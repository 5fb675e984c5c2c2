package aeterna.chaos.client;

import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a {@link TransactionRequest}.
 *
 * @param reads the list that each read returned, in order; empty unless the transaction committed
 */
public record TransactionReply(Op.Outcome outcome, String error, List<List<Long>> reads) {
    public TransactionReply {
        reads = List.copyOf(reads);
    }

    public static TransactionReply committed(List<List<Long>> reads) {
        return new TransactionReply(Op.Outcome.OK, "", reads);
    }

    /** A transaction that failed, or whose outcome is unknown. */
    public static TransactionReply of(Reply failure) {
        return new TransactionReply(failure.outcome(), failure.error(), List.of());
    }

    public boolean ok() {
        return outcome == Op.Outcome.OK;
    }

    /** The requested operations, with the results of the reads if the transaction committed. */
    public List<MicroOp> completed(List<MicroOp> requested) {
        var results = reads.iterator();
        var ops = new ArrayList<MicroOp>();
        requested.forEach(op -> ops.add(ok() && op.reads() ? MicroOp.read(op.key(), results.next()) : op));
        return ops;
    }
}
