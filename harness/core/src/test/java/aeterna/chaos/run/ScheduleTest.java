package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real faults on a fake cluster. A target {@code workload: 1-2} stands for the pods app-1 and app-2. */
class ScheduleTest extends RunnerRig {
    private final FakeWorld world = new FakeWorld();
    private final String untouched = world.state();

    /** The pod that {@code leader: db} resolves to; none during an election. */
    private volatile String leader = "1";

    private boolean safetyOnly;

    private Target target(TargetSpec spec) {
        return random -> {
            var name = spec.role() == TargetRole.LEADER ? leader : spec.role().ofGroup() ? "1-2-3-4" : spec.name();
            if (name.isEmpty()) {
                throw new Problem("db has no leader", "Wait.");
            }
            var numbers = List.of(name.split("-"));
            return spec.level() == TargetLevel.POD
                    ? BlastRadius.of(
                            numbers.stream()
                                    .map(number -> "aeterna/app-" + number)
                                    .toList(),
                            List.of(),
                            List.of())
                    : BlastRadius.of(
                            List.of(),
                            numbers.stream().map(number -> "node-" + number).toList(),
                            List.of());
        };
    }

    private Experiment schedule(String... steps) throws Exception {
        var file = Files.writeString(
                folder.resolve("experiments.yaml"),
                "experiments: {one: {fault: {schedule: {safetyOnly: " + safetyOnly + ", steps: [{"
                        + String.join("}, {", steps) + "}]}}}}");
        var limits = new StackFile.PromisedTimes(Duration.ofSeconds(30), Duration.ofMinutes(1), List.of());
        var spec = ExperimentsFile.read(file)
                .forBuiltIn(Set.of("db"), limits, any -> List.of())
                .experiments()
                .get(0);
        return rig.experiment()
                .inject(new HeldFault.Held(
                        (HeldFault) new FaultBuilder(this::target).build(spec.fault()),
                        spec.hold().orElseThrow()));
    }

    @Override
    Result run(Experiment experiment) {
        var result = rig.runner(AddressedTestbed.of(world.testbed())).run(experiment);
        assertThat(rig.journal.open()).isEmpty();
        assertThat(world.state()).isEqualTo(untouched);
        return result;
    }

    /** Does something that many seconds after the schedule has started. */
    private void at(int seconds, Runnable act) {
        var before = rig.onStep;
        rig.onStep = step -> {
            before.accept(step);
            if (step.equals(Phase.INJECT.label())) {
                rig.time.at(rig.time.nanos() + Duration.ofSeconds(seconds).toNanos(), act);
            }
        };
    }

    private void outage(int from, int until) {
        at(from, () -> rig.service.fail(Duration.ofSeconds(until - from)));
    }

    /** Such as {@code +1@0} for the injection of step 1 at 0 s, and {@code -1@20} for its removal. */
    private static List<String> events(Result result) {
        var zero = result.history().injectedAt().orElseThrow();
        return result.history()
                .all(StepEvent.class)
                .filter(event -> event instanceof StepEvent.StepBegan || event instanceof StepEvent.StepRemoved)
                .map(event -> (event instanceof StepEvent.StepBegan ? "+" : "-") + event.step() + "@"
                        + Duration.ofNanos(event.at() - zero).toSeconds())
                .toList();
    }

    private static String hit(Result result, int step) {
        var hit = result.history()
                .all(StepEvent.StepBegan.class)
                .toList()
                .get(step - 1)
                .planned()
                .hit();
        return String.join(" ", hit.pods()).replace("aeterna/", "") + String.join(" ", hit.nodes());
    }

    private static void assertEnds(Result result, Verdict verdict, Reason reason) {
        assertThat(List.of(result.verdict(), result.history().judged().reason()))
                .as(result.because())
                .containsExactly(verdict, reason);
    }

    @Test
    void aScheduleNeedsTheHostCpusOfItsSteps() throws Exception {
        var kill = "at: 0s, fault: {kill-pod-abruptly: {workload: 1}}";
        var latency =
                "at: 5s, duration: 5s, fault: {latency: {from: {nodeOf: {workload: 2}}, to: {nodeOf: {workload: 3}}}}";

        assertThat(schedule(kill).fault().hostCpus()).isZero();
        assertThat(schedule(kill, latency).fault().hostCpus()).isEqualTo(0.5);
    }

    @Test
    void stepsOverlapAndEachIsJournaledAndRemovedByItself() throws Exception {
        var open = new ArrayList<Integer>();
        List.of(2, 7, 12, 17)
                .forEach(
                        seconds -> at(seconds, () -> open.add(rig.journal.open().size())));

        var result = run(schedule(
                "at: 0s, duration: 20s, fault: {freeze-pod: {workload: 1}}",
                "at: 5s, duration: 10s, fault: {freeze-pod: {workload: 2}}",
                "at: 10s, fault: {kill-pod-abruptly: {workload: 3}}"));

        assertEnds(result, Verdict.HELD, Reason.NONE);
        assertThat(events(result)).containsExactly("+1@0", "+2@5", "+3@10", "-2@15", "-1@20");
        assertThat(open).containsExactly(1, 2, 2, 1);
        assertThat(result.history().injection().orElseThrow().planned().hit().pods())
                .hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        freeze-pod: {workload: 2}                           | fault: {kill-pod-abruptly: {workload: 2}}
        freeze-pod: {workload: 2}                           | duration: 5s, fault: {power-off-node: {workload: 2}}
        dns-loss: {workload: 2}                             | fault: {kill-pod-abruptly: {workload: 2}}
        freeze-node: {workload: 2}                          | duration: 5s, fault: {freeze-pod: {workload: 3}}
        power-off-node: {workload: 2}                       | duration: 5s, fault: {power-off-node: {workload: 3}}
        power-off-node: {workload: 2}                       | duration: 5s, fault: {isolate-node: {workload: 3}}
        isolate-node: {workload: 2}                         | duration: 5s, fault: {pause-node: {workload: 3}}
        partition: {from: {workload: 2}, to: {workload: 3}} | duration: 5s, fault: {power-off-node: {workload: 2}}
        partition: {from: {workload: 2}, to: {workload: 3-4}} | duration: 5s, fault: {partition: {from: {workload: 3}, to: {workload: 2-4}}}
        latency: {from: {nodeOf: {workload: 2}}, to: {nodeOf: {workload: 3}}} | duration: 5s, fault: {isolate-node: {workload: 4}}
        """)
    void oneStepIsNoSideEffectOfAnother(String first, String second) throws Exception {
        var result = run(schedule("at: 0s, duration: 20s, fault: {" + first + "}", "at: 5s, " + second));

        assertEnds(result, Verdict.HELD, Reason.NONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dns-loss: {workload: 2}",
                "freeze-pod: {workload: 2}",
                "stall-disk: {workload: 2}",
                "power-cut: {workload: 2}",
                "partition: {from: {workload: 2}, to: {workload: 3}}"
            })
    void aStepIsVerifiedOnAPodThatIsNotReady(String second) throws Exception {
        at(2, () -> world.unready.add("app-2"));

        var result = run(schedule(
                "at: 0s, duration: 20s, fault: {dns-loss: {workload: 1}}",
                "at: 5s, duration: 5s, fault: {" + second + "}"));

        assertEnds(result, Verdict.HELD, Reason.NONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "ELSEWHERE"})
    void aLaterStepThatMissesItsTargetIsNeverHeld(FakeWorld.Sabotage sabotage) throws Exception {
        at(2, () -> world.sabotage = sabotage);

        var result = rig.runner(AddressedTestbed.of(world.testbed()))
                .run(schedule(
                        "at: 0s, duration: 20s, fault: {freeze-pod: {workload: 1}}",
                        "at: 5s, duration: 5s, fault: {power-off-node: {workload: 3}}"));

        assertEnds(result, Verdict.VOID, Reason.FAULT_MISSED);
        assertThat(result.findings()).allMatch(finding -> finding.verdict() == Verdict.VOID);
    }

    @Test
    void aStepThatEndsByItselfIsAMissWhateverHappensElsewhere() throws Exception {
        at(8, world::endEarly);

        var result = run(schedule(
                "at: 0s, duration: 20s, fault: {isolate-node: {workload: 2}}",
                "at: 5s, fault: {kill-pod-abruptly: {workload: 3}}"));

        assertEnds(result, Verdict.VOID, Reason.FAULT_MISSED);
    }

    @Test
    void aNetworkFaultDoesNotExplainWhyAFreezeEnded() throws Exception {
        at(
                8,
                () -> world.podProcesses()
                        .thaw(TargetResolver.place(world.pods().stream()
                                .filter(pod -> pod.name().equals("app-2"))
                                .findFirst()
                                .orElseThrow())));
        at(8, () -> world.sabotage = FakeWorld.Sabotage.NOTHING);

        var result = run(schedule(
                "at: 0s, duration: 20s, fault: {dns-loss: {workload: 2}}",
                "at: 5s, duration: 10s, fault: {freeze-pod: {workload: 2}}"));

        assertEnds(result, Verdict.VOID, Reason.FAULT_MISSED);
        assertThat(result.history()
                        .first(StepEvent.StepMissed.class)
                        .orElseThrow()
                        .step())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"2, 18, HELD", "22, 38, BROKEN"})
    void twoLeadersAreExcusedOnlyWhileAStepHitsOneOfThem(int from, int until, Verdict verdict) throws Exception {
        rig.observers.add(recorder -> {
            recorder.record(role("app-1", "leader"));
            at(from, () -> recorder.record(role("app-2", "leader")));
            at(until, () -> recorder.record(role("app-2", "follower")));
            return () -> {};
        });

        var result = run(schedule(
                "at: 0s, duration: 20s, fault: {freeze-pod: {workload: 1}}",
                "at: 50s, duration: 20s, fault: {freeze-pod: {workload: 1}}"));

        assertThat(result.verdict()).as(result.because()).isEqualTo(verdict);
    }

    private Entry role(String pod, String role) {
        return new Entry.RoleChanged(rig.time.nanos(), "db", pod, role, "", Duration.ZERO);
    }

    @Test
    void aDryRunNamesTheTargetsOfAllSteps() throws Exception {
        var result = rig.runner(world.testbed())
                .dry()
                .run(schedule(
                        "at: 0s, duration: 5s, fault: {freeze-node: {workload: 2}}",
                        "at: 9s, fault: {kill-pod-abruptly: {workload: 3}}"));

        assertThat(result.history().first(Entry.Previewed.class).orElseThrow().hit())
                .isEqualTo(BlastRadius.of(List.of("aeterna/app-3"), List.of("node-2"), List.of()));
        assertThat(world.state()).isEqualTo(untouched);
    }

    @Test
    void anAbortRemovesEveryStepAndStartsNoOther() throws Exception {
        at(8, () -> rig.steady = new SteadyCheck.Look(false, "too many errors"));

        var result = run(schedule(
                        "at: 0s, duration: 60s, fault: {freeze-node: {workload: 2}}",
                        "at: 5s, duration: 60s, fault: {isolate-node: {workload: 3}}",
                        "at: 30s, fault: {kill-pod-abruptly: {workload: 4}}")
                .abortUnless(rig.check("errors")));

        assertEnds(result, Verdict.VOID, Reason.ABORTED);
        assertThat(events(result)).map(event -> event.substring(0, 2)).containsExactly("+1", "+2", "-1", "-2");
    }

    @Test
    void aStepWaitsForItsTargetAndTheOthersKeepTheirOrder() throws Exception {
        at(1, () -> leader = "");
        at(30, () -> leader = "2");

        var result = run(schedule(
                "at: 0s, duration: 10s, fault: {freeze-pod: {leader: db}}",
                "at: 5s, fault: {kill-pod-abruptly: {leader: db}}"));

        assertEnds(result, Verdict.HELD, Reason.NONE);
        assertThat(String.join(" ", events(result))).matches("\\+1@0 \\+2@3[01] -1@3[56]");
        assertThat(hit(result, 2)).isEqualTo("app-2");
    }

    @Test
    void aStepWithoutATargetIsVoidAndNotRepeatedAndALostWriteStillCounts() throws Exception {
        var experiment = schedule(
                "at: 0s, duration: 10s, fault: {freeze-pod: {workload: 1}}",
                "at: 5s, fault: {kill-pod-abruptly: {leader: db}}");
        leader = "";

        var unproven = run(experiment);
        at(3, () -> rig.service.rows().clear());

        assertEnds(unproven, Verdict.VOID, Reason.NO_EVIDENCE);
        assertThat(unproven.history().repeatable()).isFalse();
        assertEnds(run(experiment), Verdict.BROKEN, Reason.DATA_LOST);
    }

    @Test
    void sameTargetStaysWithThePodWhenItsRoleMovesOn() throws Exception {
        at(1, () -> leader = "2");

        var result = run(schedule(
                "at: 0s, duration: 20s, fault: {dns-loss: {leader: db}}",
                "at: 5s, sameTarget: true, duration: 5s, fault: {freeze-node: {leader: db}}",
                "at: 15s, fault: {kill-pod-abruptly: {leader: db}}"));

        assertThat(List.of(hit(result, 1), hit(result, 2), hit(result, 3))).containsExactly("app-1", "node-1", "app-2");
    }

    @ParameterizedTest
    @CsvSource({"5, VOID, REFUSED", "10, HELD, NONE"})
    void theBlastRadiusCountsWhatIsHitAtOnce(int second, Verdict verdict, Reason reason) throws Exception {
        var result = run(schedule(
                        "at: 0s, duration: 10s, fault: {freeze-node: {workload: 2}}",
                        "at: " + second + "s, duration: 10s, fault: {freeze-node: {workload: 3}}")
                .bound(new BlastRadiusLimit(0, 1, 0)));

        assertEnds(result, verdict, reason);
        assertThat(result.history().injection().orElseThrow().planned().hit().nodes())
                .hasSize(verdict == Verdict.HELD ? 2 : 1);
    }

    /** The limit is 30 s. The first step is in place from 0 to 50 s, and the second from 60 to 110 s. */
    @ParameterizedTest
    @CsvSource({
        "1, 25, 61, 85, HELD, NONE",
        "1, 35, 61, 65, BROKEN, LATE",
        "1, 5, 61, 95, BROKEN, LATE",
        "1, 51, 61, 65, BROKEN, ENDED_BY_HEALING",
        "40, 51, 61, 65, VOID, ENDED_BY_HEALING",
        "1, 5, 100, 111, VOID, ENDED_BY_HEALING",
        "55, 70, 70, 90, BROKEN, LATE"
    })
    void recoveryIsMeasuredFromEachInjectionAndRemoval(
            int from, int until, int againFrom, int againUntil, Verdict verdict, Reason reason) throws Exception {
        outage(from, until);
        outage(againFrom, againUntil);

        var result = run(schedule(
                "at: 0s, duration: 50s, fault: {freeze-pod: {workload: 1}}",
                "at: 60s, duration: 50s, fault: {freeze-pod: {workload: 2}}"));

        assertEnds(result, verdict, reason);
    }

    @ParameterizedTest
    @CsvSource({"44, HELD", "46, BROKEN"})
    void recoveryAfterHealingCountsFromTheEndOfTheSchedule(int until, Verdict verdict) throws Exception {
        outage(1, until);

        var result = run(schedule(
                        "at: 0s, duration: 10s, fault: {freeze-pod: {workload: 1}}",
                        "at: 40s, fault: {kill-pod-abruptly: {workload: 2}}")
                .promise(Promises.servedAfterHealingWithin(Duration.ofSeconds(5))));

        assertThat(result.verdict()).as(result.because()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"false, 1, 5, HELD", "false, 12, 12, HELD", "false, 99, 30, VOID", "true, 99, 30, HELD"})
    void aStepLastsUntilTheFailoverWithinItsBounds(boolean safety, int elected, int removed, Verdict verdict)
            throws Exception {
        safetyOnly = safety;
        at(1, () -> leader = "");
        at(elected, () -> leader = "2");

        var result = run(
                schedule(
                        "at: 0s, duration: 5s, until: {new-leader: {members: db}}, maxDuration: 30s, fault: {freeze-pod: {leader: db}}"));

        assertThat(events(result)).containsExactly("+1@0", "-1@" + removed);
        assertThat(result.verdict()).as(result.because()).isEqualTo(verdict);
    }

    @Test
    void stepsWaitForAPodThatSyncsAndRejoinsAndForTheClients() throws Exception {
        at(7, () -> world.unready.add("app-2"));
        at(15, world.unready::clear);
        outage(14, 25);

        var result = run(schedule(
                freeze(0),
                freeze(1) + ", after: {syncing: {members: db}}",
                freeze(2) + ", after: {rejoined: {members: db}}",
                freeze(3) + ", after: served"));

        assertThat(events(result)).contains("+2@7", "+3@15", "+4@25");
    }

    private static String freeze(int second) {
        return "at: " + second + "s, duration: 1s, fault: {freeze-pod: {workload: 1}}";
    }

    @Test
    void safetyOnlyHasNoBaselineAndJudgesNoTime() throws Exception {
        safetyOnly = true;
        outage(0, 100);

        var result = run(schedule(freeze(0)));

        assertEnds(result, Verdict.HELD, Reason.NONE);
        assertThat(result.findings()).extracting(Finding::id).containsExactly("noDataLoss", "singlePrimary");
        assertThat(Duration.ofNanos(result.history().lastTimestamp()
                                - result.history().began().at())
                        .toSeconds())
                .isBetween(100L, 105L);
    }

    @ParameterizedTest
    @CsvSource({"4, false, HELD", "3, false, VOID", "0, false, VOID", "1, true, BROKEN"})
    void aSkippedStepDoesNotCountAndHidesNoLoss(int others, boolean loses, Verdict verdict) throws Exception {
        safetyOnly = true;
        leader = "";
        if (loses) {
            at(11, rig.service.rows()::clear);
        }
        var steps = new ArrayList<>(List.of("at: 0s, duration: 1s, fault: {freeze-pod: {leader: db}}"));
        IntStream.rangeClosed(1, others).forEach(second -> steps.add(freeze(second)));

        var result = run(schedule(steps.toArray(String[]::new)));

        assertThat(result.verdict()).as(result.because()).isEqualTo(verdict);
        assertThat(StepEvent.witnessed(result.history())).hasSize(others).doesNotContain(1);
    }

    @Test
    void aStepWithoutEffectIsRolledBackBeforeTheNext() throws Exception {
        safetyOnly = true;
        world.sabotage = FakeWorld.Sabotage.NOTHING;

        var result = run(schedule("at: 0s, duration: 50s, fault: {freeze-pod: {workload: 2}}", freeze(1)));

        assertEnds(result, Verdict.VOID, Reason.FAULT_MISSED);
        assertThat(events(result)).startsWith("+1@0", "-1@11", "+2@11");
        assertThat(StepEvent.witnessed(result.history())).isEmpty();
    }

    @Test
    void aStackThatStaysDownGetsNoFurtherFaultAndIsNeverHeld() throws Exception {
        safetyOnly = true;
        at(0, rig.service::down);

        var result = run(schedule(freeze(0), freeze(1) + ", after: served", freeze(2)));

        assertEnds(result, Verdict.VOID, Reason.UNSTEADY);
        assertThat(events(result)).containsExactly("+1@0", "-1@1");
        assertThat(result.history().repeatable()).isFalse();
    }

    @Test
    void aFailedClientHidesNoLoss() throws Exception {
        safetyOnly = true;
        rig.observers.add(recorder -> {
            at(2, () -> recorder.record(new Entry.Voided(rig.time.nanos(), "exited", Reason.CLIENT_FAILED)));
            return () -> {};
        });
        at(1, rig.service.rows()::clear);

        assertEnds(run(schedule(freeze(0), freeze(9))), Verdict.BROKEN, Reason.DATA_LOST);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    after: soon                          | an event is expected
    after: []                            | an event is expected
    after: {rejoined: db}                | a target is expected
    after: {new-leader: {workload: web}} | needs a group with a leader
    timeout: 5s                          | has no effect without
    until: served, maxDuration: 1s       | has no effect, because
    """)
    void aWaitThatCannotWorkIsRefused(String keys, String message) {
        assertThatThrownBy(() -> schedule(freeze(0), freeze(1) + ", " + keys)).hasMessageContaining(message);
    }

    @Test
    void slowStepsDoNotKeepAnotherFarBeyondItsMaxDuration() throws Exception {
        safetyOnly = true;
        leader = "";

        var result = run(schedule(
                "at: 0s, duration: 5s, until: served, maxDuration: 8s, fault: {freeze-pod: {workload: 2}}",
                "at: 1s, fault: {kill-pod-abruptly: {leader: db}}",
                freeze(2)));

        assertThat(events(result)).containsExactly("+1@0", "-1@12");
    }
}
