package aeterna.chaos.cluster;

import aeterna.chaos.model.Place;
import java.util.Map;

/**
 * The processes of machines and pods at kernel level, bypassing Docker, the kubelet and the container runtime. Thread-safe.
 *
 * <p>All methods throw {@link aeterna.chaos.model.Problem} when the node is not in the testbed or cannot be inspected.
 */
public interface PodProcesses {
    /** The processes of each node by name; none for a node that is powered off. */
    Map<String, NodeProcesses> look();

    /** How many processes the pod of that uid has on the node, those of its sandbox included. */
    default int count(String node, String podUid) {
        return look().get(node).pod(podUid).processes();
    }

    /** Sends SIGKILL to all processes of a pod at once, with no grace period or preStop hook. */
    void kill(String node, String podUid);

    /**
     * Ends all processes of one container of a pod at once by SIGKILL.
     *
     * @param container the container runtime's id
     */
    void killContainer(Place pod, String container);

    /**
     * Suspends processes of a container. They can still be killed. Missing or already suspended processes are ignored.
     *
     * @param container the container runtime's id
     * @param program selects the processes with that {@code ps} name and their descendants; empty for all
     */
    void freeze(Place pod, String container, String program);

    /** Continues all processes of a pod; one that is not frozen, or not there, is left as it is. */
    void thaw(Place pod);
}
