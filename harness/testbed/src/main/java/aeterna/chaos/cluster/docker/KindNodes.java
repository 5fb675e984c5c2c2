package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.docker.VerifiedNodes.ListedContainer;
import aeterna.chaos.model.Node;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import java.util.ArrayList;
import java.util.List;

/**
 * Identifies the node containers that kind created for a testbed. kind cannot add custom container labels, so the testbed's network has the
 * labels, and membership of that network proves ownership.
 */
public final class KindNodes {
    /** The provider that makes such nodes. */
    public static final String PROVIDER = "kind";

    /** kind's label for the cluster name. */
    public static final String CLUSTER = "io.x-k8s.kind.cluster";

    private KindNodes() {}

    /** kind's container name for {@code node-N}, where N is the index in the topology. */
    public static String container(String testbed, String node) {
        var place = node.substring(node.lastIndexOf('-') + 1);
        return testbed
                + switch (place) {
                    case "0" -> "-control-plane";
                    case "1" -> "-worker";
                    default -> "-worker" + place;
                };
    }

    /**
     * The containers that are attached to the testbed's networks, with the network's labels copied onto them.
     *
     * @param named the containers whose kind cluster label is the testbed's name
     */
    static List<Container> ours(String testbed, List<Container> named, List<Network> networks) {
        var ours = new ArrayList<Container>();
        for (var network : networks) {
            var common = network.getLabels();
            for (var container : named) {
                if (common.containsKey(Labels.TOPOLOGY)
                        && container.getNetworkSettings().getNetworks().containsKey(network.getName())) {
                    container.getLabels().putAll(common);
                    container.getLabels().put(Labels.ROLE, "node");
                    container.getLabels().put(Labels.NODE, node(testbed, common.get(Labels.TOPOLOGY), container));
                    ours.add(container);
                }
            }
        }
        return ours;
    }

    private static String node(String testbed, String topology, Container container) {
        var name = ListedContainer.of(container).name();
        return RequestLabel.topology(topology).nodes().stream()
                .map(Node::name)
                .filter(node -> container(testbed, node).equals(name))
                .findFirst()
                .orElse(name);
    }
}
