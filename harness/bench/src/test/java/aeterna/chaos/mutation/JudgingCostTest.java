package aeterna.chaos.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JudgingCostTest {
    private long nanos;
    private int calls;

    @ParameterizedTest
    @ValueSource(ints = {10, 13, 100})
    void aMachineThatChangesItsSpeedDoesNotChangeTheRatio(int ratio) {
        assertThat(JudgingCost.ratio(() -> work(1), () -> work(ratio), () -> nanos))
                .isCloseTo(ratio, withinPercentage(1));
    }

    /** The machine gets steadily slower, and is sometimes three times as slow or as fast for a moment. */
    private void work(int amount) {
        calls++;
        var slowness = calls % 61 == 6 ? 9 : calls % 83 == 17 ? 1 : 3;
        nanos += amount * (1000L + 10L * calls) * slowness;
    }
}
