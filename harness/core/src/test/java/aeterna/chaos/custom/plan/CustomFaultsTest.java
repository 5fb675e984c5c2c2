package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.k3s.K3s;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CustomFaultsTest {
    private static final FaultSelection DEFAULT = new FaultSelection(List.of(), false);
    private static final FaultSelection ALL = new FaultSelection(List.of(), true);

    private final FakeWorld world = new FakeWorld();
    private final Testbed testbed = AddressedTestbed.of(world.testbed());

    @TempDir
    private Path folder;

    private StackFile file;
    private CustomManifests manifests;
    private CustomFaults faults;

    @BeforeEach
    void read() throws IOException {
        file = StackFile.read(Files.writeString(folder.resolve("stack.yaml"), """
            stack: aeterna
            deploy: {manifests: .}
            clients: {web: {tcp: "app:80"}}
            leaders: {db: {label: role=primary}}
            promises: {served again within: 30s, redundant again within: 3m}
            """));
        manifests = CustomManifests.parse("app.yaml", """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: app}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {selector: {a: b}, ports: [{port: 80}]}}
            """);
        faults = new CustomFaults(file, manifests, false);
    }

    private static FaultSelection named(String... names) {
        return new FaultSelection(List.of(names), false);
    }

    private OwnStack stack() {
        return new OwnStack(
                file,
                manifests,
                Map.of(),
                new StackSettings(testbed, OwnStack.profile(file), Map.of(), new FakeTime()));
    }

    @Test
    void theDefaultExperimentsKeepTheirReleasedNamesAndOrder() {
        assertThat(DEFAULT.on(faults, testbed))
                .extracting(fault -> faults.experimentName(fault).replace(file.name() + ".", ""))
                .containsExactly(
                        "kill-pod-abruptly[app]",
                        "kill-pod-gracefully[app]",
                        "roll-out[app]",
                        "kill-leader[db]",
                        "freeze-leaders-node[db]",
                        "evict-node",
                        "drain-node",
                        "power-off-node",
                        "freeze-node",
                        "isolate-node",
                        "power-off-zone",
                        "control-plane-outage");
    }

    @ParameterizedTest
    @MethodSource("aeterna.chaos.fakes.SampleTargets#standardFaults")
    void everyKindIsEitherAimedAtTheStackOrRefusedBeforeDeployment(String kind) {
        var selection = named(kind);
        if (Set.of("kill-container", "freeze-process", "fill-volume").contains(kind)) {
            assertThatThrownBy(() -> selection.planned(faults, testbed.topology()))
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll(kind, "needs an experiment");
            return;
        }
        if (FaultCatalog.descriptor(kind).needsVolume()) {
            assertThatThrownBy(() -> selection.on(faults, testbed))
                    .hasMessageContainingAll(kind, "needs a pod of a StatefulSet");
            return;
        }
        var fault = selection.on(faults, testbed).get(0);
        var hit = fault.on(stack()).prepare(testbed, new Random(1)).planned().hit();
        assertThat(faults.experiment(fault, stack()).promises())
                .extracting(Promise::id)
                .contains("recoveryTime");
        assertThat(hit).isNotEqualTo(BlastRadius.none());
        assertThat(ALL.on(faults, testbed)).extracting(AimedFault::name).containsOnlyOnce(fault.name());
    }

    @Test
    void aLeaderFaultIsAimedAtTheLeader() {
        world.add("primary", "node-2", Map.of("role", "primary"), "StatefulSet/app");
        var fault = named("freeze-leaders-node").on(faults, testbed).get(0).on(stack());
        assertThat(fault.prepare(testbed, new Random(1)).planned().hit().nodes())
                .containsExactly("node-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"latency", "latency[app]", "pod-latency", "pod-latency[app]"})
    void aPodDelayHasTheNameOfItsDescriptorAndKeepsItsStoredName(String name) {
        assertThat(named(name).on(new CustomFaults(file, manifests, true), testbed))
                .map(fault -> fault.name() + " " + fault.storedName())
                .containsExactly("pod-latency[app] latency[app]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition-leader", "partition-minority[db]", "partition-bridge"})
    void aGroupCanBePartitionedByName(String name) {
        world.add("primary", "node-2", Map.of("role", "primary"), "StatefulSet/app");
        var fault = faults.resolve(named(name).on(faults, testbed), this::stack)
                .get(0)
                .on(stack());

        assertThat(fault.prepare(testbed, new Random(1)).planned().hit().pods())
                .contains("aeterna/primary")
                .hasSizeGreaterThan(5);
    }

    @Test
    void oneZoneIsNotEnoughForAPartition() {
        assertThatThrownBy(() -> named("partition").planned(faults, new ForeignTestbed(world).topology()))
                .hasMessageContainingAll("partition", "a second zone");
    }

    @Test
    void anUnknownNameGetsTheNearestOne() {
        assertThatThrownBy(() -> named("frezee-node").planned(faults, testbed.topology()))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("freeze-node"))
                .hasMessage("unknown fault 'frezee-node' for this stack");
    }

    @Test
    void anUnsupportedFaultIsLeftOutUnlessItWasNamed() {
        world.capabilities.remove(Capability.API_OUTAGE);
        assertThat(ALL.on(faults, testbed))
                .extracting(AimedFault::name)
                .contains("drain-zone")
                .doesNotContain("control-plane-outage");
        assertThatThrownBy(() -> named("control-plane-outage").on(faults, testbed))
                .hasMessageContainingAll("control-plane-outage", Capability.API_OUTAGE.requirement());
    }

    @Test
    void anExistingClusterGetsOnlyWhatItsApiCanDo() {
        var existing = new CustomFaults(file, manifests, true);
        var cluster = new ForeignTestbed(world);
        var possible = ALL.on(existing, cluster);
        assertThat(possible)
                .extracting(AimedFault::name)
                .containsExactly("kill-pod-gracefully[app]", "kill-leader[db]", "evict-node");
        assertThat(possible.get(1).on(stack())).asString().endsWith("gracefully");
        assertThatThrownBy(() -> named("drain-node").on(existing, cluster))
                .hasMessageContaining("use evict-node instead");
        assertThatThrownBy(() -> named("latency").on(existing, cluster))
                .hasMessageContainingAll("latency[app]", Capability.POD_NETWORK.requirement());
        assertThatThrownBy(() -> named("bandwidth").on(existing, cluster))
                .hasMessageContaining(Capability.TRAFFIC.requirement());
    }

    @Test
    void allCapabilitiesDoNotOpenTheRestOfTheCatalogueInAnExistingCluster() {
        var existing = new CustomFaults(file, manifests, true);
        assertThat(ALL.on(existing, testbed))
                .extracting(AimedFault::name)
                .contains("pod-packet-loss[app]")
                .doesNotContain("repeatedly[app]");
        assertThatThrownBy(() -> named("repeatedly").on(existing, testbed)).hasMessageContaining("on a testbed");
    }

    @Test
    void aFaultThatUpstreamsNodeCannotDoIsRefusedOnlyIfItWasAskedFor() {
        var selection = named("control-plane-outage");
        var planned = selection.planned(faults, testbed.topology());
        var upstream = new K3s().capabilities(false);
        selection.requireNodes(faults, planned, new K3s().capabilities(true)::contains);
        DEFAULT.requireNodes(faults, planned, upstream::contains);
        assertThatThrownBy(() -> selection.requireNodes(faults, planned, upstream::contains))
                .isInstanceOfSatisfying(
                        Problem.class, refusal -> assertThat(refusal.remedy()).contains("--image-source local-node"));
    }

    private void plan(String plannedEvents, String more) throws IOException {
        file = StackFile.read(Files.writeString(folder.resolve("stack.yaml"), """
            stack: aeterna
            deploy: {manifests: .}
            clients: {web: {tcp: "app:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            plannedEvents: %s
            %s
            """.formatted(plannedEvents, more)));
        faults = new CustomFaults(file, manifests, false);
    }

    @ParameterizedTest
    @CsvSource({
        "roll-out[app], 5, true",
        "drain-node, 5, true",
        "drain-node[app], 5, true",
        "kill-pod-gracefully[app], 30, false",
        "power-off-node, 30, false"
    })
    void onlyThePlannedEventsGetTheirPromises(String name, long seconds, boolean errorRate) throws IOException {
        plan(
                "{faults: ['roll-out[app]', drain-node], promises: {recoveryTime: 5s, errorRate: 1%}}",
                "expected: {roll-out: 'BROKEN (errorRate): no preStop hook'}");
        var promises = faults.experiment(named(name).on(faults, testbed).get(0), stack())
                .promises();

        assertThat(promises.get(0).limit().orElseThrow()).hasSeconds(seconds);
        assertThat(promises.stream().anyMatch(promise -> promise.id().equals("errorRate")))
                .isEqualTo(errorRate);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {faults: "roll-out[ap]", promises: {errorRate: 1%}} | is no default fault
        {faults: mine, promises: {errorRate: 1%}}           | is no default fault
        {faults: [], promises: {errorRate: 1%}}             | is empty
        {faults: roll-out, promises: {noDataLoss: web}}     | noDataLoss
        {faults: roll-out}                                  | promises
        """)
    void plannedEventsWithoutEffectAreRefused(String plannedEvents, String message) {
        assertThatThrownBy(() -> {
                    plan(plannedEvents, "experiments: {mine: {fault: {roll-out: {workload: app}}}}");
                    DEFAULT.on(faults, testbed);
                })
                .isInstanceOf(Problem.class)
                .hasMessageContaining(message);
    }
}
