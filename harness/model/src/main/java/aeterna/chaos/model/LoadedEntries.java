package aeterna.chaos.model;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.concurrent.ConcurrentHashMap;

/** The entries of a history in memory. Nearly all are operations, which a search for another kind skips. Immutable. */
final class LoadedEntries extends AbstractList<Entry> implements RandomAccess {
    private final List<Entry> all;
    private final List<Entry> events = new ArrayList<>();

    /** Samples and health checks grow with the run, and checkers search for the rare events once for each outage. */
    private final Map<Class<?>, List<Entry>> eventsByKind = new ConcurrentHashMap<>();

    LoadedEntries(List<Entry> entries) {
        all = List.copyOf(entries);
        // The runner builds a history for each poll, so this is a hot loop.
        for (var entry : all.toArray()) {
            if (!(entry instanceof Op || entry instanceof KeyOp || entry instanceof Transaction)) {
                events.add((Entry) entry);
            }
        }
    }

    /** A list that has at least all entries of that kind. */
    List<Entry> having(Class<? extends Entry> kind) {
        return kind.isAssignableFrom(Op.class)
                        || kind.isAssignableFrom(KeyOp.class)
                        || kind.isAssignableFrom(Transaction.class)
                ? all
                : eventsByKind.computeIfAbsent(
                        kind, any -> events.stream().filter(kind::isInstance).toList());
    }

    @Override
    public Entry get(int index) {
        return all.get(index);
    }

    @Override
    public Object[] toArray() {
        return all.toArray();
    }

    @Override
    public int size() {
        return all.size();
    }
}
