package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** Watches the cluster during a run and records what it sees, such as {@link Entry.PodSeen}. */
@FunctionalInterface
@API(status = STABLE)
public interface Observer {
    /** Records the current state and then every change, until the returned watch is closed. */
    @API(status = INTERNAL)
    Watch watch(Recorder recorder);

    /** Whether it sends requests that no promise needs. A lowered load leaves it out. */
    @API(status = INTERNAL)
    default boolean addsLoad() {
        return false;
    }

    /** Whether a diagnosis of an outage is needed again and again while the outage lasts. */
    @API(status = INTERNAL)
    default boolean repeatsDuringOutage() {
        return false;
    }

    /** A watch under way. */
    interface Watch extends AutoCloseable {
        /** Called once the fault's targets are chosen, just before it is injected. */
        default void beforeFault(BlastRadius hit) {}

        /** Called when a version begins to bear the load: once the clients have started, and again when an upgrade has ended. */
        default void underLoad() {}

        /** Called after an upgrade: before its rollback, and before the clients stop. */
        default void beforeEnd() {}

        @Override
        void close();
    }
}
