package aeterna.chaos.time;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** The system clock. Its threads are daemons, so a hung task never keeps the JVM alive. */
final class SystemTime implements Timekeeper {
    private final long zero = System.nanoTime();
    private final ExecutorService workers = Executors.newCachedThreadPool(daemons("work-"));
    /** Only dispatches tasks to the workers, so that no task delays the next. */
    private final ScheduledExecutorService pacer = Executors.newSingleThreadScheduledExecutor(daemons("pacer-"));

    @Override
    public long nanos() {
        return System.nanoTime() - zero;
    }

    @Override
    public Instant wallTime() {
        return Instant.now();
    }

    @Override
    public void at(long nanos, Runnable act) {
        var _ = pacer.schedule(() -> workers.execute(act), nanos - nanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    @Override
    public <T, E extends Exception> T until(
            Duration limit, Duration interval, WaitedFor<T, E> look, Predicate<T> enough) {
        var end = nanos() + limit.toNanos();
        // Awaitility's timeout skips the final poll, its pauses can exceed the timeout, and it ignores interrupts.
        return Awaitility.await()
                .forever()
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(
                        (looks, last) -> Duration.ofNanos(Math.max(1, Math.min(interval.toNanos(), end - nanos()))))
                .until(
                        () -> {
                            if (Thread.interrupted()) {
                                throw new InterruptedException();
                            }
                            return look.look();
                        },
                        seen -> enough.test(seen) || nanos() >= end);
    }

    @Override
    public <T> T within(Duration limit, Callable<T> work) throws Exception {
        var pending = workers.submit(work);
        try {
            return pending.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Exception cause) {
                throw cause;
            }
            throw (Error) failed.getCause(); // a task throws nothing else
        } catch (TimeoutException | InterruptedException leftBehind) {
            pending.cancel(true);
            throw leftBehind;
        }
    }

    private static ThreadFactory daemons(String prefix) {
        var count = new AtomicInteger();
        return work -> {
            var thread = new Thread(work, prefix + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }
}
