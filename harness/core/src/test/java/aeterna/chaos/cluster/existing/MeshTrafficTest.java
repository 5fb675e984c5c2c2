package aeterna.chaos.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeChaosMesh.Behaviour;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fault.DegradePod;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.IsolatePod;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Target;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The network of single pods in the hands of Chaos Mesh, whose word is not taken; with the printed roles and no others. */
class MeshTrafficTest {
    /** More than it takes to tell a share from chance. */
    private static final int LOOKS = 12;

    /** What is done to a pod, and how Chaos Mesh is told. */
    enum Way {
        ISOLATE("isolate-pod", "\"action\":\"partition\",\"direction\":\"both\""),
        DELAY(
                "latency[web]",
                "\"action\":\"delay\",\"delay\":{\"latency\":\"100ms\",\"jitter\":\"0ms\"},\"direction\":\"to\""),
        DROP("loss[web]", "\"action\":\"loss\",\"loss\":{\"loss\":\"30.0\"},\"direction\":\"to\"");

        private final String loss;
        private final String told;

        Way(String loss, String told) {
            this.loss = loss;
            this.told = told;
        }

        Scope scope() {
            return new Scope("shop", Set.of(), Removal.of(List.of(loss)));
        }

        HeldFault fault(Target target) {
            return switch (this) {
                case ISOLATE -> IsolatePod.of(target);
                case DELAY -> DegradePod.latency(target);
                case DROP -> DegradePod.packetLoss(target);
            };
        }
    }

    @TempDir
    private Path folder;

    private FakeExistingCluster staging;
    private PodStatus victim;

    @BeforeEach
    void install() {
        staging = new FakeExistingCluster(folder);
        staging.server.chaosMesh.installed = true;
        victim = staging.server.pods.values().iterator().next();
    }

    @AfterEach
    void close() {
        staging.close();
    }

    /** As a run does: its clients come once the conditions are met. */
    private Testbed open(Way way) {
        staging.server.grant(new Grant("jane", way.scope()).manifest());
        var testbed = staging.provider(way.scope()).up(null, Progress.none());
        staging.server.jobs.add("aeterna-chaos/chaos-probe-1");
        testbed.useProber(new InsideView(staging.server));
        return testbed;
    }

    private PreparedFault prepare(Way way, Testbed testbed) {
        var fault = way.fault(random -> BlastRadius.of(List.of(victim.id()), List.of(), List.of()));
        assertThat(testbed.capabilities()).containsAll(fault.requires());
        var prepared = fault.prepare(testbed, new Random(7));
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.NOTHING);
        return prepared;
    }

    private static Extent settled(PreparedFault fault) {
        for (var look = 1; look < LOOKS; look++) {
            fault.witness().look();
        }
        return fault.witness().look().seen();
    }

    @ParameterizedTest
    @EnumSource
    void onePodIsHitUntilItIsHealed(Way way) throws Exception {
        try (var testbed = open(way)) {
            var prepared = prepare(way, testbed);
            prepared.inject(new FakeTime());
            assertThat(settled(prepared)).isEqualTo(Extent.LANDED);
            assertThatThrownBy(() -> prepared.inject(new FakeTime()))
                    .hasMessageContaining("still active on another pod");
            prepared.planned().undo().forEach(Healer.through(testbed)::heal);
            assertThat(settled(prepared)).isEqualTo(Extent.NOTHING);
        }
        assertThat(staging.server.chaosMesh.made.values())
                .singleElement()
                .satisfies(object -> assertThat(object.path("spec"))
                        .hasToString("{\"mode\":\"all\",\"selector\":{\"pods\":{\"shop\":[\"web-5f-0\"]}},"
                                + "\"duration\":\"360s\"," + way.told + "}"));
        assertThat(staging.server.chaosMesh.objects).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void whatItSaysIsNotBelieved(Way way) throws Exception {
        staging.server.chaosMesh.behaviour = Behaviour.LIES;
        try (var testbed = open(way)) {
            var prepared = prepare(way, testbed);
            prepared.inject(new FakeTime());
            assertThat(settled(prepared)).isEqualTo(Extent.NOTHING);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ISOLATE, MISSES, that it selected no pod, may target the namespace shop",
        "ISOLATE, NO_DAEMON, cannot find daemonIP on node node-1, chaos-daemon runs on node-1",
        "DELAY, NO_NETEM, unable to set tcs, The kernel of node-1 probably has no netem",
        "DROP, NO_NETEM, unable to set tcs, The kernel of node-1 probably has no netem"
    })
    void aFaultThatChaosMeshCannotApplyFailsWithItsCause(Way way, Behaviour behaviour, String cause, String remedy) {
        staging.server.chaosMesh.behaviour = behaviour;
        try (var testbed = open(way)) {
            var prepared = prepare(way, testbed);
            assertThatThrownBy(() -> prepared.inject(new FakeTime()))
                    .hasMessageStartingWith("Chaos Mesh did not inject the network fault into shop/web-5f-0")
                    .hasMessageContaining(cause)
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.remedy()).contains(remedy));
        }
    }

    @Test
    void aRollbackFailsWhileChaosMeshStillRetriesTheFault() {
        staging.server.chaosMesh.behaviour = Behaviour.NO_DAEMON;
        try (var testbed = open(Way.ISOLATE)) {
            var prepared = prepare(Way.ISOLATE, testbed);
            assertThatThrownBy(() -> prepared.inject(new FakeTime())).isInstanceOf(Problem.class);
            assertThatThrownBy(() -> prepared.planned().undo().forEach(Healer.through(testbed)::heal))
                    .hasMessageStartingWith("Chaos Mesh did not finish removing NetworkChaos/network-")
                    .hasMessageContaining("cannot find daemonIP")
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.remedy()).contains("kubectl delete pod -n shop web-5f-0"));
            staging.server.pods.remove(victim.uid());
            prepared.planned().undo().forEach(Healer.through(testbed)::heal);
        }
        assertThat(staging.server.chaosMesh.objects).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aPodOnItsNodesNetworkIsRefused(Way way) {
        staging.server.hostNetwork.add(victim.name());
        try (var testbed = open(way)) {
            var prepared = prepare(way, testbed);
            assertThatThrownBy(() -> prepared.inject(new FakeTime())).hasMessageContaining("(hostNetwork)");
        }
        assertThat(staging.server.chaosMesh.made).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aNeighbourThatIsHitAsWellIsSeen(Way way) throws Exception {
        staging.server.chaosMesh.behaviour = Behaviour.SPILLS;
        try (var testbed = open(way)) {
            var prepared = prepare(way, testbed);
            prepared.inject(new FakeTime());
            assertThat(settled(prepared)).isEqualTo(Extent.ELSEWHERE);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DELAY", "DROP"})
    void lessOrMoreThanWasAskedForIsNotTheFault(Way way) throws Exception {
        staging.server.chaosMesh.behaviour = Behaviour.MISUNDERSTANDS;
        try (var testbed = open(way)) {
            var prepared = prepare(way, testbed);
            prepared.inject(new FakeTime());
            assertThat(settled(prepared)).isEqualTo(Extent.PARTLY);
        }
    }

    @Test
    void victimsAreNamedWhileNoClientsWork() {
        try (var testbed = open(Way.DELAY)) {
            staging.server.pods.values().removeIf(pod -> pod.namespace().equals("aeterna-chaos"));
            Target pod = random -> BlastRadius.of(List.of(victim.id()), List.of(), List.of());
            for (var way : Way.values()) {
                var prepared = way.fault(pod).prepare(testbed, new Random(7));
                assertThat(prepared.planned().hit().pods()).containsExactly("shop/web-5f-0");
                assertThatThrownBy(() -> prepared.witness().look()).hasMessageContaining("no client pod is Ready");
            }
        }
    }
}
