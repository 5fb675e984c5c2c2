package aeterna.chaos.workload;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import aeterna.chaos.workload.Reader.Found;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One client's acknowledged keys, and what all reads so far have found of its writes. Thread-safe. */
final class ClientLedger implements AutoCloseable {
    private final Client client;
    private final Reader reader;
    private final String prefix;
    private final Clock clock;
    private final ReplicaCheck replicas;
    private final Map<String, Long> acknowledged = new HashMap<>();
    private final Set<String> missing = new HashSet<>();
    private final Set<String> missedOnce = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private final Map<String, Found> places = new LinkedHashMap<>();
    private final Arrivals arrivals = new Arrivals();
    private boolean lagging;
    private boolean shortened;
    private volatile boolean settled;

    ClientLedger(Client client, Reader reader, String prefix, Clock clock, Recorder recorder) {
        this.client = client;
        this.reader = reader;
        this.prefix = prefix;
        this.clock = clock;
        replicas = new ReplicaCheck(client, reader, clock, recorder);
    }

    /** Adds a key. False if the read-back is over, so that nothing would look for it. */
    synchronized boolean acknowledged(String key) {
        if (!settled) {
            acknowledged.put(key, clock.nanos());
            missing.add(key);
        }
        return !settled;
    }

    /** Adds a key that must not be stored. A lagging store may show it as late as the acknowledged ones. */
    synchronized void refused(String key) {
        refused.add(key);
    }

    /** As {@link Workload.Running#shortenReadBack}. */
    synchronized void shorten() {
        shortened = true;
    }

    /**
     * Reads once, without holding the lock: a read that hangs must not block the next one. Single replicas are read only after the result
     * for the whole store has been returned, so that they cannot keep a loss off the record.
     */
    List<Found> read() throws Exception {
        if (replicas.unfinished()) {
            replicas.advance();
            return found();
        }
        var began = clock.nanos();
        var retried = retried();
        merge(began, retried.isEmpty() ? reader.read(prefix) : reader.readAgain(prefix, retried));
        return found();
    }

    /** Whether missing keys may still arrive, or replicas remain to be read. */
    synchronized boolean unfinished() {
        return lagging || replicas.unfinished();
    }

    long progress() {
        return (settled ? 1 : 0) + replicas.progress();
    }

    /** The acknowledged keys, except those that a read missed. If nothing could be read, a later check may still find a loss. */
    synchronized SortedMap<String, Long> presumedStored() {
        var stored = new TreeMap<>(acknowledged);
        if (!places.isEmpty()) {
            missing.forEach(stored::remove);
        }
        return stored;
    }

    private synchronized List<Found> found() {
        return List.copyOf(places.values());
    }

    private synchronized Set<String> retried() {
        return lagging ? Stream.concat(missing.stream(), refused.stream()).collect(Collectors.toSet()) : Set.of();
    }

    private synchronized void merge(long began, List<Found> read) {
        read.forEach(found -> places.merge(found.instance(), found, ClientLedger::union));
        var authoritative =
                places.values().stream().filter(Found::authoritative).toList();
        if (authoritative.isEmpty() || settled) {
            return;
        }
        authoritative.forEach(found ->
                missing.removeIf(key -> found.copies().getOrDefault(key, Ledger.CORRUPTED) >= 0));
        missedOnce.addAll(missing);
        var now = clock.nanos();
        var awaited = new HashSet<>(missing);
        awaited.removeIf(key -> client.expired(acknowledged.get(key), now));
        lagging = arrivals.lagging(acknowledged, awaited, began, now);
        settled = !lagging;
        if (settled && !(shortened && missedOnce.isEmpty())) {
            var stored = presumedStored();
            // Each replica would be awaited in vain for the keys that expire while it is read.
            stored.values().removeIf(at -> client.expired(at, now + LedgerReader.LAG.toNanos()));
            missedOnce.retainAll(stored.keySet());
            replicas.begin(stored, missedOnce);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            settled = true;
        }
        replicas.close();
    }

    private static Found union(Found earlier, Found later) {
        if (earlier.copies().entrySet().containsAll(later.copies().entrySet())) {
            return earlier;
        }
        var copies = new HashMap<>(earlier.copies());
        later.copies().forEach((key, count) -> copies.merge(key, count, Math::max));
        return new Found(later.instance(), later.authoritative(), copies);
    }
}
