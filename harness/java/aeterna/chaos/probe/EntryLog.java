package aeterna.chaos.probe;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Recorder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The entries of one run, numbered from 0, until they have arrived. Thread-safe. */
final class EntryLog implements Recorder {
    /** What one answer holds at most: about half a megabyte. */
    static final int AT_ONCE = 2_000;

    private final Deque<Entry> waiting = new ArrayDeque<>();
    private long first;

    @Override
    public synchronized void record(Entry entry) {
        waiting.addLast(entry);
    }

    /** The next ones from that number on. Asking for them says that those before have arrived: they are forgotten. */
    synchronized List<Entry> from(long number) {
        if (number < first || number > first + waiting.size()) {
            throw new IllegalArgumentException(
                    "entry " + number + " is outside the available range " + first + " to " + (first + waiting.size()));
        }
        for (; first < number; first++) {
            waiting.removeFirst();
        }
        return waiting.stream().limit(AT_ONCE).toList();
    }
}
