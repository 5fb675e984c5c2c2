package aeterna.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The upgrade begins after 10 s, the rollback after 40 s, and the clients stop after 70 s. */
class UpgradeStepsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE / SECOND;

    private final Histories histories = new Histories()
            .client(Histories.writer("buyer", Duration.ofMillis(100)))
            .add(new ReleaseEvent.BuildsExpected(
                    0,
                    Map.of("shop:dev", "old", "shop:old", "old"),
                    Map.of("shop:dev", "new", "shop:new", "new"),
                    List.of("shop:new")))
            .add(new ReleaseEvent.UpgradeBegan(10 * SECOND))
            .act(10_000);

    private void ran(String owner, String image, String build, long from, long until) {
        histories.add(new ReleaseEvent.ContainerRan(
                71 * SECOND, from * SECOND, until * SECOND, "shop/pod", owner, "app", image, build));
    }

    private void rollOutAndBack() {
        ran("ReplicaSet/a", "shop:old", "old", 0, 20);
        ran("ReplicaSet/b", "shop:new", "new", 15, 50);
        ran("ReplicaSet/a", "shop:old", "old", 45, NEVER);
    }

    private Optional<Reason> objection(Verdict verdict) {
        var history = histories
                .add(new ReleaseEvent.RollbackBegan(40 * SECOND))
                .end(70_000)
                .history();
        return BuildWitness.objection(history, verdict, 72 * SECOND).map(Entry.Voided::reason);
    }

    @ParameterizedTest
    @CsvSource({
        "Job/hook,     shop:dev, old,  1,  2, true",
        "Job/hook,     shop:dev, new, 11, 12, true",
        "Job/hook,     shop:dev, old, 41, 42, true",
        "ReplicaSet/a, shop:old, old, 12, 20, true",
        "Job/cron,     shop:old, old,  5, 60, true",
        "Job/hook,     shop:dev, new,  1,  2, false",
        "Job/hook,     shop:dev, old, 11, 12, false",
        "Job/hook,     shop:dev, new, 41, 42, false",
        "Job/hook,     shop:dev, published, 11, 12, false",
        "StatefulSet/a, shop:old, old, 0, 99, false",
        "StatefulSet/a, shop:new, new, 15, 99, false"
    })
    void eachStepRunsItsOwnBuilds(String owner, String image, String build, long from, long until, boolean stands) {
        rollOutAndBack();
        ran(owner, image, build, from, until);

        assertThat(objection(Verdict.HELD)).isEqualTo(stands ? Optional.empty() : Optional.of(Reason.WRONG_BUILD));
    }

    @Test
    void aFailureAfterAWrongBuildIsNotTheReleases() {
        rollOutAndBack();
        ran("Job/hook", "shop:dev", "old", 11, 12);

        assertThat(objection(Verdict.BROKEN)).contains(Reason.WRONG_BUILD);
    }

    @Test
    void aBuildThatNeverRanIsNoPassAndNoExcuse() {
        assertThat(objection(Verdict.HELD)).contains(Reason.WRONG_BUILD);
        assertThat(objection(Verdict.BROKEN)).isEmpty();
    }

    @Test
    void aGapInTheWatchCouldHideAHook() {
        rollOutAndBack();
        histories.add(new RunEvent.WatchLost(11 * SECOND, RunEvent.WatchLost.PODS, "reset"));

        assertThat(objection(Verdict.HELD)).contains(Reason.WATCH_GAP);
    }

    private ReleaseEvent.UpgradeMeasured measured() {
        var entries = ReleaseMeter.of(histories.history(), List.of(), 72 * SECOND);
        return (ReleaseEvent.UpgradeMeasured) entries.get(1);
    }

    @Test
    void anOutageThatNeverEndsIsDowntime() {
        histories.ok(0, 150).fail(150, 300).end(30_000);

        assertThat(measured().upgrade().downtime()).isBetween(Duration.ofSeconds(14), Duration.ofSeconds(16));
    }

    @Test
    void downtimeOnASaturatedHostIsNotCertain() {
        histories
                .ok(0, 150)
                .fail(150, 300)
                .add(new Entry.Saturated(14 * SECOND, 25 * SECOND))
                .end(30_000);

        assertThat(measured().upgrade().certainDowntime()).isBetween(Duration.ofSeconds(4), Duration.ofSeconds(6));
    }

    @Test
    void norIsATimeoutAmongItsSlowAnswers() {
        histories
                .ops(0, 170, Outcome.OK, Duration.ofMillis(800))
                .ops(170, 171, Outcome.UNKNOWN, Duration.ofSeconds(1))
                .ops(171, 300, Outcome.OK, Duration.ofMillis(800))
                .add(new Entry.Saturated(10 * SECOND, 30 * SECOND))
                .end(30_000);

        assertThat(measured().upgrade().downtime()).isGreaterThan(Duration.ofMillis(300));
        assertThat(measured().upgrade().certainDowntime()).isZero();
    }

    @Test
    void anOutageOfBothStepsIsDivided() {
        histories
                .ok(0, 300)
                .fail(300, 450)
                .ok(450, 700)
                .add(new ReleaseEvent.RollbackBegan(40 * SECOND))
                .end(70_000);

        assertThat(measured().upgrade().downtime()).isCloseTo(Duration.ofSeconds(10), Duration.ofMillis(300));
        assertThat(measured().rollback().orElseThrow().downtime())
                .isCloseTo(Duration.ofSeconds(5), Duration.ofMillis(300));
    }
}
