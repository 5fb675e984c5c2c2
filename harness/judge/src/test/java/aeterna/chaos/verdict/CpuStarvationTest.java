package aeterna.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CpuStarvationTest {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Promise ELECTION = Promises.leaderElectedWithin("db", LIMIT);
    private static final Promise RECOVERY = Promises.servedAgainWithin(LIMIT);

    /** A tenth of a second of each half, from before the act at 10 s until half a minute after it. */
    private static CpuStarvation aFifth() {
        var history = new Histories().act(10_000);
        for (int millis = 0; millis < 40_000; millis += 500) {
            history.add(new Entry.Stolen(millis * 1_000_000L, (millis + 500) * 1_000_000L, Duration.ofMillis(100)));
        }
        return CpuStarvation.of(history.history());
    }

    private static Finding found(Verdict verdict, int millis) {
        return new Finding(
                "elected within 5 s",
                verdict,
                Optional.of(LIMIT),
                Optional.of(Duration.ofMillis(millis)),
                Duration.ZERO,
                "elected",
                List.of(),
                "leaderElection.db",
                Reason.LATE);
    }

    @Test
    void aLimitThatWasMissedByLessThanWasStolenIsNoBrokenPromise() {
        var weighed = aFifth().weigh(ELECTION, found(Verdict.BROKEN, 6_000));
        assertThat(weighed.verdict()).isEqualTo(Verdict.VOID);
        assertThat(Reasons.full(weighed)).contains("CPU starvation at most 1.2 s");
    }

    @Test
    void whatWasMissedByMoreStaysBroken() {
        assertThat(aFifth().weigh(ELECTION, found(Verdict.BROKEN, 6_500)).verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    @Test
    void withNothingStolenNothingIsExcused() {
        var before = new Histories()
                .add(new Entry.Stolen(0, 9_000_000_000L, Duration.ofSeconds(9)))
                .act(10_000)
                .history();
        var broken = found(Verdict.BROKEN, 5_001);
        assertThat(CpuStarvation.of(before).weigh(ELECTION, broken)).isEqualTo(broken);
    }

    @Test
    void aKeptPromiseStaysKept() {
        assertThat(aFifth().weigh(ELECTION, found(Verdict.HELD, 4_999)).verdict())
                .isEqualTo(Verdict.HELD);
    }

    /** Tasks waited for a CPU from 20 s to 24 s, half a second at a time. */
    private static CpuStarvation busyForFourSeconds() {
        var history = new Histories().act(10_000);
        for (int millis = 20_000; millis < 24_000; millis += 500) {
            history.add(new Entry.Stolen(millis * 1_000_000L, (millis + 500) * 1_000_000L, Duration.ofMillis(500)));
        }
        return CpuStarvation.of(history.history());
    }

    private static Finding outages(Outage... outages) {
        return new Finding(
                "served again within 5 s",
                Verdict.BROKEN,
                Optional.of(LIMIT),
                Optional.of(Duration.ofSeconds(8)),
                Duration.ZERO,
                "too late",
                List.of(outages),
                "recoveryTime",
                Reason.LATE);
    }

    private static Outage outage(int fromSecond, int toSecond) {
        return new Outage(
                "api write",
                fromSecond * 1_000_000_000L,
                toSecond * 1_000_000_000L,
                Duration.ofSeconds(toSecond - fromSecond),
                Duration.ZERO,
                false,
                false);
    }

    @Test
    void oneNodesWorkThatHeldUpAnotherIsNotChargedToTheStack() {
        var weighed = busyForFourSeconds().weigh(RECOVERY, outages(outage(18, 26)));
        assertThat(weighed.verdict()).isEqualTo(Verdict.VOID);
        assertThat(Reasons.full(weighed))
                .isEqualTo("CPU starvation may explain the missed limit; recovery time at most 5 s: too late;"
                        + " measured 8 s: timers 0 s, CPU starvation at most 4 s; promised 5 s");
    }

    /** The pod that was hit waits all the time from 10 s to 40 s. */
    private static CpuStarvation waiting(Optional<RunEvent.HostLoad> host, JudgeSettings settings) {
        var usual = Histories.began();
        return CpuStarvation.of(new History(List.of(
                new Entry.Began(
                        0,
                        usual.wallTime(),
                        usual.setting(),
                        usual.experiment(),
                        usual.fault(),
                        usual.hold(),
                        usual.promises(),
                        Entry.FORMAT,
                        settings),
                new Entry.PodSeen(0, "shop/db", "uid", 0, "", "node-1", true, false),
                new Entry.Injecting(
                        10_000_000_000L,
                        new Injected(BlastRadius.of(List.of("shop/db"), List.of(), List.of()), List.of())),
                new RunEvent.CpuWaited(
                        10_000_000_000L, 40_000_000_000L, Map.of("uid", Duration.ofSeconds(30)), Map.of(), host))));
    }

    @Test
    void aWaitOfUnknownCauseExcusesAtMostHalfOfTheOutage() {
        var starved = waiting(Optional.empty(), JudgeSettings.DEFAULT);
        assertThat(starved.weigh(RECOVERY, outages(outage(12, 22))).reason()).isEqualTo(Reason.CPU_STARVED);
        assertThat(starved.weigh(RECOVERY, outages(outage(12, 23))).verdict()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void aWaitForTheHostCountsInFullAndSaysHowManyCpusWouldDo() {
        var weighed = waiting(Optional.of(new RunEvent.HostLoad(2, 3.4)), JudgeSettings.DEFAULT)
                .weigh(RECOVERY, outages(outage(12, 44)));
        assertThat(weighed.reason()).isEqualTo(Reason.CPU_STARVED);
        assertThat(Reasons.full(weighed)).endsWith("about 4 CPUs would be enough, and the host has 2");
    }

    @Test
    void theUsersCapAlsoAppliesToAWaitForTheHost() {
        var starved = waiting(Optional.of(new RunEvent.HostLoad(2, 3.4)), JudgeSettings.DEFAULT.withCpuExcuse(0));
        assertThat(starved.weigh(RECOVERY, outages(outage(12, 20)), estimate -> found(Verdict.HELD, 0))
                        .verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    @Test
    void anOutageThatWasTooLongWithoutThatStaysBroken() {
        assertThat(busyForFourSeconds().weigh(RECOVERY, outages(outage(16, 26))).verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    private static Outage open(Outage one) {
        return new Outage(one.client(), one.from(), one.to(), one.measured(), one.error(), true, one.stalled());
    }

    /** A stack that storms a dead database keeps all processors busy by itself. */
    @Test
    void anOutageThatNeverEndedIsNotLate() {
        assertThat(busyForFourSeconds()
                        .weigh(RECOVERY, outages(open(outage(18, 26))))
                        .verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    @Test
    void aBriefOneThatNeverEndedMissedNothing() {
        assertThat(busyForFourSeconds()
                        .weigh(RECOVERY, outages(outage(18, 26), open(outage(36, 37))))
                        .verdict())
                .isEqualTo(Verdict.VOID);
    }

    @Test
    void whatWasMissingDuringOneOutageExcusesNoOther() {
        assertThat(busyForFourSeconds()
                        .weigh(RECOVERY, outages(outage(18, 26), outage(30, 38)))
                        .verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    @Test
    void aPromiseBrokenWithinItsLimitHasNothingToDoWithProcessors() {
        assertThat(busyForFourSeconds()
                        .weigh(ELECTION, found(Verdict.BROKEN, 4_000))
                        .verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    private static final Duration HALF_A_MINUTE = Duration.ofSeconds(30);

    /** From 10 s to 50 s nobody was served; tasks waited for a CPU for 16 s of it, from that second on. */
    private static Finding fortySeconds(Histories history, int busyFrom) {
        history.add(
                new Entry.Stolen(busyFrom * 1_000_000_000L, (busyFrom + 16) * 1_000_000_000L, Duration.ofSeconds(16)));
        var finding = new Finding(
                "served again within 30 s",
                Verdict.BROKEN,
                Optional.of(HALF_A_MINUTE),
                Optional.of(Duration.ofSeconds(40)),
                Duration.ZERO,
                "too late",
                List.of(outage(10, 50)),
                "recoveryTime",
                Reason.LATE);
        return CpuStarvation.of(history.history()).weigh(Promises.servedAgainWithin(HALF_A_MINUTE), finding);
    }

    /** The victim's lock, renewed a second before the act, runs out 15 s after it; then another pod takes it. */
    private static Histories lockRanOut() {
        return new Histories()
                .add(new Entry.LockSeen(9_000_000_000L, "postgres", "postgres-1", Duration.ofSeconds(16)))
                .act(10_000)
                .add(new Entry.LockSeen(28_000_000_000L, "postgres", "postgres-2", Duration.ofSeconds(15)));
    }

    @Test
    void aLockRunsOutAsFastWithoutAProcessor() {
        var weighed = fortySeconds(lockRanOut(), 12);
        assertThat(weighed.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(Reasons.full(weighed))
                .isEqualTo("too late; CPU starvation explains only part of the delay"
                        + " (measured 40 s: timers 15 s, CPU starvation at most 3 s; promised 30 s)");
    }

    @Test
    void theWorkAfterwardsDoesNot() {
        var weighed = fortySeconds(lockRanOut(), 30);
        assertThat(weighed.verdict()).isEqualTo(Verdict.VOID);
        assertThat(Reasons.full(weighed))
                .contains("measured 40 s: timers 15 s, CPU starvation at most 16 s; promised 30 s");
    }

    private static Histories floorOf(int seconds) {
        var part = new Floor.Part("primary lease", Duration.ofSeconds(seconds), Stage.DECIDE, "");
        return new Histories()
                .add(new Entry.FloorComputed(0, new Floor(List.of(part))))
                .act(10_000);
    }

    @Test
    void timersThatTheFloorKnowsLeaveLessToExcuse() {
        assertThat(fortySeconds(floorOf(29), 20).verdict()).isEqualTo(Verdict.VOID);
        assertThat(fortySeconds(floorOf(31), 20).verdict()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void timersThatRanBeforeTheOutageAreNoPartOfIt() {
        var history = floorOf(31).history();
        var late = Attribution.of(history, outage(20, 60)).orElseThrow();
        assertThat(late.waited()).isEqualTo(Duration.ofSeconds(21));
        assertThat(Attribution.of(history, outage(45, 60)).orElseThrow().waited())
                .isZero();
    }

    @Test
    void aTimerThatHasNotRunOutWhenItsStageEndsIsWaitedForInTheNext() {
        var part = new Floor.Part("primary lease", Duration.ofSeconds(13));
        var history = new Histories()
                .add(new Entry.FloorComputed(0, new Floor(List.of(part))))
                .act(10_000)
                .pod(11_000, "aeterna/postgres-1", "u1", 0, "", false, true);
        var waited = Attribution.of(history.history(), outage(10, 50)).orElseThrow().shares().stream()
                .map(share -> share.waited().toSeconds());
        assertThat(waited).containsExactly(1L, 12L);
    }
}
