package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.FakeRedis;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.cluster.KubernetesSchema;
import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.Reached;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.RunLedger;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The clients in two real probes, as a run sees them. */
class ProbesTest {
    private ProbeRig rig;

    @BeforeEach
    void begin() throws IOException {
        rig = new ProbeRig();
    }

    @AfterEach
    void end() {
        rig.close();
    }

    private Workload.Running start(Probes probes) {
        return probes.clients(List.of("orders")).start(rig.time, rig.entries::add);
    }

    /** Lets the clients work, stops them and waits for the last of what they did. */
    private void finish(Workload.Running running, Duration work) {
        rig.time.pass(work);
        running.stop();
        rig.time.pass(Duration.ofSeconds(5));
        assertThat(running.idle()).isTrue();
    }

    /** Of every client: as many as were due, none twice, and exactly as far from each other as they were sent. */
    private void assertNothingIsMissing(int least) {
        var byClient = rig.ops().stream().collect(Collectors.groupingBy(Op::client));
        assertThat(byClient)
                .containsOnlyKeys(
                        "orders from zone-a read new",
                        "orders from zone-a read reused",
                        "orders from zone-b read new",
                        "orders from zone-b read reused",
                        "orders from zone-a write new",
                        "orders from zone-a write reused",
                        "orders from zone-b write new",
                        "orders from zone-b write reused");
        byClient.forEach((client, ops) -> {
            assertThat(ops).as(client).hasSizeGreaterThan(least).allMatch(Op::ok);
            for (var number = 1; number < ops.size(); number++) {
                assertThat(ops.get(number).scheduled() - ops.get(number - 1).scheduled())
                        .isEqualTo(rig.every.toNanos());
            }
        });
        assertThat(rig.ops()).filteredOn(Op::acknowledged).extracting(Op::key).doesNotHaveDuplicates();
    }

    @Test
    void clientsWorkInEveryZoneAndTheirWritesAreReadBack() throws Exception {
        var began = rig.time.nanos();
        var running = start(rig.opened());
        finish(running, Duration.ofSeconds(5));

        assertNothingIsMissing(18);
        assertThat(rig.ops()).allMatch(op -> op.scheduled() >= began && op.ended() <= rig.time.nanos());
        assertThat(rig.entries.stream()
                        .filter(Entry.ClientBegan.class::isInstance)
                        .map(entry -> ((Entry.ClientBegan) entry).client().process()))
                .containsOnly("probe in zone-a", "probe in zone-b")
                .hasSize(8);
        assertThat(running.readBack()).hasSize(4).allSatisfy(read -> {
            assertThat(read.at()).isBetween(began, rig.time.nanos());
            assertThat(read.copies().keySet())
                    .isEqualTo(rig.ops().stream()
                            .filter(op -> op.client().equals(read.client()))
                            .map(Op::key)
                            .collect(Collectors.toSet()));
        });
        assertThat(rig.voided()).isEmpty();
        running.close();
    }

    @Test
    void probesCompareAnswersWithThoseOfTheBaseline() throws Exception {
        try (var running = start(rig.opened())) {
            rig.time.pass(Duration.ofSeconds(2));
            running.parts().forEach(Workload.Running::endBaseline);
            rig.contentType = "text/html";
            finish(running, Duration.ofSeconds(1));
            running.readBack();
        }
        assertThat(rig.ops()).extracting(Op::error).contains("expected the content type text/plain, got HTTP 200");
        assertThat(rig.entries).hasAtLeastOneElementOfType(LedgerEvent.ClientNoticed.class);
    }

    @Test
    void probesCheckTheKeysOfEarlierExperiments() throws Exception {
        var probes = rig.opened();
        var ledger = new RunLedger();
        assertThat(oldKeysLost(probes, ledger)).isEmpty();
        var old = List.copyOf(rig.stored);
        assertThat(ledger.size()).isEqualTo(old.size());

        rig.stored.remove(old.get(0));
        assertThat(oldKeysLost(probes, ledger)).containsExactly(old.get(0) + " of test is missing");
        assertThat(oldKeysLost(probes, ledger)).isEmpty();
        ledger.release();
    }

    @Test
    void probesReadKeysOfEarlierExperimentsWhileTheyRun() throws Exception {
        var probes = rig.opened();
        var ledger = new RunLedger();
        assertThat(oldKeysLost(probes, ledger)).isEmpty();
        var old = Set.copyOf(rig.stored);

        rig.entries.clear();
        try (var running = ledger.checking("test", false, probes.clients(List.of("orders")))
                .start(rig.time, rig.entries::add)) {
            finish(running, Duration.ofSeconds(2));
        }

        assertThat(rig.ops().stream()
                        .filter(op -> op.kind() == Op.Kind.READ && old.contains(op.key()))
                        .map(Op::client)
                        .distinct())
                .hasSize(4);
        ledger.release();
    }

    private List<String> oldKeysLost(Probes probes, RunLedger ledger) throws InterruptedException {
        rig.entries.clear();
        try (var running = ledger.checking("test", false, probes.clients(List.of("orders")))
                .start(rig.time, rig.entries::add)) {
            finish(running, Duration.ofMillis(300));
            try (var reader = LedgerReader.start(running, rig.time, rig.entries::add, Duration.ofMinutes(5))) {
                assertThat(rig.time.until(Duration.ofMinutes(1), Duration.ofSeconds(1), reader::done))
                        .isTrue();
            }
        }
        return rig.entries.stream()
                .filter(LedgerEvent.OldKeysRead.class::isInstance)
                .flatMap(read -> ((LedgerEvent.OldKeysRead) read).wrong().stream())
                .distinct()
                .toList();
    }

    @Test
    void theSamplesOfReplicasReachTheHistory() throws Exception {
        try (var running = start(rig.opened())) {
            finish(running, Duration.ofMillis(300));
            try (var reader = LedgerReader.start(running, rig.time, rig.entries::add, Duration.ofMinutes(5))) {
                rig.time.until(Duration.ofMinutes(1), Duration.ofSeconds(1), reader::done);
            }

            assertThat(rig.entries)
                    .filteredOn(LedgerEvent.ReplicaRead.class::isInstance)
                    .hasSize(4)
                    .allMatch(read -> read.at() > 0 && read.at() <= rig.time.nanos());
        }
    }

    @Test
    void aProbeReportsALossAtOnceAndThenWhatArrivesLate() throws Exception {
        var running = start(rig.opened());
        finish(running, Duration.ofSeconds(5));
        var lost = rig.ops().get(0).key();
        var late = rig.ops().get(1).key();
        rig.stored.removeAll(List.of(lost, late));

        try (var reader = LedgerReader.start(running, rig.time, rig.entries::add, Duration.ofMinutes(5))) {
            rig.time.pass(Duration.ofSeconds(2));
            assertThat(lostKeys()).containsOnly(lost, late);
            rig.stored.add(late);
            assertThat(rig.time.until(Duration.ofMinutes(1), Duration.ofSeconds(1), reader::done))
                    .isTrue();
        }
        assertThat(lostKeys()).containsOnly(lost);
    }

    private Set<String> lostKeys() {
        var histories = new Histories();
        rig.entries.forEach(histories::add);
        return Ledger.of(histories.history()).lost();
    }

    @Test
    void aProbeOfAnotherVersionIsRefused() {
        var probes = rig.opened();
        rig.returning = answer -> answer.replace("\"error\":\"\"", "\"error\":\"'version' is no question\"");

        assertThatThrownBy(() -> start(probes)).hasMessageContaining("is from another version of the harness");
    }

    @Test
    void lostAnswersAreAskedForAgain() {
        var probes = rig.opened();
        var running = start(probes);
        var answers = new AtomicInteger();
        rig.returning = answer -> {
            if (answers.incrementAndGet() % 3 != 0) {
                throw new Problem("the connection was reset", "Ask again.");
            }
            return answer;
        };
        finish(running, Duration.ofSeconds(5));
        assertThat(answers.get()).isGreaterThan(10);
        assertNothingIsMissing(18);
        assertThat(rig.voided()).isEmpty();
    }

    @Test
    void aSlowApiServerLosesNothingAndItsErrorIsSaid() {
        rig.oneWay = Duration.ofMillis(700);
        rig.every = Duration.ofSeconds(1);
        finish(start(rig.opened()), Duration.ofSeconds(20));
        assertNothingIsMissing(15);
        assertThat(rig.entries.stream()
                        .filter(Entry.Observed.class::isInstance)
                        .map(entry -> ((Entry.Observed) entry).what()))
                .hasSize(2)
                .contains("clock uncertainty ± 0.7 s");
    }

    @Test
    void anApiServerThatIsAwayForAMinuteLosesNothing() {
        rig.every = Duration.ofSeconds(1);
        var running = start(rig.opened());
        rig.time.pass(Duration.ofSeconds(5));
        rig.away = true;
        rig.time.pass(Duration.ofMinutes(1));
        rig.away = false;
        finish(running, Duration.ofSeconds(5));
        assertNothingIsMissing(69);
        assertThat(rig.voided()).isEmpty();
    }

    @Test
    void aProbeThatWasRestartedMakesTheRunVoid() throws Exception {
        var probes = rig.opened();
        var running = start(probes);
        rig.time.pass(Duration.ofSeconds(5));
        assertThat(probes.heard().look().steady()).isTrue();

        rig.restart(probes.pods().get(1).pod().name());
        rig.time.pass(Duration.ofSeconds(1));

        assertThat(rig.voided())
                .containsExactly("the probe in zone-b was restarted: the results of its clients are lost");
        assertThat(probes.heard().look().steady()).isFalse();
        finish(running, Duration.ZERO);
        assertThat(running.readBack()).extracting(Entry.ReadBack::client).allMatch(name -> name.contains("zone-a"));

        running.close();
        assertThat(probes.heard().look().steady()).as("another run may begin").isTrue();
    }

    @Test
    void aProbeThatIsGoneMakesTheRunVoidAndIsReplacedForTheNext() {
        var probes = rig.opened();
        var running = start(probes);
        rig.time.pass(Duration.ofSeconds(5));
        var gone = probes.pods().get(0).pod().name();

        rig.lose(gone);
        rig.time.pass(Duration.ofSeconds(1));

        assertThat(rig.voided()).containsExactly("the probe in zone-a is gone: the results of its clients are lost");
        running.close();
        assertThat(probes.endpoint("orders").ping().error()).isEmpty();
        assertThat(probes.pods()).hasSize(2).noneMatch(pod -> pod.pod().name().equals(gone));
        rig.entries.clear();
        finish(start(probes), Duration.ofSeconds(5));
        assertNothingIsMissing(18);
    }

    @Test
    void aProbeThatIsSilentForTooLongMakesTheRunVoid() {
        rig.every = Duration.ofMinutes(1);
        var running = start(rig.opened());
        rig.away = true;
        rig.time.pass(ProbeMain.DEFAULT_CLIENT_TIMEOUT.plusSeconds(2));
        assertThat(rig.voided())
                .hasSize(2)
                .allMatch(why -> why.contains("did not answer for 5 min: the API server does not answer"));
        assertThat(running.idle()).isTrue();
    }

    @Test
    void whatIsNotFetchedByTheEndMakesTheRunVoid() {
        var running = start(rig.opened());
        rig.time.pass(Duration.ofSeconds(5));
        rig.away = true;
        running.stop();
        rig.time.pass(Duration.ofSeconds(5));
        assertThat(running.idle()).isFalse();
        running.close();
        assertThat(rig.voided()).hasSize(2).allMatch(why -> why.contains("had not delivered all results by the end"));
    }

    @Test
    void connectionsAreTriedFromInsideEachProbe() throws IOException {
        var probes = rig.opened();
        try (var open = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                var bound = new Socket()) {
            // A port that is taken, and on which nothing listens.
            bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            var ports = List.of(open.getLocalPort(), bound.getLocalPort());
            var attempts = Stream.concat(rig.cluster.pods.values().stream().map(PodStatus::uid), Stream.of("another"))
                    .flatMap(uid ->
                            ports.stream().map(port -> Dial.connect(new Place("node-1", uid), "127.0.0.1", port)))
                    .toList();
            assertThat(probes.prober().reach(attempts))
                    .extracting(Prober.ProbeResult::outcome)
                    .containsExactly(
                            Reached.CONNECTED,
                            Reached.REFUSED,
                            Reached.CONNECTED,
                            Reached.REFUSED,
                            Reached.ABSENT,
                            Reached.ABSENT);
        }
    }

    @Test
    void whatIsAskedBeforeARunIsAskedOfTheProbes() {
        var orders = rig.opened().endpoint("orders");
        assertThat(orders.ping().error()).isEmpty();
        assertThat(orders.prove("one", "never").error()).isEmpty();
        assertThat(rig.stored).containsExactly("one");
        rig.stored.add("never");
        assertThat(orders.prove("two", "never").error())
                .isEqualTo("the read-back contains values that were never written");
        assertThatThrownBy(() -> orders.open(Op.Connection.NEW))
                .isInstanceOf(Problem.class)
                .hasMessage("orders is reachable only from inside the cluster");
    }

    @Test
    void everyProbeRemovesTheTestDataAndALostOneIsReported() throws IOException {
        try (var redis = new FakeRedis()) {
            var cache =
                    TestClients.spec(TestClients.parse("cache", "redis: 'cache:6379'"), "127.0.0.1:" + redis.port());
            var probes =
                    new Probes(rig.cluster, ProbeRig.ZONES, "registry/probe:1", "", ProbeMain.DEFAULT_CLIENT_TIMEOUT);
            assertThat(probes.removeTestData(List.of("cache"))).isEmpty();
            probes.open(() -> List.of(new PlannedClient("redis", cache, new ClientWork(true, rig.every))));
            var written = "chaos:" + LedgerKeys.of("cache", Instant.EPOCH).key(0);
            redis.keys.putAll(Map.of(written, "x", "chaos:monkey", "an application's"));

            assertThat(probes.removeTestData(List.of("cache"))).isEmpty();
            assertThat(redis.keys).containsKey("chaos:monkey").doesNotContainKey(written);

            redis.keys.put(written, "x");
            rig.lose(rig.servers.keySet().iterator().next());
            var acts = List.copyOf(rig.cluster.acts);
            assertThat(probes.removeTestData(List.of("cache")))
                    .singleElement()
                    .asString()
                    .contains("cache may remain");
            assertThat(redis.keys).doesNotContainKey(written);
            assertThat(rig.cluster.acts).isEqualTo(acts);
        }
    }

    @Test
    void nothingIsMadeBeforeItIsWanted() {
        var probes = new Probes(rig.cluster, ProbeRig.ZONES, "registry/probe:1", "", ProbeMain.DEFAULT_CLIENT_TIMEOUT);
        assertThat(probes.endpoint("orders").toString()).isEqualTo("orders");
        assertThatThrownBy(() -> probes.endpoint("orders").ping()).isInstanceOf(Problem.class);
        probes.close();
        assertThat(rig.cluster.acts).isEmpty();
    }

    @Test
    void whatIsMadeIsWhatKubernetesReads() {
        var schema = KubernetesSchema.read();
        var job = new ProbeJob("run", "name", List.of("node-1", "node-2"), ProbeMain.DEFAULT_CLIENT_TIMEOUT);
        assertThat(schema.complaints("job", job.working("registry/probe:1"))).isEmpty();
        assertThat(schema.complaints("secret", job.secret("uid", new ProbePlan("key", List.of(rig.orders())))))
                .isEmpty();
    }

    @Test
    void theJobSuitsAManagedCluster() {
        var job = new ProbeJob("run", "name", List.of(), ProbeMain.DEFAULT_CLIENT_TIMEOUT);
        var pod = Yaml.parse("job", job.working("registry/probe:1")).get("spec").get("template");

        assertThat(pod.listAt("spec", "containers").get(0).textListAt("args")).contains("10250");
        assertThat(pod.textsAt("metadata", "annotations"))
                .containsEntry("karpenter.sh/do-not-disrupt", "true")
                .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict", "false");
    }

    @Test
    void theFirewallIsSuspectedUntilAProbeHasAnswered() {
        var probes = rig.opened();
        rig.away = true;
        assertThat(probes.endpoint("orders").ping().error()).contains("firewall", "TCP port 10250");

        rig.away = false;
        assertThat(probes.endpoint("orders").ping().error()).isEmpty();

        rig.away = true;
        assertThat(probes.endpoint("orders").ping().error())
                .contains("does not answer")
                .doesNotContain("firewall");
    }

    @Test
    void aJobWithoutItsSecretIsNotLeftBehind() {
        var make = rig.cluster.applied;
        rig.cluster.applied = manifest -> {
            if (manifest.contains("kind: Secret")) {
                throw new Problem("the cluster refused Secret: forbidden", "Ask its owner.");
            }
            make.accept(manifest);
        };
        assertThatThrownBy(() -> rig.opened()).hasMessageContaining("forbidden");
        assertThat(rig.cluster.acts).endsWith("delete apiVersion: batch/v1").hasSize(3);
    }

    @Test
    void oneJobIsMadeAndRemoved() {
        var probes = rig.opened();
        probes.open(() -> List.of(rig.orders()));
        assertThat(rig.cluster.acts)
                .containsExactly("apply apiVersion: batch/v1", "apply apiVersion: v1", "apply apiVersion: batch/v1");
        probes.close();
        assertThat(rig.cluster.acts).endsWith("delete apiVersion: batch/v1").hasSize(4);
    }

    @Test
    void othersAreNotAnswered() {
        var probes = rig.opened();
        var pod = probes.pods().get(0);
        var server = rig.servers.get(pod.pod().name());
        assertThat(ProbeRig.ask(server, "/health")).isEqualTo("ok");
        assertThatThrownBy(() -> ProbeRig.ask(server, "/guessed/now")).hasMessageContaining("did not answer");
        assertThat(pod.ask("now").reply().error()).isEmpty();
        rig.lose(pod.pod().name());
        assertThatThrownBy(() -> pod.ask("now"))
                .hasMessageContaining("did not answer /now")
                .message()
                .doesNotContain(pod.key());
    }
}
