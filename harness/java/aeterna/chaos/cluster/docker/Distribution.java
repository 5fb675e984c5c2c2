package aeterna.chaos.cluster.docker;

import aeterna.chaos.model.Progress;
import java.util.List;

/** A Kubernetes distribution whose nodes can be containers: all that differs from one to the next. */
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

    /** The administrator's kubeconfig in the control plane's container. */
    String kubeconfig();

    /**
     * What starts the nodes of a new testbed, each act on a thread of its own. They end once all containers run and the API serves, which
     * may be long before all nodes are Ready.
     *
     * @param materials whose images of the nodes and of the pods' sandboxes they use
     * @param container makes a container one of the nodes
     * @param progress where steps of its own show
     */
    List<Runnable> starts(Blueprint.Materials materials, NodeContainer container, Progress progress);
}
