package aeterna.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Verdict;
import aeterna.chaos.simulation.truth.GroundTruth.WorldClass;
import aeterna.chaos.simulation.truth.Trait;
import aeterna.chaos.simulation.truth.World;
import aeterna.chaos.simulation.truth.WorldGenerator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first worlds of {@code ./chaos bench judge}, and the shrunk test cases that it printed. */
class GeneratedWorldsTest {
    /** {@code .ci/full} judges more. */
    private static final int WORLDS = 60;

    @Tag("large")
    @Test
    void verdictsMatchTheGroundTruthAndWorseNeverPasses() {
        var score = WorldScore.of(1, WORLDS, progress -> {});
        assertThat(score.met())
                .withFailMessage(() -> String.join("\n", score.failures()) + score)
                .isTrue();
    }

    /** One of four clients has a cluster of background errors. A real defect could look the same, so it is no pass either. */
    @ParameterizedTest
    @ValueSource(longs = {27012762, 27015328})
    void aClusterThatChanceExplainsAmongSeveralClientsProvesNothing(long seed) {
        assertThat(JudgedWorld.of(WorldGenerator.generate(seed)).verdict()).isEqualTo(Verdict.VOID);
    }

    @Test
    void anUnrelatedRemovalDoesNotRestartTheClock() {
        assertRightVerdict(withUnrelatedStep(0, 6, down(0, 6), down(12, 35)));
    }

    @Test
    void anUnrelatedRemovalDoesNotConfirmARecovery() {
        assertRightVerdict(withUnrelatedStep(10, 4, down(0, 5)));
    }

    @Test
    void theLatestStepNeedNotBeTheCauseOfAnOutage() {
        assertRightVerdict(withUnrelatedStep(25, 2, down(18, 43)));
    }

    @Test
    void anUnrelatedRemovalDoesNotVoidAFailover() {
        assertRightVerdict(withUnrelatedStep(0, 2, down(0, 10)));
    }

    @Test
    void aWriteThatIsRefusedLateMustNotBeStored() {
        assertRightVerdict(new World(
                1L,
                3,
                new World.WorldClient(World.ClientType.SERIAL_CONTAINER, true, 10, 2, 2, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                List.of(
                        new Trait.RecoveryLimit(30, false),
                        new Trait.Disruption(
                                Trait.Symptom.BLOCKED, new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, 14)),
                        new Trait.Corruption(Trait.WriteDamage.STORED_BUT_REFUSED, 0.8, 1))));
    }

    @Test
    void aBlockedRequestTimesOutOnlyBecauseTheHostIsStarved() {
        assertRightVerdict(new World(
                1L,
                2,
                new World.WorldClient(World.ClientType.BUILT_IN, false, 10, 30, 30, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                List.of(
                        new Trait.RecoveryLimit(30, false),
                        new Trait.ErrorRateLimit(0.01),
                        new Trait.HostContention(0.7, 69.6),
                        new Trait.Disruption(
                                Trait.Symptom.BLOCKED, new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, 69.6)))));
    }

    /** The first request times out after 2 s. The others wait behind it, and reach the service after the outage. */
    @ParameterizedTest
    @CsvSource({
        "SLOW, 0.6, 2, BORDERLINE, HELD",
        "DROPPED, 0.6, 2, BORDERLINE, HELD",
        "SLOW, 3, 2, BROKEN, BROKEN",
        "DROPPED, 0.6, 0.6, BROKEN, BROKEN",
        "REFUSED, 0.6, 2, BROKEN, BROKEN"
    })
    void aSerialClientsQueuedRequestsAreErrorsOnlyBeyondTheLatencyLimit(
            Trait.Symptom symptom, double seconds, double latencyLimit, WorldClass truth, Verdict verdict) {
        var judged = JudgedWorld.of(new World(
                1L,
                1,
                new World.WorldClient(World.ClientType.SERIAL_CONTAINER, false, 10, 2, latencyLimit, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                List.of(
                        new Trait.ErrorRateLimit(0.01),
                        new Trait.Disruption(symptom, new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, seconds)))));

        assertThat(judged.truth().worldClass()).isEqualTo(truth);
        assertThat(judged.verdict()).as("%s", judged.reasons()).isEqualTo(verdict);
    }

    /** In these worlds, background errors cluster by chance after the outage. */
    @ParameterizedTest
    @CsvSource({"10722", "15072", "18324"})
    void aLongerOutageDoesNotExcuseTheErrorsAfterIt(long seed) {
        var drawn = WorldGenerator.generate(seed);
        var onIdleHost = drawn.traits().stream()
                .filter(trait -> !(trait instanceof Trait.HostOverload))
                .toList();

        var worse = JudgedWorld.of(new World(seed, drawn.replicas(), drawn.client(), drawn.fault(), onIdleHost))
                .worsened()
                .orElseThrow();

        assertThat(worse.verdict()).as("%s", worse.reasons()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void emptyReplicasDoNotVouchForEachOther() {
        assertWorseIsNotHeld(
                killed(new Trait.EmptyReplica(World.FOREVER, true, 1)),
                killed(new Trait.EmptyReplica(World.FOREVER, true, 3)));
    }

    @Test
    void aSlowRefillIsNoBetterThanAFastOneWhenFewReadsHitIt() {
        assertWorseIsNotHeld(refilledIn(52), refilledIn(114));
        assertThat(JudgedWorld.of(refilledIn(114)).verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(JudgedWorld.of(refilledIn(8)).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aRefillThatEndsBeforeTheReadBackIsStillAnOutage() {
        for (var seconds = 62; seconds < 200; seconds += 12) {
            var judged = JudgedWorld.of(new World(
                    641L,
                    3,
                    new World.WorldClient(World.ClientType.BUILT_IN, true, 5, 1, 1, 0.02),
                    new World.FaultPlan(
                            World.PlanType.SCHEDULE,
                            List.of(new World.PlanStep(0, 31, false), new World.PlanStep(2, 9, true))),
                    List.of(
                            new Trait.RecoveryLimit(20, false),
                            down(0, 2.5),
                            new Trait.BackgroundErrors(0.003),
                            new Trait.EmptyReplica(seconds, true, 1),
                            new Trait.OnlyThroughService())));

            assertThat(judged.verdict())
                    .as("%d s: %s", seconds, judged.reasons())
                    .isEqualTo(Verdict.BROKEN);
        }
    }

    @Test
    void aRefillThatOutlastsTheObservationBreaksOnlyAPromiseOfRecovery() {
        assertRightVerdict(new World(
                912L,
                3,
                new World.WorldClient(World.ClientType.BUILT_IN, true, 2, 2, 2, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                List.of(
                        new Trait.RedundancyLimit(30),
                        new Trait.Unhealthy(19.7),
                        new Trait.ExplicitTimeout(300),
                        new Trait.Disruption(
                                Trait.Symptom.BLOCKED,
                                new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, 27.7),
                                Trait.Victims.WRITES,
                                1,
                                false),
                        new Trait.LossLimit(0),
                        new Trait.EmptyReplica(92.2, true, 1),
                        new Trait.VisibilityLag(4.5))));
    }

    @Test
    void theWaitForRecentWritesLeavesTimeToFindOldDataLost() {
        var judged = JudgedWorld.of(new World(
                6967L,
                3,
                new World.WorldClient(World.ClientType.BUILT_IN, true, 10, 2, 2, 0.003),
                new World.FaultPlan(World.PlanType.FIXED, List.of(new World.PlanStep(0, 45, false))),
                List.of(
                        new Trait.RecoveryLimit(10, false),
                        new Trait.LossLimit(2),
                        new Trait.LostTail(1),
                        new Trait.EarlierWrites(1),
                        new Trait.OnlyThroughService(),
                        new Trait.WitnessFailure(25.7, true))));
        assertThat(judged.ruling().toString()).isEqualTo("BROKEN (lossWindow: old-data-lost)");
    }

    @Test
    void aQueueThatNeverResumesIsNoBetterThanALateOne() {
        var log = new Trait.Broker(true, 3);
        assertWorseIsNotHeld(
                killed(log, new Trait.QueueStall(Trait.StallType.ONE_MESSAGE, 0, 40, 1)),
                killed(log, new Trait.QueueStall(Trait.StallType.ONE_MESSAGE, 0, World.FOREVER, 1)));
    }

    @Test
    void wrongAnswersAndLostOldDataAreBrokenForTheirOwnReasons() {
        var missing =
                new Trait.Disruption(Trait.Symptom.NOT_FOUND, new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, 28));
        assertThat(ruling(missing)).isEqualTo("BROKEN (recoveryTime: late)");
        assertThat(ruling(new Trait.WrongRecords(1, 1.3))).isEqualTo("BROKEN (noWrongRead: wrong-record)");
        assertThat(ruling(new Trait.EarlierWrites(0.05))).isEqualTo("BROKEN (noDataLoss: old-data-lost)");
        assertThat(ruling(new Trait.RaisedLatency(1.7, World.FOREVER, 1.0 / 3)))
                .isEqualTo("BROKEN (latencyRestored: slow)");
        assertThat(ruling(new Trait.EarlierWrites(0), new Trait.VisibilityLag(2)))
                .isEqualTo("HELD");
    }

    private static String ruling(Trait... traits) {
        return JudgedWorld.of(killed(traits)).ruling().toString();
    }

    private static World killed(Trait... traits) {
        return new World(
                1L,
                3,
                new World.WorldClient(World.ClientType.BUILT_IN, true, 10, 2, 2, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                Stream.concat(Stream.of(new Trait.RecoveryLimit(20, false)), Stream.of(traits))
                        .toList());
    }

    private static World refilledIn(double seconds) {
        return new World(
                5602L,
                3,
                new World.WorldClient(World.ClientType.BUILT_IN, true, 5, 2, 2, 0.1),
                new World.FaultPlan(World.PlanType.UNTIL_SERVED, List.of(new World.PlanStep(0, 10, false))),
                List.of(
                        new Trait.RecoveryLimit(20, false),
                        new Trait.Disruption(
                                Trait.Symptom.DROPPED, new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, 3.7)),
                        new Trait.EmptyReplica(seconds, true, 1)));
    }

    private static World withUnrelatedStep(double duration, double unrelatedDuration, Trait... outages) {
        return new World(
                1L,
                3,
                new World.WorldClient(World.ClientType.BUILT_IN, false, 10, 2, 2, 0.003),
                new World.FaultPlan(
                        World.PlanType.SCHEDULE,
                        List.of(
                                new World.PlanStep(0, duration, false),
                                new World.PlanStep(2, unrelatedDuration, true))),
                Stream.concat(Stream.of(new Trait.RecoveryLimit(30, false)), Stream.of(outages))
                        .toList());
    }

    private static Trait down(double from, double until) {
        return new Trait.Disruption(
                Trait.Symptom.REFUSED, new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, from, until));
    }

    private static void assertWorseIsNotHeld(World broken, World worse) {
        assertThat(JudgedWorld.of(broken).verdict()).isEqualTo(Verdict.BROKEN);
        var judged = JudgedWorld.of(worse);
        assertThat(judged.verdict()).as("%s", judged.reasons()).isNotEqualTo(Verdict.HELD);
    }

    private static void assertRightVerdict(World world) {
        var judged = JudgedWorld.of(world);
        assertThat(judged.truth().worldClass()).isNotEqualTo(WorldClass.BORDERLINE);
        assertThat(judged.wrong())
                .as("%s: %s", judged.summary(), judged.reasons())
                .isFalse();
    }

    @Test
    void aShortGapInAYoungStoreIsSeen() {
        assertRightVerdict(new World(
                12303825L,
                5,
                new World.WorldClient(World.ClientType.CONCURRENT_CONTAINER, true, 4, 2, 2, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                List.of(
                        new Trait.RecoveryLimit(20, false),
                        new Trait.ErrorRateLimit(0.01),
                        new Trait.Disruption(
                                Trait.Symptom.NOT_FOUND,
                                new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, 5, 0, 0),
                                Trait.Victims.ALL,
                                1,
                                false))));
    }

    @Test
    void aRefusedWriteIsFoundAlthoughItBecomesVisibleLate() {
        assertRightVerdict(new World(
                12321129L,
                3,
                new World.WorldClient(World.ClientType.BUILT_IN, true, 10, 2, 2, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                List.of(
                        new Trait.RecoveryLimit(20, false),
                        new Trait.Corruption(Trait.WriteDamage.STORED_BUT_REFUSED, 1.9, 1),
                        new Trait.VisibilityLag(22.1),
                        new Trait.AllowedLag(23.1))));
    }

    @Test
    void defectsThatBeginJustBeforeTheObservationMayEndAreFound() {
        var limit = new Trait.RecoveryLimit(30, false);
        for (var late : List.of(
                List.of(limit, down(28, 65)),
                List.of(limit, down(0, 27), down(40, 44)),
                List.of(limit, new Trait.Corruption(Trait.WriteDamage.LOST, 28, 1)))) {
            var judged = JudgedWorld.of(new World(
                    1L,
                    3,
                    new World.WorldClient(World.ClientType.BUILT_IN, true, 10, 2, 2, 0.003),
                    new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                    List.copyOf(late)));

            assertThat(judged.truth().worldClass()).as("%s", late).isEqualTo(WorldClass.BROKEN);
            assertThat(judged.verdict()).as("%s: %s", late, judged.reasons()).isEqualTo(Verdict.BROKEN);
        }
    }

    @Test
    void aRelapseThatBlocksJustBeforeTheNextInjectionDoesNotRestartTheClock() {
        assertRightVerdict(new World(
                41250584L,
                2,
                new World.WorldClient(World.ClientType.BUILT_IN, false, 1, 2, 2, 0.003),
                new World.FaultPlan(
                        World.PlanType.SCHEDULE,
                        List.of(new World.PlanStep(0, 0, false), new World.PlanStep(17, 44, false))),
                List.of(
                        new Trait.RecoveryLimit(30, false),
                        down(0, 6),
                        new Trait.Disruption(
                                Trait.Symptom.BLOCKED,
                                new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 15.1, 32.8)))));
    }

    @Test
    void keysMayBeMissingWithinTheAllowedLag() {
        var judged = JudgedWorld.of(new World(
                41250573L,
                1,
                new World.WorldClient(World.ClientType.BUILT_IN, true, 10, 2, 2, 0.003),
                new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                List.of(
                        new Trait.RecoveryLimit(20, false),
                        new Trait.ErrorRateLimit(0.05),
                        new Trait.AllowedLag(20.6),
                        new Trait.Disruption(
                                Trait.Symptom.NOT_FOUND, new Trait.ActivePeriod(0, Trait.Anchor.INJECTION, 0, 12)))));

        assertThat(judged.truth().worldClass()).isNotEqualTo(WorldClass.BROKEN);
        assertThat(judged.verdict()).isEqualTo(Verdict.HELD);
    }
}
