package aeterna.chaos.workload.transaction;

import aeterna.chaos.model.MicroOp;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transfers between two of six accounts, and reads of all of them. A balance may become negative. */
public record TransferGenerator(int firstKey, Random random) implements TransactionGenerator {
    private static final int ACCOUNTS = 6;
    private static final int BALANCE = 100;
    private static final int LARGEST_AMOUNT = 20;

    /** The transaction that opens the accounts. */
    public static List<MicroOp> opening(int firstKey) {
        return IntStream.range(firstKey, firstKey + ACCOUNTS)
                .mapToObj(key -> MicroOp.add(key, BALANCE))
                .toList();
    }

    @Override
    public List<MicroOp> next() {
        if (random.nextBoolean()) {
            return keys().stream().map(MicroOp::read).toList();
        }
        var from = random.nextInt(ACCOUNTS);
        var to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        var amount = 1 + random.nextInt(LARGEST_AMOUNT);
        return Stream.of(MicroOp.add(firstKey + from, -amount), MicroOp.add(firstKey + to, amount))
                .sorted(Comparator.comparingInt(MicroOp::key))
                .toList();
    }

    @Override
    public List<Integer> keys() {
        return IntStream.range(firstKey, firstKey + ACCOUNTS).boxed().toList();
    }

    @Override
    public ToIntFunction<MicroOp> missing() {
        return read -> read.result().isEmpty() ? 1 : 0;
    }
}
