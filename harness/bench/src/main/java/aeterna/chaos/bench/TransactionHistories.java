package aeterna.chaos.bench;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.mutation.ModelDatabase;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.workload.transaction.ListAppendGenerator;
import aeterna.chaos.workload.transaction.TransactionGenerator;
import aeterna.chaos.workload.transaction.TransferGenerator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Seeded histories of the real transaction generators on a model database. */
final class TransactionHistories {
    private static final int PROCESSES = 8;

    private final ModelDatabase database = new ModelDatabase();
    private final List<Entry> entries = new ArrayList<>();
    private final TransactionWorkload workload;
    private final IsolationLevel provided;
    private long now;

    private record OpenTransaction(List<MicroOp> ops, Map<Integer, List<Long>> snapshot, long sent) {}

    private TransactionHistories(TransactionWorkload workload, IsolationLevel provided) {
        this.workload = workload;
        this.provided = provided;
        entries.add(Trials.began(new SimulatedTime(), "transactions"));
    }

    /** A history with that many commits, besides the aborted transactions and the final reads. */
    static History generated(TransactionWorkload workload, IsolationLevel provided, int commits) {
        return new TransactionHistories(workload, provided).generate(commits);
    }

    /** A history whose only cycle passes through every transaction: the worst case for finding a short one. */
    static History ring(int commits) {
        var history = new TransactionHistories(TransactionWorkload.LIST_APPEND, IsolationLevel.SNAPSHOT_ISOLATION);
        IntStream.range(0, commits)
                .mapToObj(key -> history.begin(List.of(MicroOp.read(key), MicroOp.append((key + 1) % commits, 1))))
                .toList()
                .forEach(open -> history.end(0, TransactionRole.CONCURRENT, open));
        return new History(history.entries);
    }

    private History generate(int commits) {
        var random = new Random(1);
        var transfers = workload == TransactionWorkload.TRANSFERS;
        TransactionGenerator generator =
                transfers ? new TransferGenerator(0, random) : new ListAppendGenerator(0, random);
        if (transfers) {
            end(0, TransactionRole.OPENING, begin(TransferGenerator.opening(0)));
        }
        var open = new HashMap<Integer, OpenTransaction>();
        var committed = 0;
        while (committed < commits) {
            var process = 1 + random.nextInt(PROCESSES);
            var ending = open.remove(process);
            if (ending == null) {
                open.put(process, begin(generator.next()));
            } else {
                var transaction = end(process, TransactionRole.CONCURRENT, ending);
                generator.ended(transaction);
                committed += transaction.ok() ? 1 : 0;
            }
        }
        entries.add(new Entry.Injecting(now / 2, new Injected(BlastRadius.none(), List.of())));
        entries.add(new Entry.PhaseBegan(now, Phase.READ_BACK));
        generator.keys().stream()
                .map(MicroOp::read)
                .collect(Collectors.groupingBy(read -> read.key() / 16))
                .values()
                .forEach(reads -> end(0, TransactionRole.FINAL_READ, begin(reads)));
        return new History(entries);
    }

    private OpenTransaction begin(List<MicroOp> ops) {
        return new OpenTransaction(ops, database.snapshot(ops), ++now);
    }

    private Transaction end(int process, TransactionRole role, OpenTransaction open) {
        var reply = database.commit(open.ops(), open.snapshot(), provided);
        var transaction = new Transaction(
                "db",
                workload,
                provided.requested(),
                "k",
                process,
                role,
                reply.completed(open.ops()),
                open.sent(),
                ++now,
                reply.outcome());
        entries.add(transaction);
        return transaction;
    }
}
