package aeterna.chaos.gate;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.gate.Slowdown.TimeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How often it is wrong, by simulation of whole gates with fixed seeds. */
class SlowdownTest {
    /** As many as ten scenarios with two times each have. */
    private static final int COMPARISONS = 20;

    private static final int GATES = 1_000;

    /** Recovery times in milliseconds, as timers and noise make them. */
    private enum Shape {
        LOG_NORMAL,
        ANYWHERE_WITHIN_A_TIMER,
        WITH_A_LONG_TAIL,
        SLOW_NOW_AND_THEN,
        MOSTLY_UNNOTICED;

        double draw(Random random) {
            return switch (this) {
                case LOG_NORMAL -> 3_000 * Math.exp(0.1 * random.nextGaussian());
                case ANYWHERE_WITHIN_A_TIMER -> 2_000 + 13_000 * random.nextDouble();
                case WITH_A_LONG_TAIL -> 2_000 - 1_500 * Math.log(1 - random.nextDouble());
                case SLOW_NOW_AND_THEN ->
                    (random.nextInt(10) == 0 ? 11_000 : 2_000) * (1 + 0.03 * random.nextGaussian());
                case MOSTLY_UNNOTICED -> random.nextInt(10) < 7 ? 0 : 50 + 350 * random.nextDouble();
            };
        }
    }

    private static List<Long> times(int trials, DoubleSupplier draw) {
        return Stream.generate(() -> Math.round(draw.getAsDouble()))
                .limit(trials)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static boolean slower(TimeChange change) {
        return change == TimeChange.SLOWER_MEDIAN || change == TimeChange.SLOWER_TAIL;
    }

    private static int falseAlarms(Shape shape, int before, int now) {
        var random = new Random(8);
        var slowdown = new Slowdown(COMPARISONS, 0.3, false);
        DoubleSupplier draw = () -> shape.draw(random);
        var alarms = 0;
        for (var gate = 0; gate < GATES; gate++) {
            var alarm = false;
            for (var i = 0; i < COMPARISONS; i++) {
                alarm |= slower(slowdown.of(times(before, draw), times(now, draw)));
            }
            alarms += alarm ? 1 : 0;
        }
        return alarms;
    }

    @ParameterizedTest
    @EnumSource
    void aWholeGateRaisesAFalseAlarmInLessThanOneOfAHundredRuns(Shape shape) {
        assertThat(falseAlarms(shape, 5, 5)).as("5 trials against 5").isLessThan(GATES / 100);
        assertThat(falseAlarms(shape, 12, 5)).as("5 trials against 12").isLessThan(GATES / 100);
        assertThat(falseAlarms(shape, 12, 4)).as("too few trials").isZero();
    }

    @Test
    void theDetectableSlowdownIsFoundInFourRunsOfFive() {
        var random = new Random(9);
        var slowdown = new Slowdown(COMPARISONS, 0.3, false);
        DoubleSupplier draw = () -> 20_000 * Math.exp(0.18 * random.nextGaussian());
        var detectable = DoubleStream.generate(() -> slowdown.detectable(times(29, draw), times(10, draw)))
                .limit(200)
                .average()
                .orElseThrow();
        var found = Stream.generate(() ->
                        slowdown.of(times(29, draw), times(10, () -> (1 + detectable) * draw.getAsDouble())))
                .limit(GATES)
                .filter(SlowdownTest::slower)
                .count();
        assertThat((double) found / GATES).isBetween(0.75, 0.85);
    }

    @Test
    void whatIsFasterOrTooLittleSlowerIsNoSlowdown() {
        var slowdown = new Slowdown(1, 0.3, false);
        var before = times(20, () -> 3_000);
        assertThat(slowdown.of(before, times(20, () -> 2_000))).isEqualTo(TimeChange.WITHIN_TOLERANCE);
        assertThat(slowdown.of(before, times(20, () -> 3_200))).isEqualTo(TimeChange.WITHIN_TOLERANCE);
        assertThat(slowdown.of(before, times(20, () -> 3_500))).isEqualTo(TimeChange.SLOWER_MEDIAN);
        assertThat(slowdown.of(times(5, () -> 0), times(5, () -> 100))).isEqualTo(TimeChange.WITHIN_TOLERANCE);
        assertThat(slowdown.of(times(999, () -> 3_000), times(999, () -> 3_500)))
                .isEqualTo(TimeChange.SLOWER_MEDIAN);
    }

    @Test
    void aSlowerTailFailsAlthoughTheMedianIsTheSame() {
        var slowdown = new Slowdown(COMPARISONS, 0.3, false);
        var before = times(29, () -> 5_000);
        var now = times(12, () -> 5_000);
        now.add(29_000L);
        assertThat(slowdown.of(before, now)).isEqualTo(TimeChange.UNDECIDED);
        now.addAll(times(6, () -> 29_000));
        assertThat(slowdown.of(before, now)).isEqualTo(TimeChange.SLOWER_TAIL);
    }

    @Test
    void theRankTestIsExact() {
        var low = new double[] {1, 2, 3, 4, 5};
        var high = new double[] {6, 7, 8, 9, 10};
        // 252 orders of five and five; of the 70 of four and four, four have two pairs or fewer the wrong way round.
        assertThat(RankSum.chance(low, high)).isEqualTo(1 / 252.0, Offset.offset(1e-12));
        assertThat(RankSum.chance(high, low)).isEqualTo(1.0, Offset.offset(1e-12));
        assertThat(RankSum.chance(new double[] {1, 2, 3, 6}, new double[] {4, 5, 7, 8}))
                .isEqualTo(4 / 70.0, Offset.offset(1e-12));
        assertThat(RankSum.chance(new double[] {1, 1}, new double[] {1, 1})).isEqualTo(1.0, Offset.offset(1e-12));
    }
}
