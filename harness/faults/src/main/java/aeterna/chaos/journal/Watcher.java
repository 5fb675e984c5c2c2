package aeterna.chaos.journal;

/** A separate process that rolls back open faults when this one dies, even by SIGKILL. Thread-safe. */
@FunctionalInterface
public interface Watcher extends AutoCloseable {
    /**
     * Returns once it watches.
     *
     * @throws aeterna.chaos.model.Problem when it cannot be started
     */
    void requireWatching();

    /** Starts it without waiting until it watches. */
    default void start() {}

    /** Lets it roll back what is still open, and exit. */
    @Override
    default void close() {}

    /** No watcher, for rollbacks and tests. */
    static Watcher none() {
        return () -> {};
    }
}
