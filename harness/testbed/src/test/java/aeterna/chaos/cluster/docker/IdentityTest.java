package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.model.testbed.Machine.Network;
import aeterna.chaos.model.testbed.Machine.Power;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdentityTest {
    private static final List<Machine> MACHINES =
            List.of(new Machine("node-1", "10.0.0.1", Power.ON, Network.CONNECTED));

    private static final Topology TOPOLOGY = new Topology(
            "fake",
            6443,
            List.of(
                    new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                    new Node("node-1", Node.NodeRole.WORKER, Map.of(Zone.LABEL, "zone-a"), List.of())),
            List.of());

    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void oneNode() {
        node("node-1", "10.0.0.1");
    }

    private void node(String name, String address) {
        node(name, address, Map.of(Zone.LABEL, "zone-a"));
    }

    private void node(String name, String address, Map<String, String> labels) {
        cluster.nodes.clear();
        cluster.nodes.put(name, new NodeStatus(name, true, "KubeletReady", address, "uid-1", labels, false, ""));
    }

    private static Identity identity(String uid) {
        return new Identity(uid, new TreeMap<>(Map.of("node-1", "a1")), new TreeMap<>());
    }

    private void assertRefused(Identity identity, String why) {
        assertThatThrownBy(() -> identity.requireSame(cluster, MACHINES, TOPOLOGY))
                .isInstanceOf(Problem.class)
                .hasMessage(why);
    }

    @Test
    void theClusterOfTheseMachinesIsOurs() {
        assertThatCode(() -> identity("cluster-1").requireSame(cluster, MACHINES, TOPOLOGY))
                .doesNotThrowAnyException();
    }

    @Test
    void anotherClusterBehindOurPortIsRefused() {
        assertRefused(
                identity("cluster-0"),
                "the API server belongs to a different cluster: its kube-system namespace has the UID cluster-1, not"
                        + " cluster-0");
    }

    @Test
    void nodesThatAreNotTheseMachinesAreRefused() {
        node("node-1", "192.168.7.1");
        assertRefused(
                identity("cluster-1"),
                "the node node-1 has the address 192.168.7.1 in the cluster, but its container has 10.0.0.1");
        node("worker-of-somebody", "10.0.0.1");
        assertRefused(
                identity("cluster-1"),
                "the cluster's nodes are [worker-of-somebody], but the testbed's node containers are [node-1]");
    }

    @Test
    void aClusterWhoseNodesAreNotLabelledIsRefused() {
        node("node-1", "10.0.0.1", Map.of());
        assertRefused(
                identity("cluster-1"),
                "the node node-1 is labelled with the zone none, but the topology specifies zone-a");
    }

    @Test
    void whatIsWrittenDownIsReadAgain() {
        assertThat(Identity.parse(identity("cluster-1").text())).isEqualTo(identity("cluster-1"));

        assertThatThrownBy(() -> Identity.parse("")).isInstanceOf(Problem.class);
        assertThatThrownBy(() -> Identity.parse("{\"cluster\":7")).isInstanceOf(Problem.class);
    }
}
