package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A database that runs transactions on keys that each hold a list of numbers. Thread-safe. */
public interface TransactionStore {
    /** Creates what the keys are stored in, such as a table. */
    void prepare() throws Exception;

    /**
     * A session that connects on first use, and again after it lost its connection.
     *
     * @param connection whether each transaction gets a new connection
     * @param deadline how long the server may stay silent
     */
    TransactionSession session(Op.Connection connection, Duration deadline);

    /** A session for the final reads. It fails instead of reading from a replica, if it can recognise one. */
    default TransactionSession finalSession(Duration deadline) {
        return session(Op.Connection.NEW, deadline);
    }

    /** Runs one transaction at a time, and never retries. It may be closed from any thread. */
    interface TransactionSession extends AutoCloseable {
        /** May block. The result always completes, and fails only if the client itself is broken. */
        CompletableFuture<TransactionReply> run(TransactionRequest request);

        @Override
        void close();
    }
}
