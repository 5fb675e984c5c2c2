package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Outages;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.junit.OnTestbed;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.Environment;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.stackfile.CustomPorts;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The same outages seen by clients in this process and by the probes, at the same time: a web server that hangs again and again;
 * {@code -Dchaos.rounds=20} for a figure. It is not killed: each node learns of another pod at a moment of its own.
 */
@OnTestbed
class ProbeAccuracyIT {
    private static final int ROUNDS = Integer.getInteger("chaos.rounds", 3);
    private static final String NAMESPACE = "chaos-probed";
    /** Its queue holds all who connect while it hangs; one that is full turns a client away by chance, for a second or three. */
    private static final String SERVER = "nginx";

    private static final ClientWork READS = new ClientWork(false, Duration.ofMillis(50));
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration HUNG = Duration.ofMillis(1500);

    /** Longer than the window in which all must be answered before an outage is over. */
    private static final Duration SETTLED = Duration.ofSeconds(5);

    private final Timekeeper time = Timekeeper.system();
    private final List<Runnable> removals = new ArrayList<>();

    @AfterEach
    void remove() {
        Collections.reverse(removals);
        removals.forEach(Runnable::run);
    }

    @Test
    void probesMeasureWhatClientsFromOutsideMeasure(Testbed testbed) throws Exception {
        var images = provided(testbed);
        var cluster = testbed.cluster();
        var port = CustomPorts.all().get(0);
        cluster.apply(server(images.get(SERVER).reference(), port));
        removals.add(() -> cluster.deleteNamespace(NAMESPACE));
        removals.add(() -> cluster.deleteNamespace(Probes.NAMESPACE));
        var outside = reads("outside", testbed.address(port));
        assertThat(time.eventually(
                        TIMEOUT,
                        () -> ExtensionEndpoint.of(BuiltInProtocols.named("http"), outside)
                                .ping()
                                .error()
                                .isEmpty()))
                .isTrue();

        try (var probes = new Probes(
                cluster,
                testbed.topology(),
                images.get(Probes.IMAGE).reference(),
                "",
                ProbeMain.DEFAULT_CLIENT_TIMEOUT)) {
            assertThat(time.eventually(TIMEOUT, () -> {
                        probes.open(() -> List.of(
                                new PlannedClient("http", reads("inside", "web." + NAMESPACE + ".svc:80"), READS)));
                        return probes.endpoint("inside").ping().error().isEmpty();
                    }))
                    .isTrue();
            assertThat(probes.pods())
                    .extracting(ProbePod::place)
                    .doesNotHaveDuplicates()
                    .allMatch(place -> place.startsWith("zone-"));
            var clients = Workload.together(
                    READS.through(ExtensionEndpoint.of(BuiltInProtocols.named("http"), outside)),
                    probes.clients(List.of("inside")));
            // Programs that have just been started stall of their own.
            hung(testbed, clients);
            var agreed = 0;
            for (var round = 0; round < ROUNDS; round++) {
                agreed += agree(hung(testbed, clients)) ? 1 : 0;
            }
            assertThat(agreed).isGreaterThanOrEqualTo(ROUNDS - 1);
        }
    }

    private static EndpointSpec reads(String name, String address) {
        return TestClients.spec(TestClients.parse(name, "http: web"), address);
    }

    private static Map<String, Image> provided(Testbed testbed) {
        var environment = Environment.ofProcess();
        var progress = new RecordedProgress();
        var built = Images.of(
                        Path.of("").toAbsolutePath(),
                        ImageMode.AUTO,
                        new SystemPrograms(environment.getOrDefault("PATH", "")),
                        environment)
                .ensure(List.of(Probes.IMAGE, SERVER), progress);
        testbed.provide(built.values(), progress);
        return built;
    }

    /** What all saw while the server hung. */
    private History hung(Testbed testbed, Workload clients) throws Exception {
        var entries = Collections.synchronizedList(new ArrayList<Entry>(List.of(Histories.began())));
        var running = clients.start(time, entries::add);
        try {
            time.pause(SETTLED);
            var victim = testbed.cluster().pods(NAMESPACE, Map.of("app", "web")).stream()
                    .filter(pod -> !pod.terminating())
                    .findFirst()
                    .orElseThrow();
            var place = TargetResolver.place(victim);
            var container = testbed.cluster()
                    .parts(NAMESPACE, victim.name())
                    .orElseThrow()
                    .containers()
                    .get("web");
            entries.add(Histories.injecting(time.nanos()));
            testbed.podProcesses().freeze(place, container, "");
            removals.add(() -> testbed.podProcesses().thaw(place));
            time.pause(HUNG);
            testbed.podProcesses().thaw(place);
            time.pause(SETTLED);
            running.stop();
            assertThat(time.eventually(TIMEOUT, running::idle)).isTrue();
        } finally {
            running.close();
        }
        return new History(List.copyOf(entries));
    }

    /** Whether each probe's longest outage is that of the client outside, but for their error bars. */
    private static boolean agree(History history) {
        assertThat(history.voided()).isEmpty();
        var longest = Outages.of(history).entrySet().stream()
                .filter(seen -> seen.getKey().connection() == Op.Connection.NEW)
                .flatMap(seen -> seen.getValue().stream().max(Comparator.comparing(Outage::measured)).stream())
                .toList();
        assertThat(longest).hasSize(1 + ProbeJob.PODS);
        longest.forEach(outage -> System.out.printf(
                "%s: %d ms ± %d ms%n",
                outage.client(), outage.measured().toMillis(), outage.error().toMillis()));
        var outside = longest.stream()
                .filter(outage -> outage.client().startsWith("outside"))
                .findFirst()
                .orElseThrow();
        return longest.stream()
                .allMatch(outage -> outage.measured()
                                .minus(outside.measured())
                                .abs()
                                .compareTo(outage.error().plus(outside.error()))
                        <= 0);
    }

    private static String server(String image, int nodePort) {
        return """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %1$s}
            ---
            apiVersion: v1
            kind: Namespace
            metadata: {name: %2$s, labels: {pod-security.kubernetes.io/enforce: restricted}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: %1$s}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers:
                  - name: web
                    image: "%3$s"
                    readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1, failureThreshold: 30}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: %1$s}
            spec:
              type: NodePort
              selector: {app: web}
              ports: [{port: 80, nodePort: %4$d}]
            """.formatted(NAMESPACE, Probes.NAMESPACE, image, nodePort);
    }
}
