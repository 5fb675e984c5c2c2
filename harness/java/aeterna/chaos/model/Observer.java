package aeterna.chaos.model;

/** Watches the cluster during a run and records what it sees, such as {@link Entry.PodSeen}. */
@FunctionalInterface
public interface Observer {
    /** Records the current state and then every change, until the returned watch is closed. */
    Watch watch(Recorder recorder);

    /** A watch under way. */
    interface Watch extends AutoCloseable {
        /** Called once the fault's targets are chosen, just before it is injected. */
        default void beforeFault(BlastRadius hit) {}

        @Override
        void close();
    }
}
