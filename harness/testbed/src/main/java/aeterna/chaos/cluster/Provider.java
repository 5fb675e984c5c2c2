package aeterna.chaos.cluster;

import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates, finds and removes testbeds.
 *
 * <p>All methods throw {@link aeterna.chaos.model.Problem} for errors that the user must fix, such as an unreachable Docker daemon, a port
 * or container name in use, or a full disk.
 */
public interface Provider {
    /** Locks the testbed against other local processes. Fails if it is locked for work, and waits if it is locked for a rollback. */
    default Reservation reserve(String testbed) {
        return reserve(testbed, ReservedFor.WORK);
    }

    /** As {@link #reserve(String)}, with the purpose that other processes see. */
    Reservation reserve(String testbed, ReservedFor reservedFor);

    /** The testbed of that name in any state, with broken machines too; empty when there is none. */
    Optional<Testbed> find(String testbed);

    /**
     * Repairs and reuses a testbed that was created from the same request. Otherwise removes any testbed of that name and creates one.
     * Returns when all nodes are Ready and the add-ons are running.
     */
    Testbed up(TestbedRequest request, Progress progress);

    /** The same, but first tells {@code beforeReplacing} why an existing testbed is about to be removed. It may refuse by throwing. */
    default Testbed up(TestbedRequest request, Progress progress, Consumer<String> beforeReplacing) {
        return up(request, progress);
    }

    /** The request with the running testbed's value for each setting that nobody chose. */
    default TestbedRequest inherit(TestbedRequest request) {
        return request;
    }

    /** A dry run of {@link #up}. */
    TestbedPreview prospect(TestbedRequest request);

    /**
     * The result of a dry run.
     *
     * @param topology with the ports that would be published
     * @param exists whether a testbed of that name exists, in any state
     * @param fate the planned action, as a phrase that follows the testbed's name
     */
    record TestbedPreview(Topology topology, boolean exists, String fate) {}

    /**
     * Removes everything the harness made under that name, and nothing else.
     *
     * @return what was removed, such as {@code 8 containers with their volumes, 1 network}; empty when there was nothing
     */
    Optional<String> down(String testbed);

    /** What a testbed is reserved for. */
    enum ReservedFor {
        /** Work of any length: other processes are refused meanwhile. */
        WORK,
        /** Rolling back a killed process's faults. It takes seconds, so other processes wait. */
        UNDO
    }

    /** An exclusive lock on a testbed. */
    interface Reservation extends AutoCloseable {
        @Override
        void close();
    }
}
