package aeterna.chaos.consistency;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether the operations on one compare-and-set register are linearizable. It is a depth-first search for an order that
 * respects real time, with memoization, after Wing and Gong, and Lowe.
 *
 * <p>Completed operations are ranked by their end. A configuration has the rank of the first one that is not in the order yet, the
 * register's value, the concurrent operations that are in the order already, and the unknown writes that were used. Three rules prune
 * the search without changing its answer:
 *
 * <ul>
 *   <li>An operation that changes nothing enters the order as soon as it can.
 *   <li>An unknown write is used only if the next operation depends on it.
 *   <li>Values that nothing reads or expects are one value, and equal unknown writes are used in the order in which they were sent.
 * </ul>
 */
public final class RegisterSearch {
    /** The answer of a search. */
    public enum Linearizability {
        LEGAL,
        ILLEGAL,
        OUT_OF_STEPS,
        OUT_OF_MEMORY
    }

    /** The usual step limit. */
    public static final long MAX_STEPS = 1_000_000_000;

    /** The memory limit of a search. While its table doubles, it briefly needs half as much again. */
    public static final long MAX_BYTES = 128L << 20;

    private static final int UNOBSERVED = 0;
    private static final int ANY = -1;
    private static final int FREE = -1;

    private final StepBudget budget;
    private final long maxBytes;

    /** The completed operations by their end, then the unknown writes by their start. The arrays below have the same indices. */
    private final List<KeyOp> ops = new ArrayList<>();

    private final int completed;
    private final int initial;
    /** The value that an operation compares with, or {@link #ANY}. */
    private final int[] tests;
    /** The value that an operation stores, or {@link #ANY} if it stores none. */
    private final int[] stores;

    private final boolean[] mismatch;
    /** For an unknown write, the previous equal one, or {@link #FREE}. */
    private final int[] twin;
    /** For a completed operation, its bit in a configuration. Concurrent operations have different slots. */
    private final int[] slot;
    /** For each rank, the end of the unknown writes that were sent by then. */
    private final int[] unknownEnd;

    private int slots;
    /** For each rank and slot, the operation that is in flight when that rank ends, or {@link #FREE}. */
    private int[] inFlight;

    private int slotWords;
    private int rank;
    private int value;
    /** Whether the last step was an unknown write on which nothing has depended yet. */
    private boolean unneeded;
    /** Word 0 packs the three fields above. The bits of the slots follow, and then those of the unknown writes. */
    private long[] configuration;

    private int furthest;

    /** Prepares a search of the operations on one key, in any order. */
    public RegisterSearch(List<KeyOp> history, StepBudget budget, long maxBytes) {
        this.budget = budget;
        this.maxBytes = maxBytes;
        var unknown = new ArrayList<KeyOp>();
        for (var op : history) {
            if (op.ok() || op.outcome() == KeyOutcome.MISMATCH) {
                ops.add(op);
            } else if (op.mayWrite()) {
                unknown.add(op);
            }
        }
        completed = ops.size();
        ops.sort(Comparator.comparingLong(KeyOp::ended));
        unknown.sort(Comparator.comparingLong(KeyOp::sent));
        ops.addAll(unknown);
        tests = new int[ops.size()];
        stores = new int[ops.size()];
        mismatch = new boolean[ops.size()];
        twin = new int[ops.size()];
        slot = new int[completed];
        unknownEnd = new int[completed];
        initial = numberValues().getOrDefault(KeyOp.ABSENT, UNOBSERVED);
        budget.spend(history.size());
    }

    private Map<Long, Integer> numberValues() {
        var numbers = new HashMap<Long, Integer>();
        for (var index = 0; index < ops.size(); index++) {
            var op = ops.get(index);
            mismatch[index] = op.outcome() == KeyOutcome.MISMATCH;
            tests[index] = op.function() == KeyFunction.WRITE
                    ? ANY
                    : numbers.computeIfAbsent(op.reads() ? op.value() : op.expected(), first -> numbers.size() + 1);
        }
        var latest = new HashMap<List<Integer>, Integer>();
        for (var index = 0; index < ops.size(); index++) {
            var op = ops.get(index);
            stores[index] = op.mayWrite() ? numbers.getOrDefault(op.value(), UNOBSERVED) : ANY;
            if (index >= completed) {
                var previous = latest.put(List.of(tests[index], stores[index]), index);
                twin[index] = previous == null ? FREE : previous;
            }
        }
        return numbers;
    }

    /** Runs the search. Call it once. */
    public Linearizability run() {
        if (!assignSlots()) {
            return Linearizability.OUT_OF_MEMORY;
        }
        slotWords = Math.floorDiv(slots + Long.SIZE - 1, Long.SIZE);
        configuration = new long[1 + slotWords + Math.floorDiv(ops.size() - completed + Long.SIZE - 1, Long.SIZE)];
        var visited = new ConfigurationSet(1 + slotWords, configuration.length, budget);
        // Each step of a path adds an operation to the order.
        var path = new int[ops.size() + 1];
        var tried = new int[ops.size() + 1];
        value = initial;
        settle();
        visited.add(configuration);
        var depth = 0;
        while (rank < completed) {
            if (budget.exhausted()) {
                return Linearizability.OUT_OF_STEPS;
            }
            if (visited.bytes() + (long) Integer.BYTES * inFlight.length > maxBytes) {
                return Linearizability.OUT_OF_MEMORY;
            }
            visited.copy(path[depth], configuration);
            unpack();
            tried[depth] = step(tried[depth]);
            if (tried[depth] != FREE) {
                var added = visited.add(configuration);
                if (added >= 0) {
                    path[++depth] = added;
                    tried[depth] = 0;
                }
            } else if (--depth < 0) {
                return Linearizability.ILLEGAL;
            }
        }
        return Linearizability.LEGAL;
    }

    /** After an ILLEGAL answer, the first operation to end that no order can include. */
    public KeyOp firstImpossible() {
        return ops.get(furthest);
    }

    /** Operations that touch at one moment are concurrent. False if the table would exceed the memory limit. */
    private boolean assignSlots() {
        // An operation is in flight from the first rank that ends at or after its start, until its own rank.
        var firstRank = new int[completed];
        var starting = new int[completed];
        var ends = new long[completed];
        for (int index = 0, unknown = completed; index < completed; index++) {
            ends[index] = ops.get(index).ended();
            var first = SortedLongs.countBelow(ends, index, ops.get(index).sent());
            firstRank[index] = first;
            starting[first]++;
            while (unknown < ops.size() && ops.get(unknown).sent() <= ends[index]) {
                unknown++;
            }
            unknownEnd[index] = unknown;
        }
        for (int index = 0, open = 0; index < completed; index++, open--) {
            open += starting[index];
            slots = Math.max(slots, open);
        }
        if ((long) Integer.BYTES * slots * completed > maxBytes) {
            return false;
        }
        inFlight = new int[slots * completed];
        Arrays.fill(inFlight, FREE);
        // From the last rank to the first, a slot that is free at an operation's own rank is also free at the earlier
        // ones.
        for (var index = completed - 1; index >= 0; index--) {
            while (inFlight[index * slots + slot[index]] != FREE) {
                slot[index]++;
            }
            for (var during = firstRank[index]; during <= index; during++) {
                inFlight[during * slots + slot[index]] = index;
            }
        }
        return true;
    }

    /**
     * Takes the first possible step from that choice on. The choices are the operation of the current rank, the slots, and the unknown
     * writes.
     *
     * @return the choice to try next time, or {@link #FREE} if no step was possible
     */
    private int step(int from) {
        var choices = 1 + slots + unknownEnd[rank] - completed;
        budget.spend(configuration.length);
        for (var choice = from; choice < choices; choice++) {
            budget.spend(1);
            var op = choice == 0
                    ? rank
                    : choice <= slots ? inFlight[rank * slots + choice - 1] : completed + choice - 1 - slots;
            if (op != FREE && (choice == 0 || op != rank) && canStore(op)) {
                flip(op);
                value = stores[op];
                unneeded = op >= completed;
                settle();
                return choice + 1;
            }
        }
        return FREE;
    }

    private boolean canStore(int op) {
        if (stores[op] == ANY || ordered(op) || (tests[op] == ANY ? unneeded : tests[op] != value)) {
            return false;
        }
        return op < completed || (stores[op] != value && (twin[op] == FREE || ordered(twin[op])));
    }

    /** Orders every operation that only observes the current value, and moves past the ranks that are in the order. */
    private void settle() {
        while (rank < completed) {
            budget.spend(slots);
            for (var cell = rank * slots; cell < (rank + 1) * slots; cell++) {
                var op = inFlight[cell];
                if (op != FREE && stores[op] == ANY && (tests[op] == value) != mismatch[op] && !ordered(op)) {
                    flip(op);
                    unneeded = false;
                }
            }
            if (!ordered(rank)) {
                break;
            }
            flip(rank++);
        }
        furthest = Math.max(furthest, rank);
        configuration[0] = (long) rank << 32 | (long) value << 1 | (unneeded ? 1 : 0);
    }

    private void unpack() {
        rank = (int) (configuration[0] >>> 32);
        value = (int) configuration[0] >>> 1;
        unneeded = (configuration[0] & 1) != 0;
    }

    private int bit(int op) {
        return Long.SIZE + (op < completed ? slot[op] : slotWords * Long.SIZE + op - completed);
    }

    private boolean ordered(int op) {
        var bit = bit(op);
        return (configuration[bit >>> 6] & (1L << bit)) != 0;
    }

    private void flip(int op) {
        var bit = bit(op);
        configuration[bit >>> 6] ^= 1L << bit;
    }
}
