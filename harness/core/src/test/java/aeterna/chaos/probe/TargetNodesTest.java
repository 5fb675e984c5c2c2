package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Zone;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Probes keep away from pods that may be hit, or say that they could not. */
class TargetNodesTest {
    private final List<String> jobs = new ArrayList<>();
    private ProbeRig rig;

    @BeforeEach
    void begin() throws IOException {
        rig = new ProbeRig();
        var make = rig.cluster.applied;
        rig.cluster.applied = manifest -> {
            if (manifest.startsWith("apiVersion: batch/v1")) {
                jobs.add(manifest);
            }
            make.accept(manifest);
        };
        // The probes come to node-1 and node-2.
        for (var number = 1; number <= 4; number++) {
            node(number, number % 2 == 1 ? "zone-a" : "zone-b");
        }
    }

    @AfterEach
    void end() {
        rig.close();
    }

    private void node(int number, String zone) {
        var name = "node-" + number;
        rig.cluster.nodes.put(
                name,
                new NodeStatus(
                        name,
                        true,
                        "",
                        "",
                        name,
                        Map.of(Zone.LABEL, zone, TargetNodes.HOST, "host-" + number),
                        false,
                        ""));
    }

    private void victim(String name, String node, String owner) {
        rig.cluster.pod(name, node, Map.of());
        rig.cluster.owned(name, owner);
    }

    private List<String> said() {
        try (var probes = new Probes(
                rig.cluster, ProbeRig.ZONES, "registry/probe:1", "aeterna", ProbeMain.DEFAULT_CLIENT_TIMEOUT)) {
            probes.open(() -> List.of(rig.orders()));
            probes.clients(List.of("orders")).start(rig.time, rig.entries::add).close();
        }
        return rig.entries.stream()
                .filter(Entry.Observed.class::isInstance)
                .map(entry -> ((Entry.Observed) entry).what())
                .filter(what -> what.contains("with pods that"))
                .toList();
    }

    @Test
    void whereVictimsRunNoProbeComes() {
        victim("web", "node-3", "ReplicaSet/web-5f");
        victim("db", "node-4", "StatefulSet/db");
        victim("agent", "node-1", "DaemonSet/agent");
        assertThat(said()).isEmpty();
        assertThat(jobs.get(0)).contains("operator: NotIn, values: [\"host-3\", \"host-4\"]");
    }

    @Test
    void zonesOfTheirOwnMatterMoreAndThenTheRunSaysSo() {
        victim("web", "node-2", "ReplicaSet/web-5f");
        victim("db", "node-4", "StatefulSet/db");
        assertThat(said()).singleElement().asString().startsWith("is on node-2 with pods that the fault may target");
        assertThat(jobs.get(0)).contains("affinity: {}");
    }

    @Test
    void whereTheOtherNodesTakeNobodyTheyGoAnywhere() {
        victim("web", "node-3", "ReplicaSet/web-5f");
        var probes = new Probes(
                rig.cluster, ProbeRig.ZONES, "registry/probe:1", "aeterna", ProbeMain.DEFAULT_CLIENT_TIMEOUT);
        var make = rig.cluster.applied;
        rig.cluster.applied = manifest -> {
            make.accept(manifest);
            if (jobs.size() == 1) {
                rig.cluster.pods.replaceAll((name, pod) -> pod.namespace().equals("aeterna") ? pod : pending(pod));
            }
        };
        assertThatThrownBy(() -> probes.open(() -> List.of(rig.orders()))).hasMessageContaining("not ready");
        probes.open(() -> List.of(rig.orders()));
        rig.time.pass(Duration.ofMillis(10));
        assertThat(jobs.get(0)).contains("NotIn");
        assertThat(jobs.get(1)).contains("affinity: {}");
        probes.close();
    }

    private static PodStatus pending(PodStatus pod) {
        return new PodStatus(
                pod.namespace(),
                pod.name(),
                "",
                "Pending",
                false,
                false,
                pod.uid(),
                0,
                "",
                pod.labels(),
                pod.owner(),
                "Unschedulable: 0/4 nodes are available");
    }
}
