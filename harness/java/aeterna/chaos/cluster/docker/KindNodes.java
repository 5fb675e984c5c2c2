package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.docker.VerifiedNodes.FoundNodes;
import aeterna.chaos.model.Node;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import java.util.ArrayList;
import java.util.List;

/**
 * The containers of nodes that kind made for a testbed. kind gives them names and a label of its own and takes none of ours: so they are
 * the harness's where they are in a network that is, and that has the labels which other nodes carry themselves.
 */
public final class KindNodes {
    /** The provider that makes such nodes. */
    public static final String PROVIDER = "kind";

    /** kind's label with the cluster's name. */
    static final String CLUSTER = "io.x-k8s.kind.cluster";

    private KindNodes() {}

    /** What kind calls the container of {@code node-N}, N being its place in the topology. */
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
     * Those of some containers that the harness had made, with the labels that they would carry if kind took any.
     *
     * @param named what carries kind's label with the testbed's name
     * @param networks the testbed's own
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
        var name = FoundNodes.of(container).name();
        return RequestLabel.topology(topology).nodes().stream()
                .map(Node::name)
                .filter(node -> container(testbed, node).equals(name))
                .findFirst()
                .orElse(name);
    }
}
