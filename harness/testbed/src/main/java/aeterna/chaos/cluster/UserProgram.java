package aeterna.chaos.cluster;

import java.util.List;

/** A program of the user's that can be started any number of times. */
@FunctionalInterface
public interface UserProgram {
    /**
     * Starts a new instance.
     *
     * @throws aeterna.chaos.model.Problem if it cannot be started
     */
    RunningProgram start(ProgramListener listener);

    /** The values that it gets from Secrets. They must not be recorded if it prints them. */
    default List<String> secrets() {
        return List.of();
    }

    /** One instance. Thread-safe. */
    interface RunningProgram extends AutoCloseable {
        /** Queues a line for its standard input. Never blocks. */
        void send(String line);

        /** Kills it, and returns when it is gone. Idempotent. */
        @Override
        void close();
    }

    /** Receives what an instance prints, in chunks that may end anywhere, and then its end. */
    interface ProgramListener {
        void stdout(byte[] chunk);

        void stderr(byte[] chunk);

        void exited(int code);

        /** The connection to the instance broke, so its output and its exit code are unknown. */
        void lost(String why);
    }
}
