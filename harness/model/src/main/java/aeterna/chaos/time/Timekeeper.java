package aeterna.chaos.time;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** A clock that can also wait, poll and schedule tasks. A scenario receives the run's clock as a parameter. Thread-safe. */
@API(status = STABLE)
public interface Timekeeper extends Clock {
    /** Runs a task on its own thread at that value of {@link #nanos()}, or immediately if that time has passed. */
    void at(long nanos, Runnable task);

    /** Sleeps for the given time. */
    void pause(Duration time) throws InterruptedException;

    /**
     * Runs a task with a timeout. After the timeout, the task is interrupted and abandoned.
     *
     * @throws TimeoutException after the timeout
     */
    <T> T within(Duration limit, Callable<T> work) throws Exception;

    /** One poll of a condition. */
    @FunctionalInterface
    interface WaitedFor<T, E extends Exception> {
        T look() throws E, InterruptedException;
    }

    /**
     * Polls until the result satisfies {@code done}: immediately, after every interval, and a last time at the timeout.
     *
     * @return the last result, even if it does not satisfy {@code done}
     * @throws E if a poll throws it
     */
    default <T, E extends Exception> T until(Duration limit, Duration interval, WaitedFor<T, E> poll, Predicate<T> done)
            throws E, InterruptedException {
        var end = nanos() + limit.toNanos();
        while (true) {
            var result = poll.look();
            if (done.test(result) || nanos() >= end) {
                return result;
            }
            pause(Duration.ofNanos(Math.min(interval.toNanos(), end - nanos())));
        }
    }

    /** Polls until the result is true. Returns false after the timeout. */
    default <E extends Exception> boolean until(Duration limit, Duration interval, WaitedFor<Boolean, E> poll)
            throws E, InterruptedException {
        return until(limit, interval, poll, Boolean::booleanValue);
    }

    /**
     * Polls until the result satisfies {@code done}. A poll that throws an exception is repeated.
     *
     * @return the result; empty after the timeout
     * @throws Problem if the thread is interrupted
     */
    default <T> Optional<T> eventually(Duration limit, Duration interval, Callable<T> poll, Predicate<T> done) {
        try {
            return until(limit, interval, () -> successful(poll, done), Optional::isPresent);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while waiting", "Run it again.", interrupted);
        }
    }

    private static <T> Optional<T> successful(Callable<T> poll, Predicate<T> done) throws InterruptedException {
        try {
            return Optional.of(poll.call()).filter(done);
        } catch (InterruptedException interrupted) {
            throw interrupted;
        } catch (Exception failure) {
            return Optional.empty();
        }
    }

    /** Polls every 100 ms until the result is true. A poll that throws an exception is repeated. Returns false after the timeout. */
    default boolean eventually(Duration limit, Callable<Boolean> poll) {
        return eventually(limit, Duration.ofMillis(100), poll, Boolean::booleanValue)
                .isPresent();
    }

    /** A repeated task. */
    interface Repeating extends AutoCloseable {
        /** Starts no further run of the task. A run in progress continues. */
        @Override
        void close();
    }

    /**
     * Repeats a task. Runs never overlap. An exception or an interrupt ends the repetition.
     *
     * @param first the delay before the first run
     * @param interval the pause between two runs
     */
    default Repeating every(Duration first, Duration interval, Runnable work) {
        var repeated = new Repeated(this, interval, work);
        at(nanos() + first.toNanos(), repeated);
        return repeated;
    }

    /** Receives the failures of a repeated query. */
    @FunctionalInterface
    interface Unanswered {
        /**
         * Called when the query fails or times out.
         *
         * @param first true if the previous query succeeded
         */
        void heard(String why, boolean first);
    }

    /**
     * Repeats a query, also after failures. The first query runs immediately, on the caller's thread.
     *
     * @param interval the pause between two queries
     * @param limit the timeout of one query
     * @param onResult receives each result that arrives in time, in order
     */
    default <T> Repeating poll(
            Duration interval, Duration limit, Callable<T> query, Consumer<T> onResult, Unanswered onFailure) {
        var failing = new AtomicBoolean();
        var repeated = new Repeated(this, interval, () -> {
            try {
                onResult.accept(within(limit, query));
                failing.set(false);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } catch (Exception failed) {
                onFailure.heard(
                        failed.getMessage() == null ? "no answer in time" : failed.getMessage(), !failing.get());
                failing.set(true);
            }
        });
        repeated.run();
        return repeated;
    }

    /** The system clock. {@link #nanos()} starts at zero. */
    static Timekeeper system() {
        return new SystemTime();
    }
}
