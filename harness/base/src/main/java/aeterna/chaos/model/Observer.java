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

    /** This observer at a percentage of its request rate, if it sends requests to the stack. */
    @API(status = INTERNAL)
    default Observer atRate(int percent) {
        return this;
    }

    /** A watch under way. */
    interface Watch extends AutoCloseable {
        /** Called once the fault's targets are chosen, just before it is injected. */
        default void beforeFault(BlastRadius hit) {}

        @Override
        void close();
    }
}
