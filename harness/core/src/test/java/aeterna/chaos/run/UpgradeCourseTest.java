package aeterna.chaos.run;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeUpgrade;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promise is a recovery within 30 s, and the quiet period is 15 s. All times are simulated. */
class UpgradeCourseTest extends RunnerRig {
    private History upgrade(Runnable step) {
        return rig.runner(new FakeTestbed(rig.machines, Set.of(Capability.values())))
                .run(Experiment.that("the fake is upgraded")
                        .steadyWhen(rig.check("everything ready"))
                        .under(rig.service.writes(Histories.writer("PUT /", Duration.ofMillis(100))))
                        .inject(new FakeUpgrade(step, step).untilServed())
                        .promise(Promises.servedAgainWithin(ofSeconds(30))))
                .history();
    }

    @ParameterizedTest
    @CsvSource({"2, 32", "12, 42", "40, 70"})
    void aStepIsObservedForItsWholeLimitAfterItIsComplete(int takes, long observed) {
        var history = upgrade(() -> rig.time.pass(ofSeconds(takes)));

        var rollback = history.removalBegan().orElseThrow();
        var forward = rollback - history.injectedAt().orElseThrow();
        var back = history.began(Phase.READ_BACK).orElseThrow() - rollback;
        assertThat(history.judged().verdict()).isEqualTo(Verdict.HELD);
        assertThat(Duration.ofNanos(forward).toSeconds()).isBetween(observed, observed + 1);
        assertThat(Duration.ofNanos(back).toSeconds()).isBetween(observed, observed + 1);
    }

    @Test
    void anOutageThatBeginsAfterALongStepIsObservedToItsEnd() {
        var history = upgrade(() -> {
            rig.time.pass(ofSeconds(40));
            rig.time.at(rig.time.nanos() + ofSeconds(28).toNanos(), () -> rig.service.fail(ofSeconds(35)));
        });

        assertThat(history.judged().verdict()).isEqualTo(Verdict.BROKEN);
    }
}
