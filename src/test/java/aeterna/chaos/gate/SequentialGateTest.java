package aeterna.chaos.gate;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.gate.Slowdown.TimeChange;
import aeterna.chaos.model.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Simulates {@code --trials auto} with fixed seeds, for a gate of 25 experiments with two times each and log-normal noise of 18 %. */
class SequentialGateTest {
    private static final int EXPERIMENTS = 25;

    /** As many as {@code --trials auto} runs without a baseline. */
    private static final int BASELINE_TRIALS = 29;

    /** The default budget, at 90 s a trial. */
    private static final int BUDGET_TRIALS = 30;

    private static final int RUNS = 2_000;

    private final Random random = new Random(1);
    private final Slowdown slowdown = new Slowdown(2 * EXPERIMENTS, GatePolicy.DEFAULT_TOLERANCE, false);
    private long trials;

    private long draw(double factor) {
        return Math.round(factor * 20_000 * Math.exp(0.18 * random.nextGaussian()));
    }

    /** The exit code of one experiment whose first time is slower by that factor, against a new baseline. */
    private int experiment(double factor) {
        var before = Stream.generate(() ->
                        Stream.generate(() -> draw(1)).limit(BASELINE_TRIALS).toList())
                .limit(2)
                .toList();
        var first = new ArrayList<Long>();
        var second = new ArrayList<Long>();
        while (first.size() < BUDGET_TRIALS) {
            trials++;
            first.add(draw(factor));
            second.add(draw(1));
            var changes = List.of(slowdown.of(before.get(0), first), slowdown.of(before.get(1), second));
            if (changes.contains(TimeChange.SLOWER_MEDIAN) || changes.contains(TimeChange.SLOWER_TAIL)) {
                return 1;
            }
            if (!changes.contains(TimeChange.UNDECIDED)) {
                return 0;
            }
        }
        return 3;
    }

    private int unchangedGate() {
        var codes = Stream.generate(() -> experiment(1)).limit(EXPERIMENTS).toList();
        return codes.contains(1) ? 1 : codes.contains(3) ? 3 : 0;
    }

    private static double share(List<Integer> codes, int code) {
        return (double) codes.stream().filter(one -> one == code).count() / codes.size();
    }

    @Test
    void aSlowdownOfThirtyPercentIsFoundInFourRunsOfFive() {
        var codes = Stream.generate(() -> experiment(1.3)).limit(RUNS).toList();
        assertThat(share(codes, 1)).as("found").isGreaterThanOrEqualTo(0.8);
        assertThat(share(codes, 0)).as("passed").isLessThan(0.1);
        assertThat((double) trials / RUNS).as("trials").isLessThan(15);
    }

    @Test
    void aWholeGateRaisesAFalseAlarmInAtMostOneRunOfAHundred() {
        var codes = Stream.generate(this::unchangedGate).limit(RUNS).toList();
        assertThat(share(codes, 1)).as("false alarms").isLessThanOrEqualTo(0.01);
        assertThat(share(codes, 0)).as("passed").isGreaterThan(0.95);
        assertThat((double) trials / RUNS / EXPERIMENTS).as("trials").isLessThan(8);
    }

    @Test
    void theWholePathFromHistoriesToTheExitCodeFindsItToo() {
        var codes = Stream.generate(this::slowerHistories).limit(200).toList();
        assertThat(share(codes, 1)).isGreaterThanOrEqualTo(0.8);
    }

    private int slowerHistories() {
        var before = new JudgedTrials("run-1", "A.a").limit(100);
        do {
            before.recovered(draw(1));
        } while (!new Series(before.histories()).decided());
        assertThat(before.histories()).hasSize(BASELINE_TRIALS);
        var policy = new GatePolicy(Baseline.of(before.histories()));
        var now = new JudgedTrials("run-2", "A.a").limit(100);
        do {
            now.recovered(draw(1.3));
        } while (now.histories().size() < BUDGET_TRIALS && !policy.decided(new Series(now.histories())));
        return policy.compare(now.histories(), List.of("A.a")).exitCode();
    }
}
