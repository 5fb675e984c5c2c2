package aeterna.chaos.workload.transaction;

import aeterna.chaos.consistency.transaction.AppendIndex;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transactions of up to four reads and appends on four lists. A full list is replaced by a new one, so that reads stay short. */
public final class ListAppendGenerator implements TransactionGenerator {
    private static final int ACTIVE_KEYS = 4;
    private static final int MOST_OPERATIONS = 4;

    /** Aborted appends do not count, so the lists from before an outage are still in use after it. */
    private static final int APPENDS_PER_KEY = 16;

    private final Random random;
    private final List<Integer> active = new ArrayList<>();
    private final Map<Integer, Long> lastValues = new TreeMap<>();
    private final Map<Integer, Integer> lengths = new HashMap<>();
    private final List<Transaction> maybeCommitted = new ArrayList<>();

    public ListAppendGenerator(int firstKey, Random random) {
        this.random = random;
        IntStream.range(firstKey, firstKey + ACTIVE_KEYS).forEach(active::add);
    }

    @Override
    public List<MicroOp> next() {
        var size = 2 + random.nextInt(MOST_OPERATIONS - 1);
        var ops = new ArrayList<MicroOp>();
        Stream.generate(this::anyKey)
                .limit(random.nextInt(size + 1))
                .sorted()
                .forEachOrdered(key -> ops.add(MicroOp.append(key, lastValues.merge(key, 1L, Long::sum))));
        while (ops.size() < size) {
            ops.add(random.nextInt(ops.size() + 1), MicroOp.read(anyKey()));
        }
        return ops;
    }

    private int anyKey() {
        return active.get(random.nextInt(ACTIVE_KEYS));
    }

    @Override
    public void ended(Transaction transaction) {
        if (transaction.aborted()) {
            return;
        }
        maybeCommitted.add(transaction);
        for (var op : transaction.ops()) {
            if (!op.reads() && lengths.merge(op.key(), 1, Integer::sum) == APPENDS_PER_KEY) {
                active.set(active.indexOf(op.key()), Collections.max(active) + 1);
            }
        }
    }

    @Override
    public List<Integer> keys() {
        return List.copyOf(lastValues.keySet());
    }

    @Override
    public ToIntFunction<MicroOp> missing() {
        var index = new AppendIndex(maybeCommitted);
        return read -> (int) index.required(read.key()).stream()
                .filter(value -> !read.result().contains(value))
                .count();
    }
}
