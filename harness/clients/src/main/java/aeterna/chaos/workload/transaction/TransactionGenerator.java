package aeterna.chaos.workload.transaction;

import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Transaction;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Chooses the transactions of a workload. Each writes its keys in ascending order, because PostgreSQL takes a second to detect a
 * deadlock and little would commit. Not thread-safe.
 */
public interface TransactionGenerator {
    List<MicroOp> next();

    /** Receives each transaction that has ended. */
    default void ended(Transaction transaction) {}

    /** The keys that need a final read. */
    List<Integer> keys();

    /** Counts the committed values that a final read lacks. To be called after the last transaction has ended. */
    ToIntFunction<MicroOp> missing();
}
