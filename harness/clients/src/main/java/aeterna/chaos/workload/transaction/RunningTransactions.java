package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.client.TransactionStore.TransactionSession;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Words;
import aeterna.chaos.workload.FinalReader;
import aeterna.chaos.workload.RunningProcesses;
import aeterna.chaos.workload.SerialProcess;
import aeterna.chaos.workload.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The processes of one transaction workload. Thread-safe. */
final class RunningTransactions extends RunningProcesses {
    private static final int PROCESSES = 4;

    /** Conflicts must not flood the timeline. */
    private static final int MOST_REPORTED_ERRORS = 15;

    private final TransactionContext context;

    /** Guards the fields below. A process takes it while it holds its own lock, so it must not be the lock of this object. */
    private final Object shared = new Object();

    private final Set<String> reportedErrors = new HashSet<>();
    private final Set<Integer> served = new HashSet<>();
    private final List<Long> committed = new ArrayList<>();
    private TransactionGenerator generator;
    private FinalTransactions finalReads;
    private boolean broken;

    private RunningTransactions(TransactionContext context) {
        super(context.time());
        this.context = context;
    }

    /** Returns when each process has committed, and one of them a write. */
    static Workload.Running start(TransactionContext context) {
        var running = new RunningTransactions(context);
        return running.startedBy(context.client().name(), running::warmUp);
    }

    private void warmUp() throws InterruptedException {
        var processes = Stream.generate(() -> add(TransactionProcess::new))
                .limit(PROCESSES)
                .toList();
        var prepared = new TransactionSetup(context, processes.get(1).session, processes.get(2).session).run();
        synchronized (shared) {
            generator = prepared;
        }
        // All start together, so that their transactions overlap.
        repeat(context.client().interval(), () -> processes.forEach(SerialProcess::wake));
        if (!context.time().until(WARM_UP, SHORTEST_INTERVAL, this::warmedUp)) {
            throw new Problem(
                    "not every process of '" + context.client().name() + "' committed a transaction within "
                            + Words.of(WARM_UP),
                    "The report's timeline has their errors.");
        }
    }

    private boolean warmedUp() {
        synchronized (shared) {
            return broken || (!committed.isEmpty() && served.size() == PROCESSES);
        }
    }

    @Override
    protected Optional<FinalReader<?, ?>> finalReader() {
        synchronized (shared) {
            if (finalReads == null && generator != null) {
                finalReads = new FinalTransactions(context, generator.keys(), generator.missing(), committed);
            }
            return Optional.ofNullable(finalReads);
        }
    }

    private final class TransactionProcess extends SerialProcess<List<MicroOp>, TransactionReply> {
        private final int number;
        private final TransactionSession session;

        TransactionProcess(int number) {
            super(context.time(), TransactionReply::of);
            this.number = number;
            // After a failover, new connections reach the new leader while the others may stay with the old one.
            session = context.session(number == 1 ? Op.Connection.NEW : Op.Connection.REUSED);
        }

        @Override
        protected Optional<List<MicroOp>> next() {
            synchronized (shared) {
                return broken ? Optional.empty() : Optional.of(generator.next());
            }
        }

        @Override
        protected CompletionStage<TransactionReply> send(List<MicroOp> ops) {
            return session.run(context.request(ops));
        }

        @Override
        protected void ended(List<MicroOp> ops, long sent, TransactionReply reply, boolean afterStop) {
            synchronized (shared) {
                var transaction = context.entry(number, TransactionRole.CONCURRENT, ops, sent, reply);
                context.recorder().record(transaction);
                generator.ended(transaction);
                if (reply.ok()) {
                    served.add(number);
                    transaction.ops().stream()
                            .filter(op -> !op.reads())
                            .forEach(write -> committed.add(transaction.ended()));
                } else if (!afterStop && !broken) {
                    report(transaction, reply.error());
                }
            }
        }

        /** The history entry has no error message, so the first of each kind goes on the timeline. */
        private void report(Transaction transaction, String error) {
            if (reportedErrors.size() < MOST_REPORTED_ERRORS && reportedErrors.add(error.replaceAll("\\d+", ""))) {
                context.recorder()
                        .record(new Entry.Observed(
                                transaction.ended(),
                                "transactions",
                                context.client().name(),
                                error));
            }
        }

        /** The other processes start no further transaction. */
        @Override
        protected void failed(String why) {
            synchronized (shared) {
                if (!broken) {
                    var because = "a transaction of '" + context.client().name() + "' failed: " + why;
                    context.recorder().record(new Entry.Voided(context.time().nanos(), because, Reason.CLIENT_FAILED));
                }
                broken = true;
            }
        }

        @Override
        protected void disconnect() {
            session.close();
        }
    }
}
