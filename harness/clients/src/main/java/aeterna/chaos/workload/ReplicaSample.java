package aeterna.chaos.workload;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.RateLimitedException;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Looks for some of the stored keys over one new connection after another, to reach every replica by chance. Not thread-safe. */
final class ReplicaSample {
    private static final int KEYS = 16;

    /** With too few keys, a replica that catches up slowly would seem stalled. */
    private static final int KEYS_AFTER_MISS = 61;

    /** That many connections all avoid one of three replicas once in 17,000 samples. */
    private static final int CONNECTIONS = 24;

    /** A missed key gets many chances at a lucky streak, so it needs a longer one. */
    private static final int CONNECTIONS_AFTER_MISS = 48;

    /** One of three replicas fails about eight times in {@link #CONNECTIONS} successes, and a sound store rarely fails twice. */
    private static final int MOST_RELAPSES = 4;

    private final KeyLookup lookup;
    private final Clock clock;
    private final Map<String, Long> stored;
    private final Map<String, Long> sampled = new HashMap<>();
    /** How many more connections in a row must find each key. */
    private final NavigableMap<String, Integer> needed = new TreeMap<>();
    /** The number of the last connection that did not find each key. */
    private final NavigableMap<String, Integer> lastMiss = new TreeMap<>();

    private final Arrivals arrivals = new Arrivals();
    private int connections;
    private int relapses;
    private boolean failing;
    private int lastLagging;
    private boolean settled;

    /**
     * @param stored when each key was acknowledged
     * @param suspects stored keys that an earlier read did not find
     */
    ReplicaSample(KeyLookup lookup, Map<String, Long> stored, Set<String> suspects, Clock clock) {
        this.lookup = lookup;
        this.clock = clock;
        this.stored = stored;
        add(stored.keySet(), KEYS);
        add(suspects, KEYS);
    }

    /** Adds that many evenly spaced keys, including the first and the last. */
    private void add(Set<String> keys, int count) {
        var sorted = keys.stream().sorted().toList();
        for (var i = 0; i < count && !sorted.isEmpty(); i++) {
            var key = sorted.get(i * (sorted.size() - 1) / (count - 1));
            if (sampled.put(key, stored.get(key)) == null) {
                needed.put(key, CONNECTIONS);
            }
        }
    }

    /** Opens connections until one lacks a key, the result is final, or that moment has passed. */
    void advance(long until) throws Exception {
        boolean missed;
        do {
            var began = clock.nanos();
            var answers = connect();
            connections++;
            missed = answers.containsValue(false);
            if (missed && lastMiss.isEmpty()) {
                add(stored.keySet(), KEYS_AFTER_MISS);
            }
            answers.forEach(this::note);
            if (arrivals.lagging(sampled, lastMiss.keySet(), began, clock.nanos())) {
                lastLagging = connections;
            }
            // An arrival shows only after a series of connections, so each key must be missed again once the wait is
            // over.
            settled = needed.isEmpty()
                    || (missed && connections >= CONNECTIONS && Collections.min(lastMiss.values()) > lastLagging);
        } while (!settled && !missed && clock.nanos() < until);
    }

    /** Asks over one new connection. A series of failures counts as one relapse. */
    private Map<String, Boolean> connect() throws Exception {
        try {
            var answers = lookup.find(List.copyOf(needed.keySet()));
            if (answers.isEmpty()) {
                throw new IOException("no key got a definite answer over a new connection");
            }
            failing = false;
            return answers;
        } catch (Exception failed) {
            if (!failing && !RateLimitedException.caused(failed)) {
                relapses++;
                failing = true;
            }
            throw failed;
        }
    }

    private void note(String key, boolean found) {
        if (!found) {
            needed.put(key, CONNECTIONS_AFTER_MISS);
            lastMiss.put(key, connections);
        } else if (needed.merge(key, -1, Integer::sum) == 0) {
            needed.remove(key);
            lastMiss.remove(key);
        }
    }

    boolean settled() {
        return settled;
    }

    /** Whether connections fail again and again between others that succeed, as they do if one replica is damaged. */
    boolean keepsFailing() {
        return relapses >= MOST_RELAPSES;
    }

    /** The keys that at least some connections do not find. */
    List<String> missing() {
        return List.copyOf(lastMiss.keySet());
    }
}
