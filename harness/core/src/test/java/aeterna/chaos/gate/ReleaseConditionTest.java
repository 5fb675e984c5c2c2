package aeterna.chaos.gate;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.report.VerdictConditions;
import org.junit.jupiter.api.Test;

/** A report names the release that was measured. */
class ReleaseConditionTest {
    private final JudgedTrials before = new JudgedTrials("run-1", "A.a");

    private final JudgedTrials now = new JudgedTrials("run-2", "A.a");

    @Test
    void theGateSaysWhetherItTestedARelease() {
        assertThat(VerdictConditions.release(now.recovered(1).histories())).isEmpty();
        assertThat(VerdictConditions.release(now.release("").recovered(1).histories()))
                .contains("No Aeterna release was tested.");
        assertThat(VerdictConditions.release(before.release("2").recovered(1).histories()))
                .contains("Aeterna 2 was tested.");
    }
}
