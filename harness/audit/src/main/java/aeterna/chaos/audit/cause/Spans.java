package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of moments on the run's clock.
 *
 * @param all disjoint and in order
 */
record Spans(List<Span> all) {
    static final long SECOND = 1_000_000_000L;

    /** Later than any run ends, with room for sums. */
    static final long NEVER = Long.MAX_VALUE / 2;

    static final Spans NONE = new Spans(List.of());

    record Span(long from, long to) {}

    static Spans of(long from, long to) {
        return of(Stream.of(new Span(from, to)));
    }

    static Spans of(Stream<Span> spans) {
        var merged = new ArrayList<Span>();
        for (var span : spans.filter(one -> one.from < one.to)
                .sorted(Comparator.comparingLong(Span::from))
                .toList()) {
            var last = merged.size() - 1;
            if (last >= 0 && span.from <= merged.get(last).to) {
                merged.set(last, new Span(merged.get(last).from, Math.max(span.to, merged.get(last).to)));
            } else {
                merged.add(span);
            }
        }
        return new Spans(merged);
    }

    static Spans union(Stream<Spans> sets) {
        return of(sets.flatMap(set -> set.all.stream()));
    }

    /** When each of these entries applied that meets the condition. An entry applies until the next one. */
    static <E extends Entry> Spans during(List<E> changes, Predicate<E> condition) {
        return of(IntStream.range(0, changes.size())
                .filter(i -> condition.test(changes.get(i)))
                .mapToObj(i -> new Span(
                        changes.get(i).at(),
                        i + 1 < changes.size() ? changes.get(i + 1).at() : NEVER)));
    }

    /** The moments that are in fewer than that many of the sets. */
    static Spans fewerThan(int count, List<Spans> sets) {
        var steps = new TreeMap<>(Map.of(0L, 0, NEVER, 0));
        sets.stream().flatMap(set -> set.all.stream()).forEach(span -> {
            steps.merge(span.from, 1, Integer::sum);
            steps.merge(span.to, -1, Integer::sum);
        });
        var found = new ArrayList<Span>();
        var present = 0;
        for (var step : steps.headMap(NEVER).entrySet()) {
            present += step.getValue();
            if (present < count) {
                found.add(new Span(step.getKey(), steps.higherKey(step.getKey())));
            }
        }
        return of(found.stream());
    }

    Spans or(Spans other) {
        return union(Stream.of(this, other));
    }

    Spans and(Spans other) {
        return of(all.stream()
                .flatMap(one -> other.all.stream()
                        .map(two -> new Span(Math.max(one.from, two.from), Math.min(one.to, two.to)))));
    }

    Spans without(Spans other) {
        return and(fewerThan(1, List.of(other)));
    }

    Spans since(long moment) {
        return and(of(moment, NEVER));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    boolean contains(long moment) {
        return touches(moment, moment);
    }

    boolean touches(long from, long to) {
        return all.stream().anyMatch(span -> span.from <= to && from < span.to);
    }

    /** The first moment; {@link #NEVER} if there is none. */
    long start() {
        return isEmpty() ? NEVER : all.get(0).from;
    }

    /** The last moment; zero if there is none. */
    long end() {
        return isEmpty() ? 0 : all.getLast().to;
    }

    long length() {
        return all.stream().mapToLong(span -> span.to - span.from).sum();
    }

    /** The part of another set that this one covers, from 0 to 1. */
    double shareOf(Spans whole) {
        return whole.isEmpty() ? 0 : (double) and(whole).length() / whole.length();
    }

    /** A length in whole seconds, such as {@code 23 s}. */
    static String seconds(long nanos) {
        return Math.round((double) nanos / SECOND) + " s";
    }
}
