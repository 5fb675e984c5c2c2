package aeterna.chaos.consistency;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** The operations on one key to which a single writer writes increasing numbers. Every check takes O(n log n) time. */
public final class KeySequence {
    private final List<KeyOp> writes = new ArrayList<>();
    private final long[] values;
    /** The successful reads of an absent key or a written value, in the order of sending. */
    private final List<KeyOp> reads = new ArrayList<>();

    private final List<KeyOp> unwritten = new ArrayList<>();
    private final boolean orderly;

    /** Takes the operations on one key, in any order. */
    public KeySequence(List<KeyOp> ops) {
        var returned = new ArrayList<KeyOp>();
        for (var op : ops) {
            if (op.mayWrite()) {
                writes.add(op);
            } else if (op.ok()) {
                returned.add(op);
            }
        }
        writes.sort(Comparator.comparingLong(KeyOp::value).thenComparingLong(KeyOp::sent));
        values = writes.stream().mapToLong(KeyOp::value).toArray();
        returned.sort(Comparator.comparingLong(KeyOp::sent));
        for (var read : returned) {
            var written = read.value() == KeyOp.ABSENT
                    || writeOf(read)
                            .filter(write -> write.sent() <= read.ended())
                            .isPresent();
            (written ? reads : unwritten).add(read);
        }
        var inOrder = values.length == 0 || values[0] > KeyOp.ABSENT;
        for (var index = 1; index < values.length; index++) {
            var previous = writes.get(index - 1);
            inOrder &= previous.ok()
                    && previous.value() < values[index]
                    && previous.ended() <= writes.get(index).sent();
        }
        orderly = inOrder;
    }

    /**
     * Whether the writer wrote increasing numbers one at a time, and none after an unknown write. Otherwise a lower value may be the
     * newer one, and only {@link #unwritten()} is meaningful.
     */
    public boolean orderly() {
        return orderly;
    }

    /** The write of the value that an operation read or wrote. */
    public Optional<KeyOp> writeOf(KeyOp op) {
        var index = SortedLongs.countBelow(values, values.length, op.value());
        return index < values.length && values[index] == op.value() ? Optional.of(writes.get(index)) : Optional.empty();
    }

    /** The successful reads that are not {@link #unwritten()}, in the order of sending. */
    public List<KeyOp> reads() {
        return List.copyOf(reads);
    }

    /** The reads of a value whose write was refused, was sent only after the read, or does not exist. */
    public List<KeyOp> unwritten() {
        return List.copyOf(unwritten);
    }

    /** The reads that were sent after a newer value had been acknowledged or read, each with the first such operation. */
    public List<Anomaly> stale() {
        // For each write, the first operation to end that shows that the key has reached at least its value.
        var known = new KeyOp[values.length + 1];
        for (var read : reads) {
            var index = Arrays.binarySearch(values, read.value());
            if (index >= 0) {
                known[index] = earlier(known[index], read);
            }
        }
        for (var index = values.length - 1; index >= 0; index--) {
            var write = writes.get(index);
            known[index] = earlier(earlier(write.ok() ? write : null, known[index]), known[index + 1]);
        }
        var stale = new ArrayList<Anomaly>();
        for (var read : reads) {
            var newer = known[read.value() == KeyOp.ABSENT ? 0 : Arrays.binarySearch(values, read.value()) + 1];
            if (newer != null && newer.ended() < read.sent()) {
                stale.add(new Anomaly(newer, read));
            }
        }
        return stale;
    }

    private static KeyOp earlier(KeyOp one, KeyOp other) {
        return one == null || (other != null && other.ended() < one.ended()) ? other : one;
    }

    /** The reads that returned less than an earlier read of the same process. Final reads do not count. */
    public List<Anomaly> backwards() {
        var highest = new HashMap<Integer, KeyOp>();
        var backwards = new ArrayList<Anomaly>();
        for (var read : reads) {
            if (read.function() == KeyFunction.READ) {
                var before = highest.get(read.process());
                if (before == null || read.value() >= before.value()) {
                    highest.put(read.process(), read);
                } else if (before.ended() <= read.sent()) {
                    backwards.add(new Anomaly(before, read));
                }
            }
        }
        return backwards;
    }

    /** The last successful final read. */
    public Optional<KeyOp> finalRead() {
        return reads.stream()
                .filter(read -> read.function() == KeyFunction.FINAL_READ)
                .reduce((earlier, later) -> later);
    }

    /** The final read with the highest value that was read before it, if that value is gone. */
    public Optional<Anomaly> gone() {
        return finalRead()
                .flatMap(last -> reads.stream()
                        .filter(read -> read.ended() <= last.sent() && read.value() > last.value())
                        .max(Comparator.comparingLong(KeyOp::value))
                        .map(seen -> new Anomaly(seen, last)));
    }
}
