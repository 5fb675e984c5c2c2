package aeterna.chaos.consistency.transaction;

import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The appends and committed reads of a list-append history, by key. A transaction is identified by its index in the history. */
public final class AppendIndex {
    private final List<Transaction> transactions;
    private final Map<Integer, ListKey> keys = new TreeMap<>();

    /** For each transaction without a known outcome, a read that shows its commit. A concurrent read is preferred to a final one. */
    private final Map<Integer, ListRead> sightings = new HashMap<>();

    /** @param siblings all values that the transaction appends to the key, in order */
    record ListAppend(int transaction, long value, List<Long> siblings) {
        boolean last() {
            return siblings.getLast() == value;
        }
    }

    /** @param own what the transaction had appended to the key before this read */
    record ListRead(int transaction, int key, List<Long> values, List<Long> own) {}

    record ListKey(int key, Map<Long, ListAppend> appends, List<ListRead> reads) {
        /** The read that shows most of the order of the appends. */
        Optional<ListRead> longest() {
            return reads.stream()
                    .max(Comparator.comparingInt(read -> read.values().size()));
        }
    }

    /** @throws IllegalArgumentException if a value is appended to a key twice */
    public AppendIndex(List<Transaction> transactions) {
        this.transactions = List.copyOf(transactions);
        IntStream.range(0, transactions.size()).forEach(this::add);
        keys.values().forEach(key -> key.reads().forEach(read -> addSightings(key, read)));
    }

    private void add(int index) {
        var appended = new HashMap<Integer, List<Long>>();
        for (var op : get(index).ops()) {
            var key = keys.computeIfAbsent(
                    op.key(), number -> new ListKey(number, new LinkedHashMap<>(), new ArrayList<>()));
            var own = appended.computeIfAbsent(op.key(), number -> new ArrayList<>(1));
            if (!op.reads()) {
                own.add(op.value());
                if (key.appends().put(op.value(), new ListAppend(index, op.value(), own)) != null) {
                    throw new IllegalArgumentException(
                            "the client appended " + op.value() + " to k" + op.key() + " twice");
                }
            } else if (get(index).ok()) {
                key.reads().add(new ListRead(index, op.key(), op.result(), List.copyOf(own)));
            }
        }
    }

    private void addSightings(ListKey key, ListRead read) {
        for (var value : read.values()) {
            var append = key.appends().get(value);
            if (append != null && get(append.transaction()).outcome() == Outcome.UNKNOWN) {
                sightings.merge(
                        append.transaction(),
                        read,
                        (first, next) -> get(first.transaction()).finalRead() ? next : first);
            }
        }
    }

    Transaction get(int index) {
        return transactions.get(index);
    }

    Collection<ListKey> keys() {
        return keys.values();
    }

    Optional<ListRead> sighting(int transaction) {
        return Optional.ofNullable(sightings.get(transaction));
    }

    boolean committed(int transaction) {
        return get(transaction).ok() || sightings.containsKey(transaction);
    }

    /** Whether it certainly committed before the final reads began. Another may still commit between two of them. */
    boolean mustSurvive(int transaction) {
        return get(transaction).ok()
                || sighting(transaction)
                        .filter(read -> !get(read.transaction()).finalRead())
                        .isPresent();
    }

    /** The values that the final read of a key must return. */
    public List<Long> required(int key) {
        return Stream.ofNullable(keys.get(key))
                .flatMap(found -> found.appends().values().stream())
                .filter(append -> mustSurvive(append.transaction()))
                .map(ListAppend::value)
                .toList();
    }
}
