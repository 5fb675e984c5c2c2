package aeterna.chaos.model;

/**
 * One read, write or compare-and-set of a number under a key, as the client saw it. The consistency promises judge these entries.
 * They do not count towards availability; see {@link Op}. Moments are nanoseconds on the run's monotonic clock.
 *
 * @param client the client's name; keys of different clients are unrelated
 * @param workload how the client uses the key
 * @param process the client's worker, which sends one operation at a time
 * @param key a key that is {@linkplain #ABSENT absent} when the experiment begins
 * @param function what the operation does
 * @param expected the value that a compare-and-set requires; otherwise 0
 * @param value the value to write, from 1, or the value that a successful read returned
 * @param sent no later than the moment at which the request left the client
 * @param ended no earlier than the moment at which the response arrived or the client gave up
 * @param outcome how it ended
 * @param instance the instance that it was sent to, such as a pod's name; empty if a Service chose one
 */
public record KeyOp(
        String client,
        KeyWorkload workload,
        int process,
        String key,
        KeyFunction function,
        long expected,
        long value,
        long sent,
        long ended,
        KeyOutcome outcome,
        String instance)
        implements Entry {
    /** The value of a key that does not exist. */
    public static final long ABSENT = 0;

    /** The value of a read that returned something other than a positive number. No client writes it. */
    public static final long GARBLED = -1;

    /** @throws IllegalArgumentException if it ends before it was sent, or has an outcome that its function cannot have */
    public KeyOp {
        if (ended < sent) {
            throw new IllegalArgumentException("an operation on the key " + key + " ends before it was sent");
        }
        if (outcome == KeyOutcome.MISMATCH
                && function != KeyFunction.CAS
                && !(function == KeyFunction.WRITE && value == ABSENT)) {
            throw new IllegalArgumentException("only a compare-and-set or a delete can end with a mismatch");
        }
        // A history that is read from a file would otherwise hold one copy of each name for each operation.
        client = client.intern();
        key = key.intern();
        instance = instance.intern();
    }

    /** How a client uses a key. */
    public enum KeyWorkload {
        /** One process writes increasing numbers, and others read them. */
        SEQUENCE,
        /** Several processes read, write and compare-and-set. */
        REGISTER,
        /** Several processes overwrite and delete keys, which are read only at the end. A delete is a write of {@link #ABSENT}. */
        OVERWRITE
    }

    /** What an operation does. */
    public enum KeyFunction {
        READ,
        /** A read of the authoritative value, after the fault was removed and the writers stopped. */
        FINAL_READ,
        WRITE,
        CAS
    }

    /** How an operation ended. */
    public enum KeyOutcome {
        OK,
        /** The store found another value than the expected one, or no key to delete, and changed nothing. */
        MISMATCH,
        /** It certainly had no effect, and shows nothing about the value. */
        FAIL,
        /** It may take effect at any time after it was sent, or never. */
        UNKNOWN
    }

    /** Whether it is a read or a final read. */
    public boolean reads() {
        return function == KeyFunction.READ || function == KeyFunction.FINAL_READ;
    }

    public boolean ok() {
        return outcome == KeyOutcome.OK;
    }

    /** Whether it stored its value, or may have. */
    public boolean mayWrite() {
        return !reads() && (ok() || outcome == KeyOutcome.UNKNOWN);
    }

    /** A copy with another function and outcome. */
    public KeyOp as(KeyFunction other, KeyOutcome result) {
        return new KeyOp(
                client,
                workload,
                process,
                key,
                other,
                other == KeyFunction.CAS ? expected : 0,
                value,
                sent,
                ended,
                result,
                instance);
    }

    /** The sender and the instance, such as {@code process 2 on db-1}. */
    public String origin() {
        return "process " + process + (instance.isEmpty() ? "" : " on " + instance);
    }

    /** What it did, such as {@code read 3} or {@code cas 3 to 4 (unknown)}. */
    public String action() {
        var action = switch (function) {
            case READ -> ok() ? "read " + text(value) : "read";
            case FINAL_READ -> ok() ? "final read " + text(value) : "final read";
            case WRITE -> value == ABSENT ? "delete" : "write " + text(value);
            case CAS -> "cas " + text(expected) + " to " + text(value);
        };
        return switch (outcome) {
            case OK -> action;
            case MISMATCH -> action + " (mismatch)";
            case FAIL -> action + " (failed)";
            case UNKNOWN -> action + " (unknown)";
        };
    }

    private static String text(long value) {
        return value == ABSENT ? "absent" : value == GARBLED ? "garbled" : Long.toString(value);
    }

    @Override
    public long at() {
        return ended;
    }
}
