package aeterna.chaos.model;

/** Appends entries to a history. Thread-safe; it never blocks for long and never throws. */
@FunctionalInterface
public interface Recorder {
    /** Appends an entry. It is dropped if the history is closed. */
    void record(Entry entry);

    /** Whether the clients' timing is judged. If it is not, a client that stalls does no harm. */
    default boolean judgesTiming() {
        return true;
    }
}
