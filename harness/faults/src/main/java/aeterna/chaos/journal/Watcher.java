package aeterna.chaos.journal;

/** A separate process that rolls back open faults when this one dies, even by SIGKILL. Thread-safe. */
@FunctionalInterface
public interface Watcher {
    /**
     * Returns once it watches.
     *
     * @throws aeterna.chaos.model.Problem when it cannot be started
     */
    void requireWatching();

    /** No watcher, for rollbacks and tests. */
    static Watcher none() {
        return () -> {};
    }
}
