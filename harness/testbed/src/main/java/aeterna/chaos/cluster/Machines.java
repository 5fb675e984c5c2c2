package aeterna.chaos.cluster;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Machine;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * Controls the power and network of a testbed's worker nodes. The control plane is refused. Thread-safe.
 *
 * <p>Each operation applies to all its nodes together, and each rollback is idempotent. Operations return when the container runtime has
 * completed them, before Kubernetes notices. A returned duration is the skew between the first and the last node.
 *
 * <p>All methods throw {@link aeterna.chaos.model.Problem} if a node is not in the testbed or Docker is unreachable.
 */
public interface Machines {
    /** Every machine of the testbed as it is now, in the order of the topology. */
    List<Machine> all();

    /** The total resource usage of the running nodes. */
    Usage usage();

    /** Suspends all processes of the nodes at once. Connections and memory are preserved. */
    Duration freeze(Collection<String> nodes);

    /** Continues frozen nodes. A node whose volumes an interrupted power cut has shut down is switched off instead. */
    void thaw(Collection<String> nodes);

    /** Switches the nodes off without a packet to their peers; volumes (and the host's page cache) survive. */
    Duration powerOff(Collection<String> nodes);

    /** Switches nodes on again, with their old addresses. A node that still runs is reconnected. */
    void powerOn(Collection<String> nodes);

    /** Disconnects the nodes: packets are dropped in both directions, without TCP resets. */
    Duration cutOff(Collection<String> nodes);

    /** Reverts {@link #cutOff}. */
    void reconnect(Collection<String> nodes);

    /** Suspends or resumes only the kubelets. Nodes that are powered off are skipped. */
    default void suspendKubelet(Collection<String> nodes, boolean suspended) {
        throw new Problem("the kubelets of these nodes cannot be stopped", "Use a testbed created by `./chaos up`.");
    }
}
