package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.topology.TopologyFile;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class KindNodesTest {
    private static final TestbedRequest REQUEST = new TestbedRequest(
            "t",
            new TopologyFile(Path.of("kind-config")).read("two-zones"),
            new NodeTimersFile(Path.of("kind-config/node-timers.yaml")).read("tuned"),
            KindNodes.PROVIDER);

    /** As the engine lists it. */
    private static Container listed(String name, String network) {
        return JsonMapper.shared().readValue("""
            {"Id": "id-of-%1$s", "Names": ["/%1$s"], "Labels": {"%2$s": "t"},
             "NetworkSettings": {"Networks": {"%3$s": {"IPAddress": "172.28.0.7"}}}}
            """.formatted(name, KindNodes.CLUSTER, network), Container.class);
    }

    private static Network network(Map<String, String> labels) {
        return JsonMapper.shared()
                .readValue(
                        JsonMapper.shared().writeValueAsString(Map.of("Name", "t", "Labels", labels)), Network.class);
    }

    private static List<Container> ours(Container... containers) {
        return KindNodes.ours(
                "t", List.of(containers), List.of(network(RequestLabel.labels(REQUEST, REQUEST, "digest"))));
    }

    @Test
    void nodesInOurNetworkAreFoundAgainByTheNamesOfTheTopology() {
        var found = ours(listed("t-control-plane", "t"), listed("t-worker", "t"), listed("t-worker3", "t"));
        assertThat(found)
                .extracting(node -> node.getLabels().get(Labels.NODE))
                .containsExactly("node-0", "node-1", "node-3");
        assertThat(found)
                .allSatisfy(node -> assertThat(node.getLabels())
                        .containsEntry(Labels.TESTBED, "t")
                        .containsEntry(Labels.PROVIDER, "kind")
                        .containsEntry(Labels.REQUEST, "digest"));
    }

    @Test
    void aClusterOfThatNameThatIsNotOursIsLeftAlone() {
        assertThat(ours(listed("t-control-plane", "kind"))).isEmpty();
        // A network that only has our name for it says nothing.
        assertThat(KindNodes.ours("t", List.of(listed("t-worker", "t")), List.of(network(Map.of()))))
                .isEmpty();
    }

    @Test
    void itsNodesPassTheSameCheckAsAllOthers() {
        var nodes = ours(
                listed("t-control-plane", "t"),
                listed("t-worker", "t"),
                listed("t-worker2", "t"),
                listed("t-worker3", "t"));
        new VerifiedNodes(DockerEngine.ofProcess(), "t", REQUEST.topology(), Optional.empty())
                .check(nodes.stream().map(VerifiedNodes.ListedContainer::of).toList());
    }
}
