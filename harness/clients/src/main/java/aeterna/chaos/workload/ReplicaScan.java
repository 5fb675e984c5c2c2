package aeterna.chaos.workload;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.RateLimitedException;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Looks for all stored keys on one pod, and again for the missing ones while they keep arriving. Not thread-safe. */
final class ReplicaScan {
    private static final int BATCH = 250;
    private static final int MOST_FAILURES = 5;

    private final Map<String, Long> stored;
    private final Clock clock;
    private final NavigableSet<String> unasked;
    private final NavigableSet<String> missing = new TreeSet<>();
    private final Arrivals arrivals = new Arrivals();
    private long passBegan;
    private boolean settled;
    private int failures;
    private long failingSince;
    private int answers;
    private String error = "";

    /** @param stored when each key was acknowledged */
    ReplicaScan(Map<String, Long> stored, Clock clock) {
        this.stored = stored;
        this.clock = clock;
        unasked = new TreeSet<>(stored.keySet());
        passBegan = clock.nanos();
    }

    /** Continues the current pass over the keys. It starts at most one batch after that moment. */
    void advance(KeyLookup pod, long until) throws InterruptedException {
        if (unasked.isEmpty()) {
            unasked.addAll(missing);
            passBegan = clock.nanos();
        }
        boolean answered;
        do {
            answered = ask(pod);
        } while (answered && !unasked.isEmpty() && clock.nanos() < until);
        settled = unasked.isEmpty() && !arrivals.lagging(stored, missing, passBegan, clock.nanos());
    }

    /** Returns whether any key got an answer. */
    private boolean ask(KeyLookup pod) throws InterruptedException {
        if (failures++ == 0) {
            failingSince = clock.nanos();
        }
        error = "no key got a definite answer";
        try {
            pod.find(unasked.stream().limit(BATCH).toList()).forEach((key, found) -> {
                failures = 0;
                answers = Math.min(stored.size(), answers + 1);
                unasked.remove(key);
                if (found) {
                    missing.remove(key);
                } else {
                    missing.add(key);
                }
            });
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception failed) {
            error = Words.withCause(failed);
            // The pod is within reach. Giving it up would leave the verdict to a sample, which misses small gaps.
            if (RateLimitedException.caused(failed)) {
                failures = 0;
            }
            return false;
        }
        return failures == 0;
    }

    boolean settled() {
        return settled;
    }

    /** How many keys have had an answer. */
    int answers() {
        return answers;
    }

    /**
     * Why the pod is given up, if it is.
     *
     * @param patience how long it must have been failing
     */
    Optional<String> failure(Duration patience) {
        return failures < MOST_FAILURES || clock.since(failingSince).compareTo(patience) < 0
                ? Optional.empty()
                : Optional.of(error);
    }

    List<String> missing() {
        return List.copyOf(missing);
    }
}
