package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.docker.NodeContainer;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Capability;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The distribution-specific parts of running Kubernetes nodes as containers. */
public interface Distribution {
    /** What it is called in reports and expectations. */
    String name();

    /** Where its API server listens in the control plane's container. */
    int apiPort();

    /**
     * Whether its own controllers reach the API server by {@link #apiPort}, so that closing that port cuts them off.
     *
     * @param substituteNodes whether the nodes run this project's image in place of upstream's
     */
    default boolean controllersUseApiPort(boolean substituteNodes) {
        return true;
    }

    /** Whether the kubelet has its own process. */
    default boolean separateKubelet(boolean substituteNodes) {
        return true;
    }

    /** What a testbed with such nodes can do. */
    default Set<Capability> capabilities(boolean substituteNodes) {
        var capabilities = EnumSet.of(
                Capability.MACHINE_POWER,
                Capability.MACHINE_FREEZE,
                Capability.MACHINE_NETWORK,
                Capability.POD_PROCESSES,
                Capability.POD_KILL,
                Capability.POD_NETWORK,
                Capability.TRAFFIC,
                Capability.STRAIN,
                Capability.CHANGES,
                Capability.VOLUMES);
        if (controllersUseApiPort(substituteNodes)) {
            capabilities.add(Capability.API_OUTAGE);
        }
        if (separateKubelet(substituteNodes)) {
            capabilities.add(Capability.KUBELET);
        }
        return capabilities;
    }

    /** The administrator's kubeconfig in the control plane's container. */
    String kubeconfig();

    /**
     * The tasks that start a new testbed's nodes, each on its own thread. They finish when all containers run and the API server responds,
     * which may be long before the nodes are Ready.
     */
    List<Runnable> starts(Blueprint.Materials materials, NodeContainer container, Progress progress);
}
