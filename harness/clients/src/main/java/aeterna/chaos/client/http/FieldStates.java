package aeterna.chaos.client.http;

import aeterna.chaos.client.http.RecordFields.RecordField;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * The values through which one field of a new record passes, such as the status of a job. It tells a record that did not finish from one
 * that went further, or that ended differently by design. Records are numbered in the order of their writes. Not thread-safe.
 */
final class FieldStates {
    private static final Pattern FAILURE = Pattern.compile("(?i)fail|error|dead|lost|abort|crash|kill|timed?[ _-]?out");

    private static final Pattern UNDER_WAY =
            Pattern.compile("(?i)running|pending|queued|processing|started|received|scheduled|waiting|in.?progress");

    /** With this many expected cases, the warm-up has none in 1 % of the runs. */
    private static final double MISSED_BY_CHANCE = 4.6;

    /** That many among twice as many consecutive records are no chance. */
    private static final int BURST = 5;

    private final RecordField field;
    private final boolean isState;
    private final IntFunction<Optional<String>> words;
    private final int mature;
    private int goal;

    /** The values that records had before the goal, and after it. */
    private final Set<Integer> earlier;

    private final Set<Integer> later = new HashSet<>();
    private final Map<Integer, Set<Integer>> underWay = new HashMap<>();
    private final BitSet reached = new BitSet();
    private final Map<Integer, Integer> values = new HashMap<>();
    private final Map<Integer, BitSet> holders = new HashMap<>();

    /** For each value, by how much it exceeds two thirds of the readings of records that are older than its newest one. */
    private final Map<Integer, Integer> lead = new HashMap<>();

    private int newest;

    /**
     * @param isState whether the field says how far a record got, as opposed to who handled it or how often
     * @param words the text of a value, if it is known
     * @param goal the value of the mature records before the fault
     * @param mature how many records were old enough to have it then
     * @param initial the values that records began with
     */
    FieldStates(
            RecordField field,
            boolean isState,
            IntFunction<Optional<String>> words,
            int goal,
            int mature,
            Set<Integer> initial) {
        this.field = field;
        this.isState = isState;
        this.words = words;
        this.goal = goal;
        this.mature = mature;
        earlier = new HashSet<>(initial);
        earlier.remove(goal);
    }

    /** @param inBaseline afterwards, another field may differ by right, as the name of the worker does */
    void read(int record, int value, boolean inBaseline) {
        newest = Math.max(newest, record);
        if (isUnfinished()) {
            holders.forEach((other, records) -> {
                if (record + 1 < records.length()) {
                    lead.merge(other, other == value ? 1 : -2, Integer::sum);
                }
            });
        }
        Optional.ofNullable(values.put(record, value))
                .ifPresent(old -> holders.get(old).clear(record));
        holders.computeIfAbsent(value, any -> new BitSet()).set(record);
        if (isUnfinished() && isTrueGoal(value)) {
            earlier.add(goal);
            earlier.remove(value);
            goal = value;
            later.clear();
            reached.clear();
            reached.or(holders.get(value));
        }
        if (value == goal) {
            reached.set(record);
            Optional.ofNullable(underWay.remove(record)).ifPresent(earlier::addAll);
        } else if (reached.get(record)) {
            later.add(value);
        } else if (inBaseline || isState) {
            underWay.computeIfAbsent(record, any -> new HashSet<>()).add(value);
        }
    }

    /** Whether the warm-up ended before its jobs did. */
    private boolean isUnfinished() {
        return isState && !earlier.isEmpty() && isUnderWay(words.apply(goal));
    }

    /** Whether most of the warm-up's records, or most of the older ones that were read, have gone on to that value. */
    private boolean isTrueGoal(int value) {
        var records = holders.get(value);
        return words.apply(value)
                        .filter(word -> !FAILURE.matcher(word).find() && !isUnderWay(Optional.of(word)))
                        .isPresent()
                && records.cardinality() >= BURST
                && (3 * records.get(0, mature).cardinality() >= 2 * mature || lead.getOrDefault(value, 0) >= 2 * BURST);
    }

    static boolean isUnderWay(Optional<String> state) {
        return state.filter(UNDER_WAY.asMatchPredicate()).isPresent();
    }

    boolean reached(int record) {
        return reached.get(record);
    }

    /** Whether records have that value on their way to the goal. */
    boolean passes(int value) {
        return earlier.contains(value);
    }

    /** How a record with that value falls short; empty if it does not. */
    Optional<String> shortfall(int value) {
        var finished = value == goal || (!passes(value) && isOutcome(value));
        return finished
                ? Optional.empty()
                : Optional.of("'" + field.path() + "' is " + quoted(value) + " instead of " + quoted(goal));
    }

    /** Why no unfinished job would be found; empty once it is known where jobs end. */
    Optional<String> unknownGoal() {
        return Optional.of("cannot find unfinished jobs, because '" + field.path() + "' was still " + quoted(goal)
                        + " after the warm-up. Raise the observation's 'baseline'")
                .filter(any -> isUnfinished());
    }

    /** Why a record that wrongly stays at another value than the goal would not be found; empty if it would. */
    Optional<String> ambiguity() {
        return holders.keySet().stream()
                .filter(value -> isState && !holders.get(value).isEmpty())
                .filter(value -> value != goal && shortfall(value).isEmpty())
                .findFirst()
                .map(value -> "accepts both " + quoted(goal) + " and " + quoted(value) + " as the final '"
                        + field.path() + "'");
    }

    private boolean isOutcome(int value) {
        var failure = words.apply(value).filter(FAILURE.asPredicate()).isPresent();
        var records = holders.get(value);
        if (later.contains(value)) {
            return !failure;
        }
        return records.nextSetBit(0) < mature || (!failure && (!isState || isScattered(records)));
    }

    /** Whether the records are rare enough to be missing before the fault, and keep occurring long after it. */
    private boolean isScattered(BitSet records) {
        return (double) records.cardinality() * mature <= MISSED_BY_CHANCE * values.size()
                && records.length() > (mature + newest) / 2
                && records.stream()
                        .allMatch(first -> records.get(first, first + 2 * BURST).cardinality() < BURST);
    }

    private String quoted(int value) {
        return value == 0
                ? "empty"
                : words.apply(value).map(word -> "'" + word + "'").orElse("another value");
    }
}
