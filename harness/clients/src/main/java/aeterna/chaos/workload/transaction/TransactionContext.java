package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.client.TransactionRequest;
import aeterna.chaos.client.TransactionStore;
import aeterna.chaos.client.TransactionStore.TransactionSession;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.ClientCalls;
import java.util.List;

/** What the transactions of one running workload have in common. */
record TransactionContext(
        TransactionClient client,
        TransactionStore store,
        TransactionWorkload workload,
        SqlIsolation isolation,
        String keyPrefix,
        Timekeeper time,
        Recorder recorder) {
    TransactionSession session(Op.Connection connection) {
        return store.session(connection, client.deadline());
    }

    TransactionRequest request(List<MicroOp> ops) {
        return new TransactionRequest(isolation, keyPrefix, ops);
    }

    /** @throws aeterna.chaos.model.Problem if the client itself is broken */
    TransactionReply await(TransactionSession session, List<MicroOp> ops) throws InterruptedException {
        return ClientCalls.await(
                () -> session.run(request(ops)),
                time,
                "a transaction of '" + client.name() + "'",
                "See docs/guides/stores.md.");
    }

    /** The history entry of a transaction that ends now. */
    Transaction entry(int process, TransactionRole role, List<MicroOp> ops, long sent, TransactionReply reply) {
        return new Transaction(
                client.name(),
                workload,
                isolation,
                keyPrefix,
                process,
                role,
                reply.completed(ops),
                sent,
                time.nanos(),
                reply.outcome());
    }
}
