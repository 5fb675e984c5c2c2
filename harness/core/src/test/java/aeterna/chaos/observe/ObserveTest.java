package aeterna.chaos.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.CpuWaitListener;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.DesiredReplicas;
import aeterna.chaos.cluster.state.EndpointsStatus;
import aeterna.chaos.cluster.state.LeaseStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.RunEvent;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObserveTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeTime time = new FakeTime();

    @Test
    void writesDownPodsAsTheyAreHeardOf() {
        var entries = new ArrayList<Entry>();
        var pod = cluster.pod("api-1", "node-1", Map.of());
        time.pass(Duration.ofMillis(5));
        try (var watch = new PodWatch(cluster, "aeterna", time).watch(entries::add)) {
            time.pass(Duration.ofMillis(5));
            cluster.listener.gone(pod);
            cluster.listener.missed("away");
        }

        assertThat(entries)
                .containsExactly(
                        new Entry.PodSeen(
                                5_000_000, "aeterna/api-1", "api-1-1", 0, "ReplicaSet/x", "node-1", true, false),
                        new Diagnostic.PodStateSeen(
                                5_000_000, "aeterna/api-1", "api-1-1", "", PodState.of(PodState.PodStep.READY)),
                        new Entry.PodSeen(
                                10_000_000, "aeterna/api-1", "api-1-1", 0, "ReplicaSet/x", "node-1", false, true),
                        new Diagnostic.PodStateSeen(
                                10_000_000, "aeterna/api-1", "api-1-1", "", PodState.of(PodState.PodStep.DELETED)),
                        new RunEvent.WatchLost(10_000_000, "pod watch", "away"));
        assertThat(cluster.listener).isNull();
    }

    @Test
    void routesAreWrittenDownWhenTheyChange() {
        var entries = new ArrayList<Entry>();
        try (var watch = new RouteWatch(cluster, "aeterna", time, Set.of()).watch(entries::add)) {
            cluster.endpoints.seen(new EndpointsStatus("db-rw", List.of("db-1")));
            time.pass(Duration.ofMillis(5));
            cluster.endpoints.seen(new EndpointsStatus("db-rw", List.of("db-1")));
            cluster.endpoints.seen(new EndpointsStatus("db-rw", List.of()));
            cluster.endpoints.missed("away");
        }
        assertThat(entries)
                .containsExactly(
                        new Entry.RouteSeen(0, "db-rw", List.of("db-1")),
                        new Entry.RouteSeen(5_000_000, "db-rw", List.of()),
                        new Entry.Trouble(5_000_000, "endpoints watch", "away"));
        assertThat(cluster.endpoints).isNull();
    }

    @Test
    void leasesAreWrittenDownEachTimeTheyAreRenewedOrGivenUp() {
        var length = Duration.ofSeconds(4);
        var entries = new ArrayList<Entry>();
        try (var watch = new LeaderWatch(cluster, "aeterna", time).watch(entries::add)) {
            cluster.leases.seen(new LeaseStatus("db", "db-1", "10:00:00", length));
            time.pass(Duration.ofMillis(5));
            cluster.leases.seen(new LeaseStatus("db", "db-1", "10:00:00", length));
            cluster.leases.seen(new LeaseStatus("db", "db-1", "10:00:01", length));
            cluster.leases.seen(new LeaseStatus("db", "", "10:00:01", length));
            cluster.leases.missed("away");
        }
        assertThat(entries)
                .containsExactly(
                        new Entry.LockSeen(0, "db", "db-1", length),
                        new Entry.LockSeen(5_000_000, "db", "db-1", length),
                        new Entry.LockSeen(5_000_000, "db", "", length),
                        new Entry.Trouble(5_000_000, "lease watch", "away"));
        assertThat(cluster.leases).isNull();
    }

    @Test
    void desiredReplicasAreRecordedWhenTheyChange() {
        var entries = new ArrayList<Entry>();
        try (var watch = new ReplicaWatch(cluster, "aeterna", time).watch(entries::add)) {
            cluster.replicas.seen(new DesiredReplicas("Deployment", "api", 3));
            cluster.replicas.seen(new DesiredReplicas("Deployment", "db", 3));
            cluster.replicas.seen(new DesiredReplicas("Deployment", "api", 3));
            cluster.replicas.seen(new DesiredReplicas("Deployment", "api", 2));
            cluster.replicas.seen(new DesiredReplicas("StatefulSet", "api", 1));
            cluster.replicas.missed("away");
        }
        assertThat(entries)
                .containsExactly(
                        new RunEvent.ReplicasSeen(0, "api", 3),
                        new RunEvent.ReplicasSeen(0, "db", 3),
                        new RunEvent.ReplicasSeen(0, "api", 2),
                        new RunEvent.ReplicasSeen(0, "api", 3),
                        new Entry.Trouble(0, "replicas watch", "away"));
        assertThat(cluster.replicas).isNull();
    }

    @Test
    void anIntervalWithoutIdleTimeIsRecorded() {
        var testbed = (Testbed) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Testbed.class}, (proxy, method, arguments) -> {
                    var listener = (CpuWaitListener) arguments[1];
                    listener.measured(
                            new RunEvent.CpuWaited(0, 1, Map.of(), Map.of(), Optional.empty()), Duration.ZERO, false);
                    listener.measured(
                            new RunEvent.CpuWaited(1, 2, Map.of(), Map.of(), Optional.empty()), Duration.ZERO, true);
                    return (Subscription) () -> {};
                });
        var entries = new ArrayList<Entry>();
        new CpuWaitWatch(testbed, time).watch(entries::add).close();
        assertThat(entries).containsExactly(new Entry.Saturated(1, 2));
    }

    @Test
    void keepsLogsOfBeforeARestartToo(@TempDir Path folder) throws Exception {
        var pod = cluster.pod("api-1", "node-1", Map.of());
        cluster.change(pod.name(), true, false, pod.uid(), 1);
        cluster.node("node-1", true);
        cluster.logs.putAll(Map.of("api-1", "serving", "api-1 previous", "panic"));

        for (var evidence : ClusterEvidence.of(cluster.on(new FakeMachines("node-1")), "aeterna")) {
            evidence.collect(folder);
        }

        assertThat(folder.resolve("logs/api-1.log")).hasContent("serving");
        assertThat(folder.resolve("logs/api-1.previous.log")).hasContent("panic");
        assertThat(folder.resolve("pods.txt")).content().contains("api-1 on node-1: Running, ready");
        assertThat(List.of("events.txt", "nodes.txt", "machines.txt"))
                .allSatisfy(name -> assertThat(folder.resolve(name)).exists());
    }

    @Test
    void keepsTheLogOfAPodThatIsGoneAndOfNoOther(@TempDir Path folder) throws Exception {
        var gone = cluster.pod("api-1", "node-1", Map.of());
        cluster.pod("api-2", "node-2", Map.of());
        cluster.logs.putAll(Map.of("api-1", "started\n", "api-2", "started\n"));
        var words = new TerminationLogs(cluster, "aeterna", time);
        try (var watch = words.watch(entry -> {})) {
            watch.beforeFault(BlastRadius.of(List.of(gone.id()), List.of(), List.of()));
            time.pass(Duration.ofMillis(1));
            assertThat(cluster.followers).containsOnlyKeys("api-1");
            cluster.followers.get("api-1").accept("the last word\n".getBytes(UTF_8));
            cluster.pods.remove("api-1");
            cluster.listener.gone(gone);
            words.collect(folder);
        }

        assertThat(folder.resolve("logs/api-1.api-1-1.log")).hasContent("started\nthe last word\n");
        assertThat(folder.resolve("logs")).isDirectoryNotContaining("glob:**api-2*");
        assertThat(cluster.followers).isEmpty();
    }

    @Test
    void keepsTheLogOfBeforeEveryRestart(@TempDir Path folder) throws Exception {
        cluster.pod("api-1", "node-1", Map.of());
        cluster.logs.put("api-1", "life 0\n");
        var words = new TerminationLogs(cluster, "aeterna", time);
        try (var watch = words.watch(entry -> {})) {
            watch.beforeFault(BlastRadius.of(List.of(), List.of("node-1"), List.of()));
            for (var restarts = 1; restarts < 3; restarts++) {
                cluster.change("api-1", true, false, "api-1-1", restarts);
                cluster.logs.put("api-1", "life " + restarts + "\n");
                cluster.listener.seen(cluster.pods.get("api-1"));
                time.pass(Duration.ofMillis(1));
            }
            words.collect(folder);
        }

        assertThat(folder.resolve("logs/api-1.api-1-1.log")).hasContent("life 0\n");
        assertThat(folder.resolve("logs/api-1.api-1-1-1.log")).hasContent("life 1\n");
        // The third life goes on: its log is to be had like any other.
        assertThat(folder.resolve("logs/api-1.api-1-1-2.log")).doesNotExist();
    }

    @Test
    void followsABystanderOnceItIsTerminatingOrNotReady() {
        List.of("api-1", "api-2", "api-3").forEach(name -> cluster.pod(name, "node-1", Map.of()));
        try (var watch = new TerminationLogs(cluster, "aeterna", time).watch(entry -> {})) {
            cluster.change("api-1", true, true, "api-1-1", 0);
            cluster.change("api-2", false, false, "api-2-1", 0);
            cluster.pods.values().forEach(cluster.listener::seen);
            time.pass(Duration.ofMillis(1));

            assertThat(cluster.followers).containsOnlyKeys("api-1", "api-2");
        }
    }

    @Test
    void aTalkativePodFillsNeitherMemoryNorDisk(@TempDir Path folder) throws Exception {
        var gone = cluster.pod("api-1", "node-1", Map.of());
        var words = new TerminationLogs(cluster, "aeterna", time);
        try (var watch = words.watch(entry -> {})) {
            watch.beforeFault(BlastRadius.of(List.of(gone.id()), List.of(), List.of()));
            for (var line = 0; line < 100_000; line++) {
                cluster.followers.get("api-1").accept(("line " + line + "\n").getBytes(UTF_8));
            }
            cluster.pods.remove("api-1");
            cluster.listener.gone(gone);
            words.collect(folder);
        }

        var log = folder.resolve("logs/api-1.api-1-1.log");
        assertThat(log).content().matches("(?s)\\(\\d+ earlier bytes omitted\\)\nline \\d+\n.*line 99999\n");
        assertThat(log.toFile().length()).isBetween(250_000L, 263_000L);
    }

    private static Entry changed(long at, String pod, String role, String before) {
        return new Entry.RoleChanged(at, "postgres", pod, role, before, Duration.ofMillis(1500));
    }

    @Test
    void writesDownWhoLeadsAndEveryChangeOfIt() {
        var entries = new ArrayList<Entry>();
        var roles = new TreeMap<>(Map.of("pg-1", "primary", "pg-2", "replica"));
        try (var watch = new RoleWatch("postgres", () -> roles, time).watch(entries::add)) {
            time.pass(Duration.ofSeconds(3));
            roles.remove("pg-1");
            roles.put("pg-2", "primary");
            time.pass(Duration.ofSeconds(3));
        }
        roles.put("pg-2", "replica");
        time.pass(Duration.ofSeconds(3));

        assertThat(entries)
                .containsExactly(
                        changed(0, "pg-1", "primary", ""),
                        changed(0, "pg-2", "replica", ""),
                        changed(4_000_000_000L, "pg-1", "", "primary"),
                        changed(4_000_000_000L, "pg-2", "primary", "replica"));
    }

    @Test
    void rolesThatCannotBeSeenAreTroubleOnceAndChangeNothing() {
        var entries = new ArrayList<Entry>();
        var hung = new AtomicBoolean(true);
        try (var watch = new RoleWatch(
                        "postgres",
                        () -> {
                            if (hung.get()) {
                                throw FakeTime.hanging();
                            }
                            return Map.of("pg-1", "primary");
                        },
                        time)
                .watch(entries::add)) {
            time.pass(Duration.ofSeconds(20));
            hung.set(false);
            time.pass(Duration.ofSeconds(7));
        }

        assertThat(entries)
                .hasSize(3)
                .first()
                .isEqualTo(new RunEvent.WatchLost(5_000_000_000L, "roles of postgres", "no answer in time"));
        assertThat(entries.get(1)).isInstanceOf(RunEvent.WatchResumed.class);
        assertThat(entries.get(2)).isInstanceOf(Entry.RoleChanged.class);
    }
}
