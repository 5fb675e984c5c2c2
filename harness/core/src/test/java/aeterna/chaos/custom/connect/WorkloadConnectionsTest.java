package aeterna.chaos.custom.connect;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.attribution.CallGraph;
import aeterna.chaos.cluster.TrackedConnection;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.model.RunEvent.ConnectionsSeen;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WorkloadConnectionsTest {
    private static final String CONTROL_PLANE = "172.18.0.2";
    private static final String WORKER = "172.18.0.3";
    private static final String WEB = "10.42.1.2";
    private static final String DB = "10.42.1.3";
    private static final String TOOL = "10.42.1.4";

    private final FakeCluster cluster = new FakeCluster();
    private final List<TrackedConnection> tracked = new ArrayList<>();

    @BeforeEach
    void deploy() {
        Map.of("node-0", CONTROL_PLANE, "node-1", WORKER)
                .forEach((name, address) ->
                        cluster.nodes.put(name, new NodeStatus(name, true, "", address, name, Map.of(), false, "")));
        pod("shop", "web-5d-x", "ReplicaSet/web-5d", WEB, "web");
        pod("shop", "db-0", "StatefulSet/db", DB, "db");
        pod("shop", "tool", "", TOOL, "tool");
        pod("kube-system", "kube-proxy-x", "DaemonSet/kube-proxy", WORKER, "proxy");
        tracked.add(new TrackedConnection("node-0", "172.18.0.1", WEB, 80));
    }

    private void pod(String namespace, String name, String owner, String address, String app) {
        cluster.pods.put(
                name,
                new PodStatus(
                        namespace,
                        name,
                        "node-1",
                        "Running",
                        true,
                        false,
                        name,
                        0,
                        address,
                        Map.of("app", app),
                        owner,
                        ""));
    }

    private ConnectionsSeen seen(boolean direct) {
        return new WorkloadConnections(cluster, cluster.pods(), "node-0").seen(1, tracked, Set.of("shop/web"), direct);
    }

    @Test
    void keepsTheDirectionAndIgnoresProbes() {
        tracked.add(new TrackedConnection("node-1", WEB, DB, 5432));
        tracked.add(new TrackedConnection("node-1", TOOL, WEB, 80));
        tracked.add(new TrackedConnection("node-1", WORKER, TOOL, 80));

        assertThat(seen(false).observed()).isTrue();
        assertThat(seen(false).calls())
                .isEqualTo(Map.of("shop/web", Set.of("shop/db"), "shop/tool", Set.of("shop/web")));
    }

    @Test
    void connectionsFromTheControlPlaneCountOnlyIfClientsRunThere() {
        tracked.add(new TrackedConnection("node-0", CONTROL_PLANE, DB, 5432));
        tracked.add(new TrackedConnection("node-1", "10.42.1.1", TOOL, 80));

        assertThat(seen(false).entered()).containsExactly("shop/web");
        assertThat(seen(true).entered()).containsExactly("shop/db", "shop/web");
    }

    @Test
    void tablesWithoutTheClientsConnectionsAreNoEvidence() {
        tracked.set(0, new TrackedConnection("node-1", WORKER, TOOL, 80));

        assertThat(seen(false).observed()).isFalse();
    }

    @Test
    void workloadsBehindOneServiceAreAGroup() {
        pod("shop", "standby-0", "StatefulSet/standby", "10.42.1.5", "db");
        cluster.objects.put("Service/db", "spec: {selector: {app: db}}");
        cluster.objects.put("Service/external", "spec: {type: ExternalName}");

        assertThat(seen(false).groups()).containsExactly(Set.of("shop/db", "shop/standby"));
    }

    @Test
    void aClientOfTheApiServerMayBeTheOperatorOfAnOwnedWorkload() {
        tracked.add(new TrackedConnection("node-1", WEB, DB, 5432));
        tracked.add(new TrackedConnection("node-1", TOOL, CONTROL_PLANE, 6443));
        assertThat(seen(false).groups()).isEmpty();

        cluster.objects.put("StatefulSet/db", "metadata: {ownerReferences: [{kind: Database, name: db}]}");
        assertThat(seen(false).groups()).containsExactly(Set.of("shop/db", "shop/tool"));
    }

    @Test
    void peersAndProbesAreNoUseOfAReplica() {
        pod("shop", "db-1", "StatefulSet/db", "10.42.1.9", "db");
        tracked.add(new TrackedConnection("node-1", WEB, DB, 5432));
        tracked.add(new TrackedConnection("node-1", DB, "10.42.1.9", 5432));
        tracked.add(new TrackedConnection("node-1", WORKER, "10.42.1.9", 5432));
        assertThat(unused()).containsExactly("shop/db-1");
        assertThat(new CallGraph(List.of(seen(false))).hasPeers("shop/db")).isTrue();
    }

    @Test
    void aCallerThatNoClientReachesIsNoUseOfAReplica() {
        pod("shop", "db-1", "StatefulSet/db", "10.42.1.9", "db");
        tracked.add(new TrackedConnection("node-1", WEB, DB, 5432));
        tracked.add(new TrackedConnection("node-1", TOOL, "10.42.1.9", 9187));
        assertThat(unused()).containsExactly("shop/db-1");
        tracked.add(new TrackedConnection("node-1", DB, DB, 5432));
        assertThat(new CallGraph(List.of(seen(false))).hasPeers("shop/db")).isFalse();
    }

    private List<String> unused() {
        return new WorkloadConnections(cluster, cluster.pods(), "node-0")
                .unused(tracked, Set.of("shop/web", "shop/db"));
    }
}
