package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Reads the writes of stopped clients back in the background, each client independently of the others. Every result is recorded at
 * once, and a retry can only add keys to it, so a retry that fails or hangs leaves a loss on record. Thread-safe.
 *
 * <p>Attempts are scheduled rather than separated by pauses, so that on a single-threaded clock one client does not hold up another.
 */
public final class LedgerReader implements AutoCloseable {
    /** Missing writes count as lost when none of them has arrived for this long. */
    public static final Duration LAG = Duration.ofSeconds(15);

    /** How long a single test write may stay invisible. With one key, there are no other arrivals that would show progress. */
    public static final Duration LONGEST_LAG = Duration.ofSeconds(60);

    private static final Duration ATTEMPT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofMillis(20);

    /** How long retries may keep failing after a successful read, before the result of that read stands. */
    private static final Duration FAILING = Duration.ofSeconds(60);

    private final Timekeeper time;
    private final Recorder recorder;
    private final Duration timeout;
    private volatile long end;
    private int unfinished;
    private boolean closed;

    private LedgerReader(Timekeeper time, Recorder recorder, Duration limit, int parts) {
        this.time = time;
        this.recorder = recorder;
        timeout = limit;
        end = time.nanos() + limit.toNanos();
        unfinished = parts;
    }

    /**
     * Starts reading and returns at once.
     *
     * @param recorder gets each {@link Entry.ReadBack}, and an {@link Entry.Trouble} for each new kind of failure
     * @param limit no attempt runs beyond it, counted from the start or the latest {@linkplain Workload.Running#progress progress}
     */
    public static LedgerReader start(Workload.Running clients, Timekeeper time, Recorder recorder, Duration limit) {
        var parts = clients.parts();
        var reader = new LedgerReader(time, recorder, limit, parts.size());
        parts.forEach(part -> time.at(time.nanos(), reader.new PartReader(part)));
        return reader;
    }

    /** Whether every client has its final result. */
    public synchronized boolean done() {
        return unfinished == 0;
    }

    /**
     * Waits for every client's final result. False if the limit has passed. Once reading has become pointless for one client, the others
     * get the time of only one more attempt.
     */
    public boolean await(BooleanSupplier pointless) throws InterruptedException {
        while (!done() && time.nanos() < end) {
            if (pointless.getAsBoolean()) {
                return time.until(ATTEMPT, POLL, this::done);
            }
            time.until(Duration.ofNanos(end - time.nanos()), POLL, () -> done() || pointless.getAsBoolean());
        }
        return done();
    }

    /** Records nothing more, and starts no further attempt. */
    @Override
    public synchronized void close() {
        closed = true;
    }

    private synchronized boolean active() {
        return !closed;
    }

    private synchronized void record(Entry entry) {
        if (!closed) {
            recorder.record(entry);
        }
    }

    private synchronized void finish() {
        unfinished--;
    }

    /** The attempts for one part, one after the other. */
    private final class PartReader implements Runnable {
        private final Workload.Running part;
        private final Map<List<String>, Map<String, Integer>> recorded = new HashMap<>();
        private long giveUp = Long.MAX_VALUE;
        private long progress;
        private String lastFailure = "";

        PartReader(Workload.Running part) {
            this.part = part;
        }

        @Override
        public void run() {
            if (part.progress() > progress) {
                progress = part.progress();
                end = time.nanos() + timeout.toNanos();
                giveUp = time.nanos() + FAILING.toNanos();
            }
            var left = end - time.nanos();
            if (left <= 0 || !active()) {
                return;
            }
            try {
                if (attempt(Duration.ofNanos(Math.min(left, ATTEMPT.toNanos())))) {
                    finish();
                } else {
                    // Only a retry needs a pause: the store gets time to catch up, or to recover.
                    time.at(time.nanos() + (part.progress() > progress ? 0 : INTERVAL.toNanos()), this);
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }

        /** True when no further attempt is needed. */
        private boolean attempt(Duration limit) throws InterruptedException {
            try {
                time.within(limit, part::readBack).forEach(this::recordIfNew);
                giveUp = time.nanos() + FAILING.toNanos();
                return !part.mayFindMore();
            } catch (InterruptedException stopped) {
                throw stopped;
            } catch (Exception failed) {
                var failure = describe(failed, limit);
                if (!failure.equals(lastFailure)) {
                    record(new Entry.Trouble(time.nanos(), "workload", failure));
                }
                lastFailure = failure;
                return time.nanos() >= giveUp;
            }
        }

        private void recordIfNew(Entry.ReadBack read) {
            var before = recorded.put(List.of(read.client(), read.instance()), read.copies());
            if (read.copies().equals(before)) {
                return;
            }
            var added = new TreeMap<>(read.copies());
            // The ledger adds authoritative reads up, so a lagging store need not repeat all its keys with each retry.
            if (before != null && read.authoritative()) {
                before.forEach(added::remove);
            }
            record(new Entry.ReadBack(read.at(), read.client(), read.instance(), read.authoritative(), added));
        }
    }

    private static String describe(Exception failed, Duration limit) {
        if (failed instanceof TimeoutException && failed.getMessage() == null) {
            return "no response within " + Words.of(limit);
        }
        return failed instanceof Problem problem
                ? problem.getMessage() + ". " + problem.remedy()
                : Words.withCause(failed);
    }
}
