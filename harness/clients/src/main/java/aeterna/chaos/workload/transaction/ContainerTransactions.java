package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.client.TransactionRequest;
import aeterna.chaos.client.TransactionStore;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.process.ClientProcess;
import aeterna.chaos.workload.process.LazyProcess;
import aeterna.chaos.workload.process.OperationLine;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The transactions of a container client. Each session has its own container, so a serial program still runs concurrently. */
record ContainerTransactions(UserProgram program, Timekeeper time) implements TransactionStore {
    @Override
    public void prepare() {
        // The program creates what it needs.
    }

    @Override
    public TransactionSession session(Op.Connection connection, Duration deadline) {
        return new ContainerTransactionSession(deadline);
    }

    private static String word(TransactionRequest request, MicroOp op) {
        return op.function().name().toLowerCase(Locale.ROOT) + ":" + request.key(op)
                + (op.reads() ? "" : ":" + op.value());
    }

    private static TransactionReply reply(TransactionRequest request, OperationLine line) {
        var reads = line.reads().orElse(List.of());
        if (line.ok() && reads.size() != request.reads()) {
            throw new IllegalStateException(
                    "the client printed " + reads.size() + " lists in 'reads' for " + request.reads() + " reads");
        }
        return new TransactionReply(line.outcome(), line.error(), reads);
    }

    private final class ContainerTransactionSession implements TransactionSession {
        private final LazyProcess instance;
        private long requests;

        ContainerTransactionSession(Duration deadline) {
            instance = new LazyProcess(() -> new ClientProcess(program, deadline, time));
        }

        @Override
        public synchronized CompletableFuture<TransactionReply> run(TransactionRequest request) {
            requests++;
            var words = Stream.concat(
                    Stream.of(request.isolation().code()),
                    request.ops().stream().map(op -> word(request, op)));
            return instance.ask(
                    process -> process.ask(ClientProcess.TXN, "t" + requests, words.toList())
                            .thenApply(line -> reply(request, line)),
                    TransactionReply::of);
        }

        @Override
        public void close() {
            instance.close();
        }
    }
}
