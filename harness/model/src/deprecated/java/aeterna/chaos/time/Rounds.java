package aeterna.chaos.time;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Repeats a query until it is ended.
 *
 * @deprecated use {@link Timekeeper#poll}
 */
@Deprecated
@SuppressWarnings("UnusedTypeParameter") // Released programs write Rounds<T>.
public final class Rounds<T> {
    private final Timekeeper.Repeating rounds;

    private Rounds(Timekeeper.Repeating rounds) {
        this.rounds = rounds;
    }

    /** Receives the failures of the query. */
    @FunctionalInterface
    public interface Unanswered extends Timekeeper.Unanswered {}

    /** See {@link Timekeeper#poll}. */
    public static <T> Rounds<T> begin(
            Timekeeper time,
            Duration interval,
            Duration limit,
            Callable<T> question,
            Consumer<T> answered,
            Unanswered unanswered) {
        return new Rounds<>(time.poll(interval, limit, question, answered, unanswered));
    }

    /** Starts no further query. */
    public void end() {
        rounds.close();
    }
}
