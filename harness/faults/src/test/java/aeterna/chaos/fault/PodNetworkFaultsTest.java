package aeterna.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shapes of the partitions between pods, and what their witness accepts. */
class PodNetworkFaultsTest {
    private static final Optional<Target> LEADER = Optional.of(pods(2));

    private final FakeWorld world = new FakeWorld() {
        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return Optional.of(
                    kind.equals("Pod")
                            ? "{spec: {containers: [{ports: [{containerPort: 5432}]}]}}"
                            : "{spec: {updateStrategy: {type: OnDelete}}}");
        }
    };

    private static Target pods(int... numbers) {
        return random -> BlastRadius.of(
                IntStream.of(numbers)
                        .mapToObj(number -> "aeterna/app-" + number)
                        .toList(),
                List.of(),
                List.of());
    }

    private PodStatus pod(int number) {
        return world.pod("aeterna", "app-" + number).orElseThrow();
    }

    private PreparedFault injected(Fault fault, int seed) throws Exception {
        var prepared = fault.prepare(world.testbed(), new Random(seed));
        prepared.inject(new FakeTime());
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.LANDED);
        return prepared;
    }

    /** For each of the first five pods, how many of them it reaches, itself included. */
    private List<Long> reached() {
        return IntStream.rangeClosed(1, 5)
                .mapToObj(from -> IntStream.rangeClosed(1, 5)
                        .mapToObj(to -> Dial.connect(TargetResolver.place(pod(from)), pod(to).address(), 1))
                        .filter(attempt -> world.reach(List.of(attempt)).get(0).answered())
                        .count())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMinorityOfFiveIsTwoAndTheLeaderIsWhereItWasAskedFor(boolean inMajority) throws Exception {
        injected(PodPartition.minority(pods(1, 2, 3, 4, 5), LEADER, inMajority), 3);

        assertThat(reached())
                .containsExactlyInAnyOrder(2L, 2L, 3L, 3L, 3L)
                .element(1)
                .isEqualTo(inMajority ? 3L : 2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheBridgeReachesAll(boolean leaderIsBridge) throws Exception {
        injected(PodPartition.bridge(pods(1, 2, 3, 4, 5), LEADER, leaderIsBridge), 4);

        assertThat(reached())
                .containsExactlyInAnyOrder(3L, 3L, 3L, 3L, 5L)
                .element(1)
                .isEqualTo(leaderIsBridge ? 5L : 3L);
    }

    @Test
    void twoPodsHaveNoMinority() {
        assertThatThrownBy(() -> injected(PodPartition.minority(pods(1, 2), LEADER, false), 1))
                .hasMessageContaining("at least 3 pods");
    }

    /** Blocks a connection within a side, to a bystander, and from the control plane. */
    @ParameterizedTest
    @ValueSource(strings = {"10.42.3.9/32", "10.42.6.9/32", "10.0.0.100/32"})
    void theWitnessSeesAConnectionThatShouldHaveStayedOpen(String source) throws Exception {
        var prepared = injected(PodPartition.between(pods(2), pods(1, 3)), 1);

        world.traffic().block("other", List.of(Flow.arriving(TargetResolver.place(pod(1)), source)));

        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.ELSEWHERE);
    }

    @Test
    void behindANetworkPolicyTheWitnessUsesADeclaredPort() throws Exception {
        world.traffic()
                .block(
                        "policy",
                        List.of(
                                new Flow(TargetResolver.place(pod(1)), Flow.Direction.IN, "", "", "tcp", 1),
                                new Flow(TargetResolver.place(pod(2)), Flow.Direction.IN, "", "", "tcp", 1)));
        var prepared = DependencyFault.cut(pods(1), pods(2)).prepare(world.testbed(), new Random(1));

        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.NOTHING);
        prepared.inject(new FakeTime());
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.LANDED);
    }

    @Test
    void whatIsAlreadyCutCannotBeCut() {
        world.traffic().block("policy", List.of(Flow.arriving(TargetResolver.place(pod(1)), "10.42.2.9/32")));

        assertThatThrownBy(() -> injected(DependencyFault.cut(pods(1), pods(2)), 1))
                .hasMessageContaining("even without the fault");
    }

    @Test
    void aCutIsNoDelay() throws Exception {
        var prepared = injected(DependencyFault.delay(pods(1), pods(2), Duration.ofMillis(100)), 1);

        world.traffic().block("other", List.of(Flow.arriving(TargetResolver.place(pod(1)), "10.42.2.9/32")));

        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.PARTLY);
    }

    @Test
    void aNewPodOfTheCallerEndsTheProof() throws Exception {
        var callers = new ArrayList<>(List.of("aeterna/app-1"));
        var prepared =
                injected(DependencyFault.cut(random -> BlastRadius.of(callers, List.of(), List.of()), pods(2)), 1);

        world.add("app-7", "node-4", Map.of(), "StatefulSet/app");
        callers.add("aeterna/app-7");

        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.PARTLY);
    }

    @Test
    void aReplacedPodOfTheDependencyEndsTheProof() throws Exception {
        var prepared = injected(DependencyFault.cut(pods(1), pods(2, 3)), 1);

        world.deletePod("aeterna", "app-3", pod(3).uid(), Optional.empty());
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.PARTLY);
        world.deletePod("aeterna", "app-2", pod(2).uid(), Optional.empty());
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.NOTHING);
    }

    @Test
    void aOneWayPartitionDropsPacketsOnlyAtTheReceiver() throws Exception {
        var prepared = injected(PodPartition.from(pods(1), pods(2)), 1);

        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.LANDED);
        assertThat(world.testbed().traffic().look())
                .extracting(count -> count.at())
                .containsOnly(TargetResolver.place(pod(2)));
    }

    @Test
    void theStackMayReplaceALeaderThatIsCutOff() throws Exception {
        var prepared = injected(PodPartition.between(pods(2), pods(1, 3)), 1);

        world.deletePod("aeterna", "app-2", pod(2).uid(), Optional.empty());

        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.REMEDIED);
    }

    @Test
    void aStatefulSetThatDoesNotRollIsNotRestarted() {
        assertThatThrownBy(() -> injected(RollOut.of(pods(1)), 1)).hasMessageContaining("OnDelete");
    }

    @ParameterizedTest
    @CsvSource({
        "partition, true, LANDED",
        "one-way, true, LANDED",
        "cut, false, LANDED",
        "delay, false, LANDED",
        "dns, false, LANDED",
        "cut, true, NOTHING"
    })
    void aFaultFollowsAReplacementUnlessThatMayHaveServed(String kind, boolean ready, Extent expected)
            throws Exception {
        world.add("web-old", "node-4", Map.of(), "ReplicaSet/web-5f");
        var before = world.state();
        Target web = random -> BlastRadius.of(
                world.pods().stream()
                        .filter(pod -> pod.controller().equals("web"))
                        .map(PodStatus::id)
                        .toList(),
                List.of(),
                List.of());
        var faults = Map.<String, Fault>of(
                "partition",
                PodPartition.between(pods(1), web),
                "one-way",
                PodPartition.from(pods(1), web),
                "cut",
                DependencyFault.cut(pods(1), web),
                "delay",
                DependencyFault.delay(pods(1), web, Duration.ofMillis(100)),
                "dns",
                DnsLoss.of(web));
        var prepared = injected(faults.get(kind), 1);

        world.takeBack("web-old");
        // The address is reused, because the fake network cannot probe one that nobody has.
        world.add("other", "node-4", Map.of(), "StatefulSet/other");
        world.add("web-next", "node-5", Map.of(), "ReplicaSet/web-5f");
        if (!ready) {
            world.unready.add("web-next");
        }
        prepared.reapply();

        assertThat(prepared.witness().look().seen()).isEqualTo(expected);
        prepared.planned().undo().forEach(Healer.through(world.testbed())::heal);
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.NOTHING);
        assertThat(world.state()).isEqualTo(before);
    }
}
