package aeterna.chaos.attribution;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Finds the intervals at a time without a scan of all of them, which would make judging quadratic. They may overlap. */
public final class IntervalIndex<T> {
    private final List<T> sorted;
    private final ToLongFunction<T> start;
    private final ToLongFunction<T> end;

    /** The position of each interval that ends later than all before it, by its end. */
    private final NavigableMap<Long, Integer> firstReaching = new TreeMap<>();

    public IntervalIndex(Collection<T> intervals, ToLongFunction<T> start, ToLongFunction<T> end) {
        this.start = start;
        this.end = end;
        sorted = intervals.stream().sorted(Comparator.comparingLong(start)).toList();
        for (var i = 0; i < sorted.size(); i++) {
            var ended = end.applyAsLong(sorted.get(i));
            if (firstReaching.isEmpty() || ended > firstReaching.lastKey()) {
                firstReaching.put(ended, i);
            }
        }
    }

    /** Those that start at or before {@code to} and end at or after {@code from}, in the order of their starts. */
    public Stream<T> touching(long from, long to) {
        var first = firstReaching.ceilingEntry(from);
        return first == null
                ? Stream.empty()
                : sorted.subList(first.getValue(), sorted.size()).stream()
                        .takeWhile(interval -> start.applyAsLong(interval) <= to)
                        .filter(interval -> end.applyAsLong(interval) >= from);
    }

    public boolean isEmpty() {
        return sorted.isEmpty();
    }
}
