package aeterna.chaos.observe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeWaitWatchTest {
    private static PodStatus pending(String name, String message) {
        var state = new PodState(PodState.PodStep.UNSCHEDULABLE, "", message, Optional.empty());
        return new PodStatus(
                "shop", name, "", "Pending", false, false, name, 0, "", Map.of(), "", "", state, false, List.of());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # class, its node is Ready, zone of the spare node, recorded changes
        gp3,  true,  a, [[db] []]
        nvme, true,  a, []
        gp3,  false, a, []
        gp3,  true,  b, []
        """)
    void recordsAWaitOnlyWhileACloudWouldEndIt(String storageClass, boolean ready, String zone, String changes) {
        var cluster = new FakeCluster();
        cluster.nodes.clear();
        cluster.nodes.put("old", new NodeStatus("old", ready, "", "", "", Map.of(Zone.LABEL, "a"), true, ""));
        cluster.nodes.put("spare", new NodeStatus("spare", true, "", "", "", Map.of(Zone.LABEL, zone), false, ""));
        cluster.objects.put("Pod/db", "spec: {volumes: [{persistentVolumeClaim: {claimName: data}}]}");
        cluster.objects.put(
                "PersistentVolumeClaim/data",
                "{metadata: {annotations: {volume.kubernetes.io/selected-node: old}}, spec: {storageClassName: "
                        + storageClass + "}}");
        var entries = new ArrayList<Entry>();

        try (var watch =
                new VolumeWaitWatch(cluster, "shop", () -> List.of("gp3"), new FakeTime()).watch(entries::add)) {
            cluster.listener.seen(pending("db", "1 node(s) didn't match PersistentVolume's node affinity"));
            cluster.listener.seen(pending("web", "1 Insufficient cpu"));
        }

        assertThat(entries.stream()
                        .map(entry -> ((RunEvent.WaitingForVolumes) entry).pods())
                        .toList())
                .hasToString(changes.replace(" ", ", "));
    }
}
