package aeterna.chaos.cluster.k3s;

import aeterna.chaos.cluster.docker.NodeContainer;
import aeterna.chaos.cluster.docker.testbed.Blueprint;
import aeterna.chaos.cluster.docker.testbed.Distribution;
import aeterna.chaos.model.Progress;
import java.util.List;

/** k3s, or a substitute node image that supports its documented options and paths. */
public final class K3s implements Distribution {
    public static final String NAME = "k3s";

    static final int API_PORT = 6443;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int apiPort() {
        return API_PORT;
    }

    /**
     * In upstream's k3s the port belongs to a proxy, and the controllers connect to the API server behind it, on 127.0.0.1:6444. They
     * would declare every worker dead. Closing 6444 too does not help: without leader election they keep running, and act on the
     * expired leases afterwards.
     */
    @Override
    public boolean controllersUseApiPort(boolean substituteNodes) {
        return substituteNodes;
    }

    /** Upstream runs the kubelet, kube-proxy and the network in one process. */
    @Override
    public boolean separateKubelet(boolean substituteNodes) {
        return substituteNodes;
    }

    @Override
    public String kubeconfig() {
        return "/etc/rancher/k3s/k3s.yaml";
    }

    @Override
    public List<Runnable> starts(Blueprint.Materials materials, NodeContainer container, Progress progress) {
        var nodes = new K3sNodes(container.request(), materials, container.addresses());
        return container.request().topology().nodes().stream()
                .<Runnable>map(
                        node -> () -> container.of(node, nodes.container(node)).start())
                .toList();
    }
}
