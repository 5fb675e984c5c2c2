package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.TargetHealth;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByNameFaultsTest {
    private static final String DEPLOY = "deploy: {manifests: .}\n";

    private final Map<String, String> objects = new HashMap<>();
    private final List<String> restarted = new ArrayList<>();
    private final FakeWorld world = new FakeWorld() {
        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return Optional.ofNullable(objects.get(kind + "/" + name));
        }

        @Override
        public void restartDaemonSet(String namespace, String daemonSet) {
            restarted.add(daemonSet);
        }
    };
    private final Testbed testbed = AddressedTestbed.of(world.testbed());
    private final CustomManifests manifests = CustomManifests.parse("app.yaml", """
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: app}}
        ---
        {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: porter}}
        ---
        {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}}
        ---
        {apiVersion: example.test/v1, kind: Queue, metadata: {name: bus}, spec: {replicas: 2}}
        ---
        {apiVersion: example.test/v1, kind: Queue, metadata: {name: idle}, spec: {replicas: 2}}
        ---
        {apiVersion: example.test/v1, kind: Topic, metadata: {name: news}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {selector: {a: b}, ports: [{port: 80}]}}
        """);

    @TempDir
    private Path directory;

    private StackFile file;

    @BeforeEach
    void deploy() throws IOException {
        file = file(DEPLOY);
        for (var number = 1; number <= 2; number++) {
            world.add("porter-" + number, "node-" + number, Map.of(), "DaemonSet/porter");
            world.add("books-" + number, "node-" + number, Map.of(), "Cluster/books");
            world.add("bus-" + number, "node-" + number, Map.of(), "StatefulSet/bus-server");
        }
        objects.put("StatefulSet/bus-server", "{metadata: {ownerReferences: [{kind: Queue, name: bus}]}}");
    }

    private StackFile file(String more) throws IOException {
        return StackFile.read(Files.writeString(directory.resolve("stack.yaml"), """
            stack: aeterna
            clients: {web: {tcp: "app:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """ + more));
    }

    private OwnStack stack() {
        return new OwnStack(
                file,
                manifests,
                Map.of(),
                new StackSettings(testbed, OwnStack.profile(file), Map.of(), new FakeTime()));
    }

    private List<AimedFault> select(boolean all, String... names) {
        var faults = new CustomFaults(file, manifests, false);
        var selection = new FaultSelection(List.of(names), all);
        selection.planned(faults, testbed.topology());
        return faults.resolve(selection.on(faults, testbed), this::stack);
    }

    private void porterHas(int updated, int ready) {
        objects.put("DaemonSet/porter", """
            metadata: {generation: 2}
            status: {observedGeneration: 2, desiredNumberScheduled: 3, currentNumberScheduled: 3,
              updatedNumberScheduled: %d, numberReady: %d}
            """.formatted(updated, ready));
    }

    @Test
    void runsWithoutTheirNamesDoNotChange() {
        assertThat(select(false)).isNotEmpty().noneMatch(AimedFault::onlyByName);
        assertThat(select(true)).isNotEmpty().noneMatch(AimedFault::onlyByName);
        assertThat(select(false, "kill-pod-abruptly", "roll-out"))
                .extracting(AimedFault::name)
                .containsExactly(
                        "kill-pod-abruptly[app]", "kill-pod-abruptly[books]", "roll-out[app]", "roll-out[porter]");
    }

    @Test
    void storageFaultsHitAPodOfTheirOwnerOrItsNode() {
        var hits = select(false, "power-cut[books]", "stall-disk[books]").stream()
                .map(fault -> fault.on(stack())
                        .prepare(testbed, new Random(1))
                        .planned()
                        .hit())
                .toList();

        assertThat(hits.get(0).nodes()).singleElement().isIn("node-1", "node-2");
        assertThat(hits.get(1).pods()).containsAnyOf("aeterna/books-1", "aeterna/books-2");
    }

    @ParameterizedTest
    @CsvSource({"porter, DaemonSet/porter", "books, Cluster/books", "bus, StatefulSet/bus-server"})
    void aPodOfTheOwnerIsKilledAndMustReturn(String name, String owner) {
        var fault = select(false, "kill-pod-abruptly[" + name + "]").get(0);
        var check = fault.checks().apply(stack()).get(0);

        assertThat(fault.on(stack())
                        .prepare(testbed, new Random(1))
                        .planned()
                        .hit()
                        .pods())
                .singleElement()
                .asString()
                .startsWith("aeterna/" + name + "-");
        assertThat(check.look().steady()).isTrue();
        world.takeBack(name + "-1");
        assertThat(check.look().steady()).isFalse();
        world.add(name + "-3", "node-1", Map.of(), owner);
        assertThat(check.look().steady()).isTrue();
    }

    @Test
    void aDefaultFaultAlsoWaitsForThePodsOfACustomResource() {
        var experiment = new CustomFaults(file, manifests, false)
                .experiment(select(false, "evict-node").get(0), stack());
        var check = TargetHealth.ofOperatorPods(stack()).apply(stack()).get(0);

        assertThat(experiment).extracting("steadyWhen").asString().contains(check.toString());
        assertThat(check.look().steady()).isTrue();
        world.takeBack("books-1");
        assertThat(check.look().steady()).isFalse();
    }

    @Test
    void aDaemonSetNeedsThePodsThatItLackedAtTheStart() {
        porterHas(3, 2);
        var check =
                select(false, "roll-out[porter]").get(0).checks().apply(stack()).get(0);

        assertThat(check.look().steady()).isFalse();
        porterHas(3, 3);
        assertThat(check.look().steady()).isTrue();
    }

    @Test
    void aResourceWithoutPodsIsRefusedBeforeAnyFault() {
        assertThatThrownBy(() -> select(false, "kill-pod-abruptly[idle]")).hasMessageContaining("idle owns no pod");
        assertThatThrownBy(() -> select(false, "kill-pod-abruptly[news]")).hasMessageContaining("unknown fault");
    }

    @ParameterizedTest
    @ValueSource(strings = {"roll-out[porter]", "mine"})
    void aDaemonSetIsRolledOutUnlessItsStrategyIsOnDelete(String name) throws Exception {
        file = file(DEPLOY + "experiments: {mine: {fault: {roll-out: {workload: porter}}}}");
        porterHas(3, 3);
        var fault = select(false, name).get(0).on(stack());
        var prepared = fault.prepare(testbed, new Random(1));

        assertThat(prepared.planned().hit().pods()).containsExactly("aeterna/porter-1", "aeterna/porter-2");
        prepared.inject(new FakeTime());
        assertThat(restarted).containsExactly("porter");
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.NOTHING);
        porterHas(1, 2);
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.REQUESTED);
        world.restart("aeterna", "porter");
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.LANDED);

        world.add("porter-3", "node-3", Map.of(), "DaemonSet/porter");
        objects.put("DaemonSet/porter", "{spec: {updateStrategy: {type: OnDelete}}}");
        assertThatThrownBy(() -> fault.prepare(testbed, new Random(1)))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("DaemonSet porter", "OnDelete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill-pod-gracefully[porter]", "kill-pod-abruptly[books]", "roll-out[porter]"})
    void theyAreFoundInADeployedStackAndRefusedInAnExistingCluster(String name) throws IOException {
        file = file("expected: {'" + name + "': HELD}");
        var existing = new CustomFaults(file, new CustomManifests(List.of()), true);

        assertThat(select(false, name)).extracting(AimedFault::name).containsExactly(name);
        assertThat(new FaultSelection(List.of(), true).on(existing, testbed)).noneMatch(AimedFault::onlyByName);
        assertThatThrownBy(() -> new FaultSelection(List.of(name), false).on(existing, testbed))
                .hasMessageContainingAll(name, "only on a testbed");
    }
}
