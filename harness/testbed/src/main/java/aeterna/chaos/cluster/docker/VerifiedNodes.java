package aeterna.chaos.cluster.docker;

import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerNetwork;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up a testbed's node containers before every operation, and verifies their names, labels and ids. A container that the harness did
 * not create is never touched, even if its name or label matches. Thread-safe.
 *
 * @param identity empty while the testbed is being created
 */
public record VerifiedNodes(DockerEngine engine, String testbed, Topology topology, Optional<Identity> identity) {

    /** Every node's container. */
    public Map<String, Container> byName() {
        var containers = engine.containers(testbed).stream()
                .filter(container -> container.getLabels().containsKey(Labels.NODE))
                .toList();
        check(containers.stream().map(ListedContainer::of).toList());
        var byName = new HashMap<String, Container>();
        containers.forEach(container -> byName.put(container.getLabels().get(Labels.NODE), container));
        return byName;
    }

    /** The node's address, even while it is powered off. */
    public String address(String node, Container container) {
        return container.getNetworkSettings().getNetworks().values().stream()
                .findFirst()
                .map(network -> staticAddress(network).orElse(network.getIpAddress()))
                .filter(address -> !address.isEmpty())
                .orElseGet(() -> recordedAddress(node).orElse(""));
    }

    /** The node's original address if it is dynamic, so Docker may reassign it while the node is off; otherwise empty. */
    public Optional<String> dynamicAddress(String node, Container container) {
        return recordedAddress(node)
                .filter(address -> container.getNetworkSettings().getNetworks().values().stream()
                        .allMatch(network -> staticAddress(network).isEmpty()));
    }

    private Optional<String> recordedAddress(String node) {
        return identity.map(known -> known.addresses().get(node));
    }

    private static Optional<String> staticAddress(ContainerNetwork network) {
        return Optional.ofNullable(network.getIpamConfig()).map(ContainerNetwork.Ipam::getIpv4Address);
    }

    /**
     * A container as the engine lists it.
     *
     * @param name without the slash that the engine puts before it
     */
    public record ListedContainer(String id, String name, Map<String, String> labels) {
        public static ListedContainer of(Container container) {
            var names = container.getNames();
            var name = names == null || names.length == 0 ? "" : names[0];
            return new ListedContainer(
                    container.getId(), name.startsWith("/") ? name.substring(1) : name, container.getLabels());
        }
    }

    /** Throws a {@link Problem} unless these are exactly the testbed's own. */
    void check(List<ListedContainer> containers) {
        var byName = new HashMap<String, ListedContainer>();
        var requests = containers.stream()
                .map(container -> container.labels().getOrDefault(Labels.REQUEST, ""))
                .distinct()
                .toList();
        for (ListedContainer container : containers) {
            var node = container.labels().get(Labels.NODE);
            var other = byName.put(node, container);
            if (other != null) {
                throw foreign("the containers " + other.name() + " and " + container.name()
                        + " both carry the labels of " + node + " of testbed " + testbed);
            }
            var expected = container.labels().containsKey(KindNodes.CLUSTER)
                    ? KindNodes.container(testbed, node)
                    : NodeContainer.name(testbed, node);
            if (!container.name().equals(expected)) {
                throw foreign("the container " + container.name() + " carries the labels of " + node + " of testbed "
                        + testbed + ", but is not named " + expected);
            }
            if (topology.nodes().stream().map(Node::name).noneMatch(node::equals)) {
                throw foreign("the container " + container.name() + " carries the labels of testbed " + testbed
                        + ", which has no " + node);
            }
            identity.ifPresent(known -> requireSameId(known, node, container));
        }
        if (requests.size() > 1) {
            throw foreign("the containers of testbed " + testbed + " were not created together: their " + Labels.REQUEST
                    + " labels are " + requests);
        }
        for (Node node : topology.nodes()) {
            if (!byName.containsKey(node.name())) {
                throw new Problem(
                        "the container of " + node.name() + " is missing from testbed " + testbed,
                        "Recreate the testbed with `./chaos down` and `./chaos up`.");
            }
        }
    }

    private static void requireSameId(Identity known, String node, ListedContainer container) {
        if (!container.id().equals(known.containers().get(node))) {
            throw foreign("the container " + container.name() + " is not the one that this harness created: its ID is "
                    + shortened(container.id()) + ", not "
                    + shortened(known.containers().getOrDefault(node, "none")));
        }
    }

    private static String shortened(String id) {
        return id.substring(0, Math.min(12, id.length()));
    }

    private static Problem foreign(String what) {
        return new Problem(
                what,
                "Nothing was changed. Remove the containers that the harness did not create, or remove the testbed "
                        + "with `./chaos down`.");
    }
}
