package aeterna.chaos.cluster;

import aeterna.chaos.model.Place;
import java.util.Collection;
import java.util.Map;

/**
 * Stresses and measures the CPU and memory of nodes and containers. Thread-safe.
 *
 * <p>All methods throw {@link aeterna.chaos.model.Problem} when a node is not there or does not run.
 */
public interface Strain {
    /**
     * Runs busy threads on each node under a node-wide CPU limit, so that other nodes do not starve.
     *
     * @param tag identifies the stress for {@link #end}
     * @param threads at least 1
     * @param millicores the node's CPU limit, at least 50
     */
    void stressCpu(String tag, Collection<String> nodes, int threads, int millicores);

    /** Keeps that much memory of every node in use until ended. */
    void stressMemory(String tag, Collection<String> nodes, int mebibytes);

    /**
     * Runs busy threads in the cgroup of a container, until that ends.
     *
     * @param container the container runtime's id
     * @param percent how much of its time each thread is busy
     */
    void stressContainerCpu(String tag, Place pod, String container, int threads, int percent);

    /** Allocates memory in the cgroup of a container. If that exceeds its limit, the whole container is killed. */
    void stressContainerMemory(String tag, Place pod, String container, int mebibytes);

    /** The limits and the stress of the containers on all running nodes. */
    ContainerLoads containers();

    /** Ends the stress with that tag and removes the nodes' CPU limits. Idempotent. */
    void end(String tag, Collection<String> nodes);

    /** The usage of each running node by name, from the kernel's counters. */
    Map<String, NodeLoad> look();
}
