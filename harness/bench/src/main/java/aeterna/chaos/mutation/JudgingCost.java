package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.errorRateAtMost;
import static aeterna.chaos.check.Promises.latencyAtMost;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.check.Promises.totalDowntimeAtMost;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.check.ServiceMeter;
import aeterna.chaos.model.History;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.function.LongSupplier;

/** Measures how the time to judge a history grows with its length. */
public final class JudgingCost {
    /** The most that ten times the length may cost. */
    public static final double MOST = 12;

    private static final int SECONDS = 200;
    private static final int ROUNDS = 21;

    private JudgingCost() {}

    /** The time for a history ten times as long, divided by that for the short one; in CPU time of this thread. */
    public static double ratio(SimulatedRuns runs) {
        var experiment = Experiment.that("judging is linear")
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofSeconds(60)),
                        noAcknowledgedWriteLost(),
                        totalDowntimeAtMost(ofSeconds(30)),
                        errorRateAtMost(0.01),
                        latencyAtMost(99, ofSeconds(1)));
        var brief = noisy(runs, SECONDS);
        var extended = noisy(runs, 10 * SECONDS);
        return ratio(
                () -> judge(experiment, brief),
                () -> judge(experiment, extended),
                ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    /**
     * The median of several rounds. Even CPU time varies with the JIT compiler's progress and with other programs, so each round
     * compares equal amounts of work side by side: the long history between five short ones before and five after.
     */
    static double ratio(Runnable brief, Runnable extended, LongSupplier nanos) {
        var ratios = new double[ROUNDS];
        for (var round = 0; round < ROUNDS; round++) {
            var before = time(brief, 5, nanos);
            var once = time(extended, 1, nanos);
            ratios[round] = 10.0 * once / (before + time(brief, 5, nanos));
        }
        Arrays.sort(ratios);
        return ratios[ROUNDS / 2];
    }

    /** A flapping service with stray errors, on a machine that stalls the prober and makes tasks wait. */
    private static History noisy(SimulatedRuns runs, int seconds) {
        return runs.trials(1, simulation -> {
                    simulation
                            .with(usual -> usual.timeout(ofSeconds(seconds - 10L)))
                            .busy(0, seconds, 0.1)
                            .store()
                            .refuses(When.cycling(3, 7).or(When.after(0).and(When.oneIn(25))));
                    for (var second = 5; second < seconds; second += 10) {
                        simulation.proberStalls(second, ofMillis(300));
                    }
                })
                .get(0);
    }

    private static void judge(Experiment experiment, History history) {
        Runner.judge(experiment, history);
        ServiceMeter.of(history);
    }

    private static long time(Runnable work, int times, LongSupplier nanos) {
        var began = nanos.getAsLong();
        for (var i = 0; i < times; i++) {
            work.run();
        }
        return nanos.getAsLong() - began;
    }
}
