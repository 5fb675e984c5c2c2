package aeterna.chaos.probe;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Recorder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Buffers a run's entries, numbered from 0, until the harness acknowledges them. Thread-safe. */
final class EntryLog implements Recorder {
    /** Limits a response to about 0.5 MB. */
    static final int AT_ONCE = 2_000;

    private final Deque<Entry> waiting = new ArrayDeque<>();
    private long first;

    @Override
    public synchronized void record(Entry entry) {
        // Without access to the nodes, the ports of a client's connections show nothing.
        if (!(entry instanceof Diagnostic.PortsUsed)) {
            waiting.addLast(entry);
        }
    }

    /** The entries from that number on. The call acknowledges and discards all earlier ones. */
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
