package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.verdict.trial.PodsAtFault;
import aeterna.chaos.verdict.trial.PodsAtFault.PlacedReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Before node-1 was drained, it had two of the three replicas. */
class PodReturnTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeTime time = new FakeTime();
    private final Journal journal = Journal.inMemory(time);
    private final List<String> told = new ArrayList<>();

    private void replica(String name, String node) {
        cluster.pod(name, node, Map.of());
        cluster.owned(name, "ReplicaSet/web-5d9");
    }

    private void returnFrom(String... nodes) throws InterruptedException {
        Stream.of("node-1", "node-0").forEach(node -> cluster.node(node, true));
        Stream.of(nodes).forEach(node -> replica("web-" + cluster.pods.size(), node));
        var earlier = Stream.of("node-1", "node-1", "node-0").map(node -> new PlacedReplica("aeterna/web", node));
        var testbed = cluster.on(new FakeMachines("node-1", "node-0"));
        new PodReturn(testbed, journal, time, new PodsAtFault(Set.of("node-1"), earlier.toList())).carryOut(told::add);
    }

    @Test
    void onlyTheDisplacedPodsMove() throws InterruptedException {
        cluster.evicted = pod -> replica(pod, "node-1");
        returnFrom("node-0", "node-0", "node-0");

        assertThat(cluster.pods()).extracting(PodStatus::node).containsExactly("node-1", "node-1", "node-0");
        assertThat(told).containsExactly("moving pods back to node-1 for the next attempt: web");
    }

    @Test
    void aReplacementThatStaysPendingCostsNoSecondPodAndLeavesNoTaint() throws InterruptedException {
        cluster.evicted = pod -> replica(pod, "");
        returnFrom("node-0", "node-0", "node-0");

        assertThat(cluster.acts).containsExactly("taint node-0", "evict aeterna/web-0", "untaint node-0");
        assertThat(told).endsWith("not all pods returned to node-1");
        assertThat(journal.open()).isEmpty();
    }

    @Test
    void podsThatAreInPlaceAreLeftAlone() throws InterruptedException {
        returnFrom("node-1", "node-0", "node-1");

        assertThat(cluster.acts).isEmpty();
    }
}
