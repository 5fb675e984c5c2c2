package aeterna.chaos.bench;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeFloorTest {
    private static final long SECOND = 1_000_000_000L;

    private final History withoutFault =
            new History(List.of(Histories.began(), new RunEvent.Prepared(0, Activity.DEPLOY, ofSeconds(15))));

    @Test
    void waitsBeyondTheBaselineAndTheQuietTimeDoNotCount() {
        var upgrade = new History(List.of(
                Histories.began(),
                Histories.injecting(50 * SECOND),
                new Entry.InjectionDone(62 * SECOND),
                new ReleaseEvent.RollbackBegan(100 * SECOND),
                new Entry.Healed(111 * SECOND)));

        assertThat(UpgradeFloor.of(List.of(withoutFault, upgrade))).contains(ofSeconds(15 + 10 + 12 + 15 + 11 + 15));
    }

    @Test
    void anErrorRateNeedsItsPeriodAfterEachStep() {
        var upgrade = new History(List.of(
                Histories.began(),
                new Entry.ClientBegan(0, Histories.writer("writer", ofMillis(100))),
                Histories.injecting(50 * SECOND),
                new Entry.InjectionDone(62 * SECOND),
                new ReleaseEvent.RollbackBegan(100 * SECOND),
                new Entry.Healed(111 * SECOND),
                Finding.of(Promises.errorRateAtMost(0.01), Verdict.HELD, "no request failed")));

        assertThat(UpgradeFloor.of(List.of(upgrade))).contains(ofSeconds(10 + 12 + 30 + 11 + 30));
    }

    @Test
    void anUpgradeWithoutARollbackHasNone() {
        assertThat(UpgradeFloor.of(List.of(withoutFault))).isEmpty();
    }
}
