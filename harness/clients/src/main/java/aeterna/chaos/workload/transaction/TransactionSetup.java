package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.client.TransactionStore.TransactionSession;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.Words;
import aeterna.chaos.workload.LedgerReader;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Prepares a workload before the fault. It tests the client first, so that a defect of the client is not blamed on the database. */
final class TransactionSetup {
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final TransactionContext context;
    private final TransactionSession writer;
    private final TransactionSession reader;
    private int unusedKey;

    TransactionSetup(TransactionContext context, TransactionSession writer, TransactionSession reader) {
        this.context = context;
        this.writer = writer;
        this.reader = reader;
    }

    /** Returns the source of the workload's transactions. */
    TransactionGenerator run() throws InterruptedException {
        try {
            context.store().prepare();
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception failed) {
            throw new Problem(
                    "the client '" + context.client().name() + "' cannot create its table: " + Words.withCause(failed),
                    "Connect to the primary, as a user that may create tables.",
                    failed);
        }
        var random = new Random(context.keyPrefix().hashCode());
        if (context.workload() == TransactionWorkload.LIST_APPEND) {
            test(key -> List.of(MicroOp.append(key, 2), MicroOp.append(key, 1)), List.of(2L, 1L));
            return new ListAppendGenerator(unusedKey, random);
        }
        test(key -> List.of(MicroOp.add(key, 5), MicroOp.add(key, -7)), List.of(-2L));
        var opening = commit(TransferGenerator::opening);
        context.recorder().record(opening);
        var first = opening.ops().get(0);
        awaitVisible(first.key(), List.of(first.value()));
        return new TransferGenerator(first.key(), random);
    }

    private void test(Function<Integer, List<MicroOp>> writes, List<Long> expected) throws InterruptedException {
        var test = commit(key -> Stream.concat(
                        writes.apply(key).stream(), Stream.of(MicroOp.read(key), MicroOp.read(key + 1)))
                .toList());
        if (!test.committedReads().stream().map(MicroOp::result).toList().equals(List.of(expected, List.<Long>of()))) {
            throw problem("returned wrong reads for new keys: " + String.join("; ", test.actions()));
        }
        awaitVisible(test.ops().get(0).key(), expected);
    }

    /** Each attempt gets unused keys, because an earlier one may still commit. */
    private Transaction commit(Function<Integer, List<MicroOp>> fromKey) throws InterruptedException {
        var began = context.time().nanos();
        while (true) {
            var ops = fromKey.apply(unusedKey);
            unusedKey = 1 + ops.stream().mapToInt(MicroOp::key).max().orElseThrow();
            var sent = context.time().nanos();
            var reply = context.await(writer, ops);
            if (reply.ok()) {
                return context.entry(0, TransactionRole.OPENING, ops, sent, reply);
            }
            if (sent - began > TIMEOUT.toNanos()) {
                throw problem("cannot commit at " + context.isolation().sql() + ": " + reply.error());
            }
            context.time().pause(RETRY);
        }
    }

    private void awaitVisible(int key, List<Long> expected) throws InterruptedException {
        Predicate<TransactionReply> visible = reply -> reply.reads().equals(List.of(expected));
        var last = context.time()
                .until(
                        LedgerReader.LONGEST_LAG,
                        RETRY,
                        () -> context.await(reader, List.of(MicroOp.read(key))),
                        visible);
        if (!visible.test(last)) {
            throw problem("committed " + expected + ", but a second session "
                    + (last.ok() ? "read " + last.reads().get(0) : "failed: " + last.error()));
        }
    }

    private Problem problem(String what) {
        return new Problem(
                "the client '" + context.client().name() + "' " + what,
                "Check the client and its database. See docs/guides/stores.md.");
    }
}
