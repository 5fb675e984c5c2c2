package aeterna.chaos.client;

import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.SqlIsolation;
import java.util.List;

/** The operations to run in one transaction, in order. */
public record TransactionRequest(SqlIsolation isolation, String keyPrefix, List<MicroOp> ops) {
    public TransactionRequest {
        ops = List.copyOf(ops);
    }

    /** The operation's key in the database. */
    public String key(MicroOp op) {
        return keyPrefix + op.key();
    }

    /** The number of its reads. */
    public int reads() {
        return (int) ops.stream().filter(MicroOp::reads).count();
    }
}
