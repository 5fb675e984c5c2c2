package aeterna.chaos.model;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One operation of a {@link Transaction}. Each key holds a list of numbers, which starts empty. A balance is a list of one number.
 *
 * @param value the number to append or add; 0 for a read
 * @param result what a read returned, if its transaction committed; otherwise empty
 */
public record MicroOp(MicroFunction function, int key, long value, List<Long> result) {
    /** Stands for stored text that is not a number. No client writes it. */
    public static final long GARBLED = Long.MIN_VALUE;

    public MicroOp {
        result = List.copyOf(result);
    }

    /** What an operation does. */
    public enum MicroFunction {
        READ,
        /** Appends a number that is unique for the key. */
        APPEND,
        /** Reads a balance, and writes the sum in a second statement. Only the isolation level prevents a lost update. */
        ADD
    }

    public static MicroOp read(int key) {
        return read(key, List.of());
    }

    public static MicroOp read(int key, List<Long> result) {
        return new MicroOp(MicroFunction.READ, key, 0, result);
    }

    public static MicroOp append(int key, long value) {
        return new MicroOp(MicroFunction.APPEND, key, value, List.of());
    }

    public static MicroOp add(int key, long amount) {
        return new MicroOp(MicroFunction.ADD, key, amount, List.of());
    }

    public boolean reads() {
        return function == MicroFunction.READ;
    }

    /** A stored number, for display. */
    public static String text(long value) {
        return value == GARBLED ? "garbled" : Long.toString(value);
    }

    /** Such as {@code append 3 to k7} or {@code read k7 = [1 2]}. */
    String action(boolean committed) {
        return switch (function) {
            case READ ->
                "read k" + key
                        + (committed
                                ? result.stream().map(MicroOp::text).collect(Collectors.joining(" ", " = [", "]"))
                                : "");
            case APPEND -> "append " + value + " to k" + key;
            case ADD -> "add " + value + " to k" + key;
        };
    }
}
