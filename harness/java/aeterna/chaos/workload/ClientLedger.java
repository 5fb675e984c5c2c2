package aeterna.chaos.workload;

import aeterna.chaos.time.Clock;
import aeterna.chaos.workload.Reader.Found;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One client's acknowledged keys, and what all reads so far have found of its writes. Thread-safe. */
final class ClientLedger {
    private final Reader reader;
    private final String prefix;
    private final Clock clock;
    private final Set<String> missing = new HashSet<>();
    private final Map<String, Found> places = new LinkedHashMap<>();
    private long firstReadEnded;
    private boolean lagging;

    ClientLedger(Reader reader, String prefix, Clock clock) {
        this.reader = reader;
        this.prefix = prefix;
        this.clock = clock;
    }

    synchronized void acknowledged(String key) {
        missing.add(key);
    }

    /** Reads once, without holding the lock: a read that hangs must not block the next one. */
    List<Found> read() throws Exception {
        var began = clock.nanos();
        var retried = retried();
        return merge(began, retried.isEmpty() ? reader.read(prefix) : reader.readAgain(prefix, retried));
    }

    /** Whether acknowledged keys are missing that a lagging replica may still receive. */
    synchronized boolean lagging() {
        return lagging;
    }

    private synchronized Set<String> retried() {
        return lagging ? Set.copyOf(missing) : Set.of();
    }

    private synchronized List<Found> merge(long began, List<Found> read) {
        if (places.isEmpty()) {
            firstReadEnded = clock.nanos();
        }
        for (var found : read) {
            places.merge(found.instance(), found, ClientLedger::union);
            if (found.authoritative()) {
                missing.removeAll(found.copies().keySet());
            }
        }
        lagging = !missing.isEmpty()
                && places.values().stream().anyMatch(Found::authoritative)
                && Duration.ofNanos(began - firstReadEnded).compareTo(LedgerReader.LAG) < 0;
        return List.copyOf(places.values());
    }

    private static Found union(Found earlier, Found later) {
        var copies = new HashMap<>(earlier.copies());
        later.copies().forEach((key, count) -> copies.merge(key, count, Math::max));
        return new Found(later.instance(), later.authoritative(), copies);
    }
}
