package aeterna.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.Reached;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.SampleTargets;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.junit.OnTestbed;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Checks the table "What peers see" of the fault reference. {@code -Dpeers.faults=REGEX} selects faults. */
@OnTestbed
class PeerViewIT {
    private static final String NAMESPACE = "chaos-peers";
    private static final int PORT = 7000;
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /** Longer than Linux's three ARP requests. */
    private static final Duration CONNECTING = Duration.ofSeconds(5);

    /** Linux gives up on a known neighbour within 53 s. One fault of each mechanism lasts that long. */
    private static final Duration ARP_EXPIRY = Duration.ofSeconds(55);

    private static final Set<String> LONG = Set.of("power-off-node", "isolate-node");
    private static final Map<String, Reached> WORDS = Map.of(
            "open", Reached.CONNECTED,
            "accepted", Reached.CONNECTED,
            "closed", Reached.CLOSED,
            "refused", Reached.REFUSED,
            "times out", Reached.TIMEOUT,
            "unreachable", Reached.UNREACHABLE);

    private final Timekeeper time = Timekeeper.system();
    private Testbed testbed;

    @TempDir
    Path directory;

    @AfterEach
    void removePods() {
        testbed.cluster().deleteNamespace(NAMESPACE);
    }

    @TestFactory
    Stream<DynamicTest> peersSeeWhatTheReferenceStates(Testbed given, Map<String, Image> images) throws IOException {
        testbed = given;
        var busybox = images.get("busybox").reference();
        testbed.cluster().apply(manifests("client", 0, busybox));
        testbed.cluster().apply(manifests("server", 1, busybox));
        var rows = Files.readAllLines(Path.of("docs/reference/fault-details.md")).stream()
                .dropWhile(line -> !line.startsWith("| faults | idle |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.replace("`", "").split(" *\\| *", -1))
                .toList();
        assertThat(rows).isNotEmpty();
        return rows.stream()
                .flatMap(row -> Stream.of(row[1].split(", "))
                        .filter(name -> name.matches(System.getProperty("peers.faults", ".*")))
                        .map(name -> dynamicTest(name, () -> check(name, row[2], row[3], row[4]))));
    }

    private void check(String name, String idle, String waiting, String fresh) throws Exception {
        assertThat(time.eventually(TIMEOUT, this::serving))
                .as("the server is reachable")
                .isTrue();
        var client = pod("client").orElseThrow();
        var server = pod("server").orElseThrow();
        var fault = fault(name, client, server).prepare(testbed, new Random(1));
        var idlePeer = openIdle(server);
        var journal = new Journal(directory.resolve(name + ".jsonl"), time);
        journal.announce(testbed.name(), name, fault.planned().undo());
        try (var held = testbed.prober().hold(List.of(attempt(client, server)))) {
            assertThat(held.states()).containsExactly(Reached.CONNECTED);
            try {
                fault.inject(time);
                var seen = time.until(
                        TIMEOUT,
                        Duration.ofSeconds(1),
                        fault.witness()::look,
                        look -> look.ofTargets() == Extent.LANDED);
                assertThat(seen.ofTargets()).as(seen.what()).isEqualTo(Extent.LANDED);
                time.pause(LONG.contains(name) ? ARP_EXPIRY : CONNECTING);

                var results =
                        testbed.prober().reach(List.of(attempt(client, server), attempt(server, client)), CONNECTING);
                System.out.println(name + ": " + seen);
                assertThat(results.get(0).outcome()).as("new").isIn(outcomes(fresh));
                assertThat(results.get(1).outcome()).as("from the target").isNotEqualTo(Reached.UNREACHABLE);
                assertThat(held.states().get(0)).as("waiting").isIn(outcomes(waiting));
                assertThat(state(idlePeer)).as("idle").isIn(outcomes(idle));
            } finally {
                journal.heal(testbed.name(), Healer.through(testbed));
            }
            if (name.startsWith("power-")) {
                assertThat(time.eventually(TIMEOUT, this::serving))
                        .as("the server is back")
                        .isTrue();
                assertThat(state(idlePeer)).as("idle, after the boot").isEqualTo(Reached.CONNECTED);
            }
        }
    }

    private static List<Reached> outcomes(String cell) {
        return Stream.of(cell.split(" or ")).map(WORDS::get).toList();
    }

    private Fault fault(String name, PodStatus client, PodStatus server) {
        var targets = Targets.on(testbed);
        Target from = random -> BlastRadius.of(List.of(client.id()), List.of(), List.of());
        Target to = random -> BlastRadius.of(List.of(server.id()), List.of(), List.of());
        if (name.equals("delay-dependency")) {
            return DependencyFault.delay(from, to, Duration.ofMillis(50));
        }
        return name.equals("cut-dependency")
                ? DependencyFault.cut(from, to)
                : new SampleTargets(
                                to,
                                to,
                                targets.node(server.node()),
                                targets.zone(zone(1)),
                                targets.zone(zone(0)),
                                "main",
                                "/data",
                                "nc")
                        .fault(name);
    }

    /** Replaces the idle connection, and returns its remote end. It has its own port, to tell it from the others. */
    private String openIdle(PodStatus server) {
        var port = PORT + 1;
        inClient("kill $(cat /data/idle); nc %s %d -e sleep 3600 </dev/null >/dev/null 2>&1 & echo $! >/data/idle"
                .formatted(server.address(), port));
        var peer = server.address() + ":" + port;
        assertThat(time.eventually(Duration.ofSeconds(30), () -> state(peer) == Reached.CONNECTED))
                .as("the idle connection opens")
                .isTrue();
        return peer;
    }

    private Reached state(String peer) {
        return inClient("netstat -tn").lines().anyMatch(line -> line.contains(peer) && line.contains("ESTABLISHED"))
                ? Reached.CONNECTED
                : Reached.CLOSED;
    }

    private String inClient(String script) {
        // On a busy host, an exec can time out.
        return time.eventually(
                        TIMEOUT,
                        Duration.ofSeconds(1),
                        () -> testbed.cluster().exec(NAMESPACE, "client-0", "sh", "-c", script),
                        output -> true)
                .orElseThrow();
    }

    private boolean serving() {
        return testbed.cluster().nodes().stream().allMatch(NodeStatus::ready)
                && pod("client")
                        .flatMap(client -> pod("server").map(server -> attempt(client, server)))
                        .filter(one ->
                                testbed.prober().reach(List.of(one)).get(0).outcome() == Reached.CONNECTED)
                        .isPresent();
    }

    private static Dial attempt(PodStatus from, PodStatus to) {
        return Dial.connect(new Place(from.node(), from.uid()), to.address(), PORT);
    }

    private Optional<PodStatus> pod(String name) {
        return testbed.cluster().pods().stream()
                .filter(pod -> pod.id().equals(NAMESPACE + "/" + name + "-0") && pod.ready() && !pod.terminating())
                .findFirst();
    }

    private String zone(int index) {
        return List.copyOf(testbed.topology().zones()).get(index).name();
    }

    private String manifests(String name, int zone, String busybox) {
        return """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %1$s}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: %2$s, namespace: %1$s}
            spec:
              serviceName: %2$s
              selector: {matchLabels: {app: %2$s}}
              template:
                metadata: {labels: {app: %2$s}}
                spec:
                  terminationGracePeriodSeconds: 1
                  nodeSelector: {topology.kubernetes.io/zone: %3$s}
                  tolerations: [{operator: Exists, effect: NoExecute}]
                  containers:
                    - name: main
                      image: %4$s
                      command: [sh, -c, "/bin/nc -ll -p %6$d -e cat & /bin/nc -ll -p %5$d -e cat & wait"]
                      volumeMounts: [{name: data, mountPath: /data}]
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}
            """.formatted(NAMESPACE, name, zone(zone), busybox, PORT, PORT + 1);
    }
}
