package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.workload.Arrivals;
import aeterna.chaos.workload.FinalReader;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/** Reads every key of a transaction workload. A read that lacks committed values may be lag. Thread-safe. */
final class FinalTransactions extends FinalReader<List<MicroOp>, TransactionReply> {
    /** At least the number of accounts, which one transaction must read together. */
    private static final int KEYS_PER_TRANSACTION = 16;

    private final TransactionContext context;
    private final ToIntFunction<MicroOp> missing;
    private final Set<List<MicroOp>> pending = new LinkedHashSet<>();
    private final Map<List<MicroOp>, Integer> fewestMissing = new HashMap<>();
    private final Map<List<MicroOp>, Transaction> incomplete = new LinkedHashMap<>();
    private final List<Long> committed;

    private long lastAnswer;

    /** @param committed when each write was acknowledged, in that order */
    FinalTransactions(
            TransactionContext context, List<Integer> keys, ToIntFunction<MicroOp> missing, List<Long> committed) {
        super(context.client().name(), context.time(), context.recorder(), TransactionReply::of);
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

    @Override
    protected Collection<List<MicroOp>> pending() {
        return pending;
    }

    @Override
    protected ReadChannel<List<MicroOp>, TransactionReply> connect() {
        var session = context.store().finalSession(context.client().deadline());
        return new ReadChannel<>(reads -> context.await(session, reads), session::close, false);
    }

    @Override
    protected void ended(List<MicroOp> reads, long sent, TransactionReply reply) throws IOException {
        var transaction = context.entry(0, TransactionRole.FINAL_READ, reads, sent, reply);
        if (!reply.ok()) {
            failed(transaction, sent - lastAnswer, reply.error());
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
    @Override
    protected void giveUp() {
        incomplete.values().stream()
                .filter(read -> !arrivals.awaited(read.sent(), () -> 0))
                .forEach(context.recorder()::record);
        incomplete.clear();
        pending.clear();
    }
}
