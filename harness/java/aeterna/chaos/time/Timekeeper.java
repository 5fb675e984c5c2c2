package aeterna.chaos.time;

import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Tells the time, waits and repeats, by the machine's clocks or by a test's, which runs an hour in a millisecond. Thread-safe. */
public interface Timekeeper extends Clock {
    /**
     * Runs an act at that moment of {@link #nanos()}, or at once when it is past: on a thread of its own, never
     * waiting for another act.
     */
    void at(long nanos, Runnable act);

    /** Does nothing for that long. */
    void pause(Duration time) throws InterruptedException;

    /**
     * Does work that may hang: past the limit it is interrupted and left behind.
     *
     * @throws TimeoutException when the limit passed
     */
    <T> T within(Duration limit, Callable<T> work) throws Exception;

    /** What is waited for: looks at it once. */
    @FunctionalInterface
    interface WaitedFor<T, E extends Exception> {
        T look() throws E, InterruptedException;
    }

    /**
     * Looks at once, after every interval, and for the last time when the limit is over, until it has seen enough.
     *
     * @return what the last look saw, enough or not
     * @throws E what a look throws, which ends the waiting
     */
    default <T, E extends Exception> T until(
            Duration limit, Duration interval, WaitedFor<T, E> look, Predicate<T> enough)
            throws E, InterruptedException {
        var end = nanos() + limit.toNanos();
        while (true) {
            var seen = look.look();
            if (enough.test(seen) || nanos() >= end) {
                return seen;
            }
            pause(Duration.ofNanos(Math.min(interval.toNanos(), end - nanos())));
        }
    }

    /** Looks until it is so, as the other one does; false when it was not so at the last look. */
    default <E extends Exception> boolean until(Duration limit, Duration interval, WaitedFor<Boolean, E> look)
            throws E, InterruptedException {
        return until(limit, interval, look, Boolean::booleanValue);
    }

    /**
     * Looks until it has seen enough; a look that fails has seen nothing yet.
     *
     * @return what was enough, or empty when nothing was within the limit
     * @throws Problem when interrupted
     */
    default <T> Optional<T> eventually(Duration limit, Duration interval, Callable<T> look, Predicate<T> enough) {
        try {
            return until(limit, interval, () -> successful(look, enough), Optional::isPresent);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while waiting", "Run it again.", stopped);
        }
    }

    private static <T> Optional<T> successful(Callable<T> look, Predicate<T> enough) throws InterruptedException {
        try {
            return Optional.of(look.call()).filter(enough);
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception notYet) {
            return Optional.empty();
        }
    }

    /** Looks every tenth of a second until it is so; a look that fails counts as "not yet". */
    default boolean eventually(Duration limit, Callable<Boolean> look) {
        return eventually(limit, Duration.ofMillis(100), look, Boolean::booleanValue)
                .isPresent();
    }

    /** Work that is done again and again. */
    interface Repeating extends AutoCloseable {
        /** It is not begun any more; it may still be under way. */
        @Override
        void close();
    }

    /**
     * Does the same work again and again, never twice at the same time. An exception or an interrupt ends it.
     *
     * @param first when to begin, from now
     * @param interval from the end of one time to the next
     */
    default Repeating every(Duration first, Duration interval, Runnable work) {
        var repeated = new Repeated(this, interval, work);
        at(nanos() + first.toNanos(), repeated);
        return repeated;
    }

    /** Hears why a question was not answered. */
    @FunctionalInterface
    interface Unanswered {
        /**
         * It came to nothing this time.
         *
         * @param first whether it was answered the time before
         */
        void heard(String why, boolean first);
    }

    /**
     * Asks the same question again and again, whether it is answered or not: at once, on the caller's thread, and from then on by itself.
     *
     * @param interval from the end of one round to the next
     * @param limit what one answer may take
     * @param answered hears every answer, one after another, never one that came too late
     */
    default <T> Repeating ask(
            Duration interval, Duration limit, Callable<T> question, Consumer<T> answered, Unanswered unanswered) {
        var repeated = new Repeated(this, interval, new Question<>(this, limit, question, answered, unanswered));
        repeated.run();
        return repeated;
    }

    /** The machine's own time, its zero being now. */
    static Timekeeper system() {
        return new SystemTime();
    }
}
