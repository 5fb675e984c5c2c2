package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.Reply;
import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.client.TransactionStore.TransactionSession;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.ClientCalls;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.process.ClientProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The processes of one transaction workload, from their first transaction to the final reads. Thread-safe. */
final class RunningTransactions implements Workload.Running {
    private static final int PROCESSES = 4;

    /** Each transaction is kept in memory, and each of a container client goes through Docker. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(20);

    /** Conflicts must not flood the timeline. */
    private static final int MOST_REPORTED_ERRORS = 15;

    private final TransactionContext context;
    private final List<TransactionProcess> processes = new ArrayList<>();
    private final Set<String> reportedErrors = new HashSet<>();
    private final List<Long> committed = new ArrayList<>();
    private TransactionGenerator generator;
    private FinalTransactions finalReads;
    private Timekeeper.Repeating ticks = () -> {};
    private boolean wrote;
    private boolean stopped;

    RunningTransactions(TransactionContext context) {
        this.context = context;
        for (var number = 1; number <= PROCESSES; number++) {
            // After a failover, new connections reach the new leader while the others may stay with the old one.
            processes.add(new TransactionProcess(
                    number, context.session(number == 1 ? Op.Connection.NEW : Op.Connection.REUSED)));
        }
    }

    /** Returns when each process has committed, and one of them a write. */
    void start() throws InterruptedException {
        var time = context.time();
        var prepared = new TransactionSetup(context, processes.get(1).session, processes.get(2).session).run();
        synchronized (this) {
            generator = prepared;
            // All start together, so that their transactions overlap.
            ticks = time.every(
                    Duration.ZERO,
                    Collections.max(List.of(context.client().interval(), SHORTEST_INTERVAL)),
                    () -> processes.forEach(process -> time.at(time.nanos(), () -> begin(process))));
        }
        if (!time.until(ClientProcess.STARTUP, SHORTEST_INTERVAL, this::warmedUp)) {
            throw new Problem(
                    "not every process of '" + context.client().name() + "' committed a transaction within "
                            + Words.of(ClientProcess.STARTUP),
                    "The report's timeline has their errors.");
        }
    }

    private synchronized boolean warmedUp() {
        return stopped || (wrote && processes.stream().allMatch(process -> process.served));
    }

    private void begin(TransactionProcess process) {
        List<MicroOp> ops;
        synchronized (this) {
            if (stopped || process.inFlight != null) {
                return;
            }
            ops = generator.next();
            process.inFlight = ops;
            process.sent = context.time().nanos();
        }
        var unused = ClientCalls.send(() -> process.session.run(context.request(ops)))
                .whenComplete((reply, broken) -> {
                    if (broken == null) {
                        end(process, reply);
                    } else {
                        fail(process, broken);
                    }
                });
    }

    private synchronized void end(TransactionProcess process, TransactionReply reply) {
        if (process.inFlight == null) {
            return;
        }
        var transaction =
                context.entry(process.number, TransactionRole.CONCURRENT, process.inFlight, process.sent, reply);
        process.inFlight = null;
        process.served |= reply.ok();
        wrote |= reply.ok() && transaction.writes();
        transaction.ops().stream()
                .filter(op -> reply.ok() && !op.reads())
                .forEach(write -> committed.add(transaction.ended()));
        context.recorder().record(transaction);
        generator.ended(transaction);
        // The history entry has no error message, so the first of each kind goes on the timeline.
        if (!reply.ok()
                && !stopped
                && reportedErrors.size() < MOST_REPORTED_ERRORS
                && reportedErrors.add(reply.error().replaceAll("\\d+", ""))) {
            context.recorder()
                    .record(new Entry.Observed(
                            transaction.ended(),
                            "transactions",
                            context.client().name(),
                            reply.error()));
        }
    }

    /** A broken client observes nothing more, which must not pass for a database that did nothing wrong. */
    private synchronized void fail(TransactionProcess process, Throwable broken) {
        if (!stopped) {
            var because = "a transaction of '" + context.client().name() + "' failed: " + ClientCalls.why(broken);
            context.recorder().record(new Entry.Voided(context.time().nanos(), because, Reason.CLIENT_FAILED));
        }
        stop();
        abandon(process);
    }

    /** A transaction in flight may still commit. Unless it is recorded, its values look as if nobody wrote them. */
    private void abandon(TransactionProcess process) {
        end(process, TransactionReply.of(Reply.unknown("abandoned")));
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        ticks.close();
    }

    @Override
    public synchronized boolean idle() {
        return stopped && processes.stream().allMatch(process -> process.inFlight == null);
    }

    /** The final reads are history entries of their own, and add nothing to the ledger. */
    @Override
    public List<Entry.ReadBack> readBack() throws IOException, InterruptedException {
        finish().orElseThrow().read();
        return List.of();
    }

    @Override
    public boolean mayFindMore() {
        return finish().orElseThrow().unfinished();
    }

    /** Ends the processes' part of the history. The result is empty if they never started. */
    private synchronized Optional<FinalTransactions> finish() {
        stop();
        processes.forEach(this::abandon);
        if (finalReads == null && generator != null) {
            finalReads = new FinalTransactions(context, generator.keys(), generator.missing(), committed);
        }
        return Optional.ofNullable(finalReads);
    }

    @Override
    public void close() {
        finish().ifPresent(FinalTransactions::close);
        // Removing a container takes a while, and the runner allows a few seconds for all of them.
        processes.parallelStream().forEach(process -> process.session.close());
    }

    private static final class TransactionProcess {
        private final int number;
        private final TransactionSession session;
        private List<MicroOp> inFlight;
        private long sent;
        private boolean served;

        TransactionProcess(int number, TransactionSession session) {
            this.number = number;
            this.session = session;
        }
    }
}
