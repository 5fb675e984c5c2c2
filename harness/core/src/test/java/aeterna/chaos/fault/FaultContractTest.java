package aeterna.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.FakeWorld.Sabotage;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fakes.SampleTargets;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.UpgradeFaults;
import aeterna.chaos.fault.parts.PodTraffic.Peers;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Result;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for every fault of the catalogue: it is seen if and only if it lands where it was aimed, and it is undone whole. */
class FaultContractTest {
    /** One of the catalogue, or another fault to which the same applies. */
    record Case(String name, Function<SampleTargets, Fault> make) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Experiments' own faults, and what no example of the catalogue shows: sides that are pods. */
    private static final List<Case> OTHERS = List.of(
            new Case("partition of pods", aims -> Partition.from(pods("aeterna/app-5"), aims.keeper())),
            new Case(
                    "power-off with standbys behind",
                    aims -> new PowerOffWithStandbysBehind(
                            pods("aeterna/app-1"), pods("aeterna/app-3"), Duration.ofSeconds(2), new FakeTime())),
            new Case("in flight", FaultContractTest::inFlight),
            new Case("isolated pod", aims -> IsolatePod.of(aims.pod())),
            new Case("late pod", aims -> DegradePod.latency(aims.pod())),
            new Case("lossy pod", aims -> DegradePod.packetLoss(aims.pod())),
            new Case("pod without the API", aims -> IsolatePod.of(aims.pod(), Peers.API_SERVER)),
            new Case("slow API", aims -> DegradePod.of(aims.pod(), Degradation.LATE_POD, Peers.API_SERVER)),
            new Case("rare loss", aims -> DegradePod.of(aims.pod(), Degradation.loss(1), Peers.ALL)),
            new Case("late members", aims -> DegradeNetwork.between(group(), group(), Degradation.LATE_POD)),
            new Case("failed pod", aims -> aims.fault("fail-pod")),
            new Case("busy container", aims -> aims.fault("stress-container-cpu")),
            new Case("full container", aims -> aims.fault("stress-container-memory")),
            new Case("slow disk", aims -> aims.fault("slow-disk")),
            new Case("skewed clock", aims -> aims.fault("skew-pod-clock")),
            new Case("evicted node", aims -> aims.fault("evict-node")),
            new Case("roll-out", aims -> RollOut.of(pods("aeterna/web-1"))),
            new Case("StatefulSet roll-out", aims -> RollOut.of(pods("aeterna/log-1"))),
            new Case(
                    "two roll-outs",
                    aims -> new JointRollOut(
                            List.of(RollOut.of(pods("aeterna/web-1")), RollOut.of(pods("aeterna/log-1"))))),
            new Case("node upgrade", aims -> aims.fault("upgrade-nodes")),
            new Case("stopped kubelet", aims -> aims.fault("stop-kubelet")),
            new Case("leader from peers", aims -> PodPartition.between(pods("aeterna/app-5"), aims.pod())),
            new Case("minority", aims -> PodPartition.minority(group(), Optional.empty(), false)),
            new Case("bridge", aims -> PodPartition.bridge(group(), Optional.of(pods("aeterna/app-1")), false)),
            new Case("cut dependency", aims -> DependencyFault.cut(pods("aeterna/app-5"), aims.pod())),
            new Case(
                    "slow dependency",
                    aims -> DependencyFault.delay(pods("aeterna/app-5"), aims.pod(), Duration.ofSeconds(1))),
            new Case("truncated table", aims -> TruncateTable.of(pods("aeterna/app-1"), "aeterna", "writes")));

    @TempDir
    Path folder;

    private final FakeWorld world = world();

    private static FakeWorld world() {
        var world = new FakeWorld();
        world.add("web-1", "node-1", Map.of(), "ReplicaSet/web-5f");
        world.add("web-3", "node-3", Map.of(), "ReplicaSet/web-5f");
        world.add("log-1", "node-1", Map.of(), "StatefulSet/log");
        world.add("log-3", "node-3", Map.of(), "StatefulSet/log");
        world.add("probe", "node-2", Map.of(Mark.RUN, "run"), "Job/probe");
        return world;
    }

    static Stream<Case> everything() {
        return Stream.concat(
                FaultCatalog.named("").stream().map(kind -> new Case(kind, aims -> aims.fault(kind))), OTHERS.stream());
    }

    static Stream<Case> held() {
        return everything().filter(one -> fault(one, world()) instanceof HeldFault);
    }

    static Stream<Case> ofSeveral() {
        return everything().filter(one -> victims(one).size() > 1);
    }

    private static List<String> victims(Case one) {
        var world = world();
        var blastRadius = fault(one, world)
                .prepare(world.testbed(), new Random(7))
                .planned()
                .hit();
        return Stream.concat(blastRadius.pods().stream(), blastRadius.nodes().stream())
                .toList();
    }

    private static Fault fault(Case one, FakeWorld world) {
        return one.make().apply(aims(world));
    }

    /** Two of everything. */
    static SampleTargets aims(FakeWorld world) {
        var targets = Targets.on(world.testbed());
        var pods = pods("aeterna/app-1", "aeterna/app-3");
        return new SampleTargets(
                pods,
                pods,
                targets.nodeOf(pods),
                targets.zone("zone-b"),
                targets.zone("zone-c"),
                "main",
                "/data",
                "postgres");
    }

    private static Target group() {
        return pods("aeterna/app-1", "aeterna/app-3", "aeterna/app-5");
    }

    private static Target pods(String... ids) {
        return new Target() {
            @Override
            public BlastRadius resolve(RandomGenerator ignored) {
                return BlastRadius.of(List.of(ids), List.of(), List.of());
            }

            @Override
            public String toString() {
                return "the victims";
            }
        };
    }

    private Result run(Case one, Sabotage sabotage) {
        return run(one, sabotage, () -> {});
    }

    private Result run(Case one, Sabotage sabotage, Runnable meanwhile) {
        var rig = new Rig(folder);
        world.sabotage = sabotage;
        var fault = fault(one, world);
        // The clients are independent of the fake world, so more requests would only cost time.
        var experiment = rig.experiment(Duration.ofMillis(500));
        experiment = fault instanceof HeldFault held
                ? experiment.inject(held.holdFor(Duration.ofSeconds(30)))
                : experiment.inject((OneShotFault) fault);
        rig.time.at(Duration.ofSeconds(20).toNanos(), meanwhile);
        return run(rig, experiment);
    }

    private Result run(Rig rig, Experiment experiment) {
        return rig.runner(world.testbed()).run(experiment);
    }

    @ParameterizedTest
    @MethodSource("everything")
    void whatLandsIsSeenAndLeavesNothingBehind(Case one) {
        var before = world.state();

        var result = run(one, Sabotage.NONE);

        assertThat(result.because()).isEqualTo("every promise was kept");
        assertThat(result.verdict()).isEqualTo(Verdict.HELD);
        assertThat(world.state()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("everything")
    void aNoOpTwinIsVoid(Case one) {
        assertVoid(run(one, Sabotage.NOTHING));
    }

    @ParameterizedTest
    @MethodSource("everything")
    void theWrongTargetIsVoid(Case one) {
        assertVoid(run(one, Sabotage.ELSEWHERE));
    }

    @ParameterizedTest
    @MethodSource("ofSeveral")
    void halfAZoneIsVoid(Case one) {
        assertVoid(run(one, Sabotage.PARTLY));
    }

    @ParameterizedTest
    @MethodSource("everything")
    void anActThatDiesHalfDoneIsVoidAndUndone(Case one) {
        var before = world.state();

        assertVoid(run(one, Sabotage.HALF));

        assertThat(world.state()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("held")
    void oneThatEndsEarlyIsVoid(Case one) {
        var result = run(one, Sabotage.NONE, () -> {
            world.sabotage = Sabotage.NOTHING;
            world.endEarly();
        });

        assertVoid(result);
        assertThat(result.because()).contains("did not stay in place");
    }

    /** What hangs can be killed, and its kubelet does so: the fault has been there, and is not put back. */
    @Test
    void aKubeletMayEndWhatHangs() {
        for (var kind : List.of("freeze-pod", "freeze-process", "stress-container-cpu", "stress-container-memory")) {
            var before = world.state();
            var result = run(new Case("hanging", aims -> aims.fault(kind)), Sabotage.NONE, world::restartContainers);

            assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
            assertThat(result.history()
                            .all(Entry.Sighted.class)
                            .map(sighted -> sighted.sighting().seen()))
                    .contains(Extent.LANDED, Extent.REMEDIED);
            assertThat(result.history().all(Entry.Trouble.class)).isEmpty();
            assertThat(world.state()).isEqualTo(before);
        }
    }

    static Stream<Case> seenByClientPods() {
        var jittery = new Degradation(Duration.ofMillis(80), Duration.ofMillis(40), 0, 0);
        return Stream.concat(
                everything().filter(one -> fault(one, world()).requires().equals(Set.of(Capability.POD_NETWORK))),
                Stream.of(
                        new Case("jitter", aims -> DegradePod.of(aims.pod(), jittery, Peers.ALL)),
                        new Case("some loss", aims -> DegradePod.of(aims.pod(), Degradation.loss(5), Peers.ALL))));
    }

    @ParameterizedTest
    @MethodSource("seenByClientPods")
    void withoutAccessToTheNodesTheClientPodsAreTheWitness(Case one) {
        world.capabilities = EnumSet.of(Capability.POD_NETWORK);

        var result = run(one, Sabotage.NONE);

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        for (var sabotage : List.of(Sabotage.NOTHING, Sabotage.ELSEWHERE, Sabotage.PARTLY)) {
            assertVoid(run(one, sabotage));
        }
    }

    private static Fault inFlight(SampleTargets aims) {
        return PowerOffNode.of(aims.pod()).withRequestsInFlight();
    }

    @Test
    void aPowerFailureThatHitsNoRequestInFlightIsVoid() {
        world.unreadBytes = 0;

        var result = run(new Case("idle", FaultContractTest::inFlight), Sabotage.NONE);

        assertVoid(result);
        assertThat(result.because()).contains("no request from another node was in flight");
    }

    @Test
    void anOomKillIsTheEffectOfMemoryStress() {
        var tooMuch = (int) (FakeWorld.MEMORY_LIMIT >> 20) + 1;
        var oom = new Case("OOM", aims -> new StressContainerMemory(aims.pod(), Optional.of("main"), tooMuch));

        var result = run(oom, Sabotage.NONE);

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        assertThat(result.history()
                        .all(Entry.Sighted.class)
                        .map(sighted -> sighted.sighting().seen())
                        .distinct())
                .containsExactly(Extent.NOTHING, Extent.LANDED, Extent.REMEDIED);
        assertVoid(run(oom, Sabotage.NOTHING));
    }

    @Test
    void aContainerWithoutACpuLimitIsNotStressed() {
        world.cpuLimit = 0;

        var result = run(new Case("busy", aims -> aims.fault("stress-container-cpu")), Sabotage.NONE);

        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because()).contains("with a CPU limit");
        assertThat(result.history().first(Entry.Injecting.class)).isEmpty();
    }

    @Test
    void aClockIsSkewedAgainAfterARestart() {
        var skew = new Case("skew", aims -> aims.fault("skew-pod-clock"));

        for (Runnable meanwhile : List.<Runnable>of(world::restartContainers, world::endEarly)) {
            var result = run(skew, Sabotage.NONE, meanwhile);
            assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        }
    }

    /** A database whose log files are archived gives them back, and goes on. */
    @Test
    void aVolumeStaysFullWhenItsPodMakesRoom() {
        var alone = new Case("full", aims -> aims.fault("fill-volume"));
        var dying = KillPod.of(pods("aeterna/app-5")).abruptly();
        var among = new Case("full, and a pod dead", aims -> Together.of(dying, aims.fault("fill-volume")));

        assertThat(run(alone, Sabotage.NONE, world::endEarly).verdict()).isEqualTo(Verdict.HELD);
        assertThat(run(among, Sabotage.NONE, world::endEarly).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void whoWasTakenBackIsNoVictimAnyMore() {
        var result =
                run(new Case("names", aims -> aims.fault("dns-loss")), Sabotage.NONE, () -> world.takeBack("app-3"));

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
    }

    private static void assertVoid(Result result) {
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.VOID);
        assertThat(result.because())
                .containsAnyOf(
                        "did not take effect", "hit the wrong target", "could not inject", "did not stay in place");
    }

    @ParameterizedTest
    @MethodSource("everything")
    void aimingTouchesNothingAndHealingWhatNeverHappenedDoesNothing(Case one) {
        var before = world.state();
        var preparedFault = aim(one);
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.NOTHING);

        heal(preparedFault.planned());
        heal(preparedFault.planned());

        assertThat(world.state()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("held")
    void healingTwiceIsHealingOnce(Case one) throws Exception {
        var before = world.state();
        var preparedFault = aim(one);
        preparedFault.inject(new FakeTime());
        assertThat(world.state()).isNotEqualTo(before);

        heal(preparedFault.planned());
        heal(preparedFault.planned());

        assertThat(world.state()).isEqualTo(before);
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.NOTHING);
    }

    @ParameterizedTest
    @MethodSource("everything")
    void theSameSeedOnTheSameTestbedPicksTheSame(Case one) {
        assertThat(aim(one).planned()).isEqualTo(aim(one).planned());
    }

    private PreparedFault aim(Case one) {
        return fault(one, world).prepare(world.testbed(), new Random(7));
    }

    private void heal(Injected injected) {
        var healer = Healer.through(world.testbed());
        for (int i = injected.undo().size() - 1; i >= 0; i--) {
            healer.heal(injected.undo().get(i));
        }
    }

    @Test
    void theApiAloneIsAimedAtByItself() {
        assertThat(FaultCatalog.named("").stream()
                        .filter(kind -> victims(new Case(kind, aims -> aims.fault(kind)))
                                        .size()
                                < 2))
                .containsExactly("control-plane-outage");
    }

    static Stream<Case> requiring() {
        return everything().filter(one -> !fault(one, world()).requires().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("requiring")
    void withoutItsMeansItIsNotApplicableNamesThemAndTouchesNothing(Case one) {
        var before = world.state();
        world.capabilities = EnumSet.noneOf(Capability.class);

        var result = run(one, Sabotage.NONE);

        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because())
                .startsWith("not applicable: this testbed (fake) lacks "
                        + new TreeSet<>(fault(one, world).requires()))
                .contains(fault(one, world).requires().stream()
                        .map(Capability::requirement)
                        .toList());
        assertThat(result.history().first(Entry.Injecting.class)).isEmpty();
        assertThat(world.state()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("everything")
    void everyFaultSaysWhatItIs(Case one) {
        assertThat(fault(one, world).toString()).doesNotContain("@").hasSizeGreaterThan(10);
    }

    @ParameterizedTest
    @MethodSource("aeterna.chaos.fakes.SampleTargets#standardFaults")
    void everyKindSaysWhoSeesIt(String kind) {
        assertThat(FaultCatalog.descriptor(kind).witness()).isNotBlank();
    }

    @Test
    void noFaultIsLeftOutHere() {
        var classes = FaultClasses.andTheirUsers().stream()
                .filter(found -> found.getPackageName().startsWith(Fault.class.getPackageName()))
                // ChangesTest covers it.
                .filter(found -> !found.getSimpleName().equals("ChangeFault"))
                // VersionChangeTest covers them.
                .filter(found -> !found.getName().startsWith(UpgradeFaults.class.getName()))
                // CustomFaultTest covers it.
                .filter(found -> !found.getSimpleName().equals("ExtensionFault"))
                .filter(found -> found.isAssignableTo(Fault.class))
                .filter(found -> !found.isInterface() && !found.getModifiers().contains(JavaModifier.ABSTRACT))
                .filter(found -> !found.getSimpleName().isEmpty())
                // It has no witness or rollback of its own. ScheduleTest covers it.
                .filter(found -> !found.isAssignableTo(SteppedFault.class))
                .map(JavaClass::getSimpleName)
                .collect(Collectors.toSet());
        var here = everything()
                .map(one -> fault(one, world).getClass())
                .filter(type -> type.getPackage().equals(Fault.class.getPackage()))
                // A planted fault of the tests.
                .filter(type -> type != PowerOffWithStandbysBehind.class)
                .map(Class::getSimpleName)
                .collect(Collectors.toSet());
        assertThat(classes).hasSizeGreaterThan(15).isEqualTo(here);
    }
}
