package aeterna.chaos.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** Reads keys back with one request for each. */
public final class ParallelReads {
    public static final int DEFAULT_CONCURRENCY = 32;

    /** With fewer requests in flight, a fast server and the harness mostly wait for each other. */
    private static final int FIRST_CONCURRENCY = 4;

    /**
     * When no answer arrives for a while, one more request is put in flight, so that the limit is reached after this much silence in all.
     * A slow server is then kept busy. A shorter time would flood one that is merely short of CPU, and can exhaust its connection pool.
     */
    private static final Duration RAMP = Duration.ofSeconds(3);

    private static final Duration LONGEST_SILENCE = Duration.ofMillis(100);

    private ParallelReads() {}

    /** Reads one key. */
    public interface SingleRead {
        void of(String key) throws IOException;
    }

    /** Says whether one key is stored. */
    public interface KeyTest {
        boolean stored(String key) throws IOException;
    }

    /** Adds the keys that get a definite answer, and throws only if there is no answer at all. */
    public static Map<String, Boolean> find(Collection<String> keys, Map<String, Boolean> known, KeyTest test)
            throws IOException {
        var stored = new ConcurrentHashMap<>(known);
        try {
            each(
                    keys.stream().filter(key -> !known.containsKey(key)).toList(),
                    DEFAULT_CONCURRENCY,
                    key -> stored.put(key, test.stored(key)));
        } catch (IOException failed) {
            if (stored.isEmpty()) {
                throw failed;
            }
        }
        return new HashMap<>(stored);
    }

    /** Asks for every key even if some fail, so that each pass makes progress, and then throws the first failure. */
    public static void each(Collection<String> keys, int concurrency, SingleRead read) throws IOException {
        var threads = Executors.newCachedThreadPool(work -> {
            var thread = new Thread(work, "read-back");
            thread.setDaemon(true);
            return thread;
        });
        var failure = new AtomicReference<IOException>();
        var open = new ConcurrentLinkedQueue<>(keys);
        var answered = new AtomicBoolean();
        var finished = new Semaphore(0);
        Runnable worker = () -> {
            try {
                for (var key = open.poll(); key != null; key = open.poll()) {
                    try {
                        read.of(key);
                    } catch (IOException | RuntimeException unread) {
                        failure.compareAndSet(null, new IOException(unread.getMessage(), unread));
                    }
                    answered.set(true);
                }
            } finally {
                finished.release();
            }
        };
        var silence = Math.min(LONGEST_SILENCE.toMillis(), RAMP.toMillis() / concurrency);
        try {
            var workers = 0;
            for (; workers < Math.min(FIRST_CONCURRENCY, concurrency); workers++) {
                threads.execute(worker);
            }
            while (!finished.tryAcquire(silence, TimeUnit.MILLISECONDS)) {
                if (!answered.getAndSet(false) && workers < concurrency) {
                    threads.execute(worker);
                    workers++;
                }
            }
            finished.acquire(workers - 1);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the read-back was interrupted");
        } finally {
            open.clear();
            threads.shutdown();
        }
        if (failure.get() != null) {
            throw failure.get();
        }
    }
}
