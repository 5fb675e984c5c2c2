package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.Reply;
import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.client.TransactionStore.TransactionSession;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.workload.Arrivals;
import aeterna.chaos.workload.LedgerReader;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/**
 * Reads every key after the processes have stopped. {@link LedgerReader} repeats the attempt. A read that lacks committed values is
 * repeated for as long as {@link Arrivals} takes that for lag. Thread-safe.
 */
final class FinalTransactions {
    /** At least the number of accounts, which one transaction must read together. */
    private static final int KEYS_PER_TRANSACTION = 16;

    /** How long failing reads are repeated. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final TransactionContext context;
    private final ToIntFunction<MicroOp> missing;
    private final Set<List<MicroOp>> pending = new LinkedHashSet<>();
    private final Map<List<MicroOp>, Integer> fewestMissing = new HashMap<>();
    private final Map<List<MicroOp>, Transaction> incomplete = new LinkedHashMap<>();
    private final List<Long> committed;
    private final Arrivals arrivals = new Arrivals();
    private final Object attempt = new Object();
    private TransactionSession session;
    private long lastAnswer;

    /** @param committed when each write was acknowledged, in that order */
    FinalTransactions(
            TransactionContext context, List<Integer> keys, ToIntFunction<MicroOp> missing, List<Long> committed) {
        this.committed = committed;
        this.context = context;
        this.missing = missing;
        for (var from = 0; from < keys.size(); from += KEYS_PER_TRANSACTION) {
            pending.add(keys.subList(from, Math.min(keys.size(), from + KEYS_PER_TRANSACTION)).stream()
                    .map(MicroOp::read)
                    .toList());
        }
        lastAnswer = context.time().nanos();
    }

    synchronized boolean unfinished() {
        return !pending.isEmpty();
    }

    /** @throws IOException if a read failed, and may be repeated */
    void read() throws IOException, InterruptedException {
        // An attempt that timed out may still be running, and a session runs one transaction at a time.
        synchronized (attempt) {
            for (var reads : remaining()) {
                var sent = context.time().nanos();
                var open = session();
                if (open.isPresent()) {
                    ended(reads, sent, send(open.get(), reads));
                }
            }
        }
    }

    private synchronized List<List<MicroOp>> remaining() {
        return List.copyOf(pending);
    }

    /** New connections, so that a repeated read may reach another pod. Empty if nothing is left to read. */
    private synchronized Optional<TransactionSession> session() {
        if (pending.isEmpty()) {
            return Optional.empty();
        }
        if (session == null) {
            session = context.store().finalSession(context.client().deadline());
        }
        return Optional.of(session);
    }

    private TransactionReply send(TransactionSession open, List<MicroOp> reads) throws InterruptedException {
        try {
            return context.await(open, reads);
        } catch (InterruptedException stopped) {
            disconnect();
            throw stopped;
        } catch (Problem broken) {
            disconnect();
            return TransactionReply.of(Reply.fail(broken.getMessage()));
        }
    }

    private synchronized void ended(List<MicroOp> reads, long sent, TransactionReply reply) throws IOException {
        if (!pending.contains(reads)) {
            return;
        }
        var transaction = context.entry(0, TransactionRole.FINAL_READ, reads, sent, reply);
        if (!reply.ok()) {
            if (sent - lastAnswer < TIMEOUT.toNanos()) {
                throw new IOException("the final read of " + context.client().name() + " failed: " + reply.error());
            }
            context.recorder().record(transaction);
            giveUp();
            return;
        }
        lastAnswer = transaction.ended();
        var lacking = transaction.ops().stream().mapToInt(missing).sum();
        if (lacking < fewestMissing.getOrDefault(reads, Integer.MAX_VALUE)) {
            fewestMissing.put(reads, lacking);
            arrivals.arrived(transaction.ended());
        }
        incomplete.put(reads, transaction);
        if (lacking == 0 || !arrivals.awaited(sent, this::pause)) {
            context.recorder().record(transaction);
            pending.remove(reads);
            incomplete.remove(reads);
        }
    }

    /** A lagging replica lacks the newest writes. */
    private long pause() {
        var visible = committed.size()
                - fewestMissing.values().stream().mapToInt(Integer::intValue).sum();
        return visible <= 0 || visible == committed.size()
                ? 0
                : Arrivals.pause(committed.get(visible - 1), LongStream.of(committed.get(visible)));
    }

    /** An incomplete read stands unless values were still arriving. Otherwise its keys have no final read. */
    private synchronized void giveUp() {
        incomplete.values().stream()
                .filter(read -> !arrivals.awaited(read.sent(), () -> 0))
                .forEach(context.recorder()::record);
        incomplete.clear();
        pending.clear();
    }

    private void disconnect() {
        TransactionSession open;
        synchronized (this) {
            open = session;
            session = null;
        }
        if (open != null) {
            open.close();
        }
    }

    void close() {
        giveUp();
        disconnect();
    }
}
