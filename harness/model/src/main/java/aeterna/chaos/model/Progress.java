package aeterna.chaos.model;

import java.time.Duration;

/** Receives progress reports from long-running work. Implementations are thread-safe. */
@FunctionalInterface
public interface Progress {
    /**
     * Begins a step; closing the returned step ends it.
     *
     * @param what the step's description, such as {@code image node: compiling k3s}
     * @param expected how long it usually takes; {@link Duration#ZERO} when that is not known
     */
    Step begin(String what, Duration expected);

    /**
     * Begins a step that matters only while it runs. Its caller reports the outcome.
     *
     * @param detail the step's context; may be empty
     */
    default Step beginQuietly(String what, String detail) {
        return begin(what, Duration.ZERO);
    }

    /** Prints a standalone message. */
    default void report(String line) {
        begin(line, Duration.ZERO).close();
    }

    /** Discards all progress. */
    static Progress none() {
        return (what, expected) -> new Step() {
            @Override
            public void at(long done, long total, String detail) {
                // Not shown.
            }

            @Override
            public void close() {
                // Not shown.
            }

            @Override
            public void failed(String why) {
                // The caller's exception reports the failure.
            }
        };
    }

    /** A running step. */
    interface Step extends AutoCloseable {
        /**
         * Reports the step's progress.
         *
         * @param done units done, 0 to {@code total}
         * @param total all units; 0 when unknown
         * @param detail the current activity
         */
        void at(long done, long total, String detail);

        /** Ends the step successfully. */
        @Override
        void close();

        /** Ends the step as failed. */
        void failed(String why);
    }
}
