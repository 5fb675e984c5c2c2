package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.Machine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Identifies a testbed's containers and cluster. It is written to the control plane when creation completes, because labels can be copied
 * and cannot be added later.
 *
 * @param cluster the UID of the {@code kube-system} namespace
 * @param containers the container ids by node
 * @param addresses the addresses by node, to restore after a power cycle if Docker assigned them dynamically
 */
public record Identity(String cluster, SortedMap<String, String> containers, SortedMap<String, String> addresses) {
    /** In the control plane's container. */
    public static final String FILE = "/etc/aeterna-chaos-testbed.json";

    public Identity {
        containers = new TreeMap<>(containers);
        addresses = new TreeMap<>(addresses);
    }

    /** Empty if the testbed's creation has not completed. */
    public static Optional<Identity> read(DockerEngine engine, String server) {
        return engine.file(server, FILE).map(Identity::parse);
    }

    static Identity parse(String text) {
        try {
            return JsonMapper.shared().readValue(text, Identity.class);
        } catch (JacksonException malformed) {
            throw new Problem(
                    "the identity file on the testbed's control plane (" + FILE
                            + ") is not in the format that the harness writes",
                    "Recreate the testbed with `./chaos down` and `./chaos up`.",
                    malformed);
        }
    }

    public String text() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /**
     * Verifies that the API server belongs to these machines, and that the nodes have the topology's zone labels.
     *
     * @throws Problem describing the mismatch
     */
    public void requireSame(Cluster connected, List<Machine> machines, Topology topology) {
        var uid = connected.uid();
        if (!uid.equals(cluster)) {
            throw new Problem(
                    "the API server belongs to a different cluster: its kube-system namespace has the UID " + uid
                            + ", not " + cluster,
                    "Nothing was changed. Check which process listens on the API server's port, or recreate the testbed "
                            + "with `./chaos down` and `./chaos up`.");
        }
        Map<String, String> addresses = machines.stream().collect(Collectors.toMap(Machine::node, Machine::address));
        Map<String, NodeStatus> nodes =
                connected.nodes().stream().collect(Collectors.toMap(NodeStatus::name, Function.identity()));
        if (!nodes.keySet().equals(addresses.keySet())) {
            throw new Problem(
                    "the cluster's nodes are " + new TreeMap<>(nodes).keySet()
                            + ", but the testbed's node containers are " + new TreeMap<>(addresses).keySet(),
                    "Nothing was changed. Recreate the testbed with `./chaos down` and `./chaos up`.");
        }
        nodes.forEach((name, node) -> {
            if (!node.address().equals(addresses.get(name))) {
                throw new Problem(
                        "the node " + name + " has the address " + node.address()
                                + " in the cluster, but its container has " + addresses.get(name),
                        "Nothing was changed. Recreate the testbed with `./chaos down` and `./chaos up`.");
            }
        });
        for (var node : topology.workers()) {
            var zone = node.zone().map(Zone::name).orElse("none");
            var labelled = nodes.get(node.name()).labels().getOrDefault(Zone.LABEL, "none");
            if (!labelled.equals(zone)) {
                throw new Problem(
                        "the node " + node.name() + " is labelled with the zone " + labelled
                                + ", but the topology specifies " + zone,
                        "Nothing was changed. Fix the label: ./chaos kubectl label --overwrite node " + node.name()
                                + " " + Zone.LABEL + "=" + zone);
            }
        }
    }
}
