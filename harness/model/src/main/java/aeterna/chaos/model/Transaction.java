package aeterna.chaos.model;

import java.util.List;
import java.util.Set;

/**
 * One transaction, as the client saw it. The promises {@code isolation} and {@code transfers} judge these entries. They do not count
 * towards availability, because a sound database aborts conflicting transactions.
 *
 * @param keyPrefix the database stores each key as this prefix and the key's number
 * @param process the client's worker, which runs one transaction at a time
 * @param outcome OK if it committed, FAIL if it certainly did not, and otherwise UNKNOWN
 */
public record Transaction(
        String client,
        TransactionWorkload workload,
        SqlIsolation isolation,
        String keyPrefix,
        int process,
        TransactionRole role,
        List<MicroOp> ops,
        long sent,
        long ended,
        Op.Outcome outcome)
        implements Entry {
    public Transaction {
        // A history that is read from a file would otherwise hold one copy of each name for each transaction.
        client = client.intern();
        keyPrefix = keyPrefix.intern();
        ops = List.copyOf(ops);
    }

    /** How a client uses its keys. */
    public enum TransactionWorkload {
        LIST_APPEND,
        TRANSFERS
    }

    /** The part of the workload that a transaction belongs to. */
    public enum TransactionRole {
        /** Opens the accounts, before any other transaction. */
        OPENING,
        CONCURRENT,
        /** Reads keys after the fault was removed and all other transactions were recorded. */
        FINAL_READ
    }

    public boolean ok() {
        return outcome == Op.Outcome.OK;
    }

    public boolean aborted() {
        return outcome == Op.Outcome.FAIL;
    }

    public boolean writes() {
        return !ops.stream().allMatch(MicroOp::reads);
    }

    public boolean finalRead() {
        return role == TransactionRole.FINAL_READ;
    }

    /** Its reads, if it committed. The reads of any other transaction prove nothing. */
    public List<MicroOp> committedReads() {
        return ok() ? ops.stream().filter(MicroOp::reads).toList() : List.of();
    }

    /** A copy with only the operations on those keys. */
    public Transaction only(Set<Integer> keys) {
        var kept = ops.stream().filter(op -> keys.contains(op.key())).toList();
        return new Transaction(client, workload, isolation, keyPrefix, process, role, kept, sent, ended, outcome);
    }

    /** Such as {@code process 2, committed}. */
    public String origin() {
        return switch (role) {
            case OPENING -> "opening";
            case FINAL_READ -> "final read";
            case CONCURRENT ->
                "process " + process + ", " + (ok() ? "committed" : aborted() ? "aborted" : "outcome unknown");
        };
    }

    /** Its operations, for display. */
    public List<String> actions() {
        return ops.stream().map(op -> op.action(ok())).toList();
    }

    @Override
    public long at() {
        return ended;
    }
}
