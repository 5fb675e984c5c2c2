package aeterna.chaos.mutation;

import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.PromiseRecord;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.trials.RoundRules;
import aeterna.chaos.trials.StackVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.GammaDistribution;

/**
 * Runs the real gate and its trial rule on times that are drawn from a baseline's noise. Each run gets a new baseline with as many
 * trials as the measured one. The noise is taken to be the host's, so a drawn time above its limit is excused if the fastest measured time
 * would have kept the limit. Any other miss is BROKEN, which is expected only if the measured experiment was BROKEN.
 *
 * @param durations how long one trial of each experiment takes
 */
public record GateSimulation(Baseline measured, NoiseModel noise, Function<String, Duration> durations) {
    private static final String RECOVERY = "recoveryTime";
    private static final String SLOW_HOST = "slow-host.json";

    /** Trials of the group {@code gate} on two slow, shared CPUs. */
    public static Baseline slowHost() {
        try (var in = GateSimulation.class.getResourceAsStream(SLOW_HOST)) {
            return Baseline.parse(SLOW_HOST, in.readAllBytes());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** How a time is drawn. A few trials do not show the shape of a distribution, so there are two. */
    public enum NoiseModel {
        /** A gamma distribution with the measured mean and variance, which is skewed towards slow times. */
        GAMMA,
        /** One of the measured times with some jitter, which keeps separate modes and outliers. */
        RESAMPLED
    }

    /** The exit codes of the simulated runs, and their durations in ascending order. */
    public record SimulatedGates(List<Integer> exitCodes, List<Duration> durations) {
        /** The share of the runs with that exit code. */
        public double share(int exitCode) {
            return (double) Collections.frequency(exitCodes, exitCode) / exitCodes.size();
        }

        /** The duration that this share of the runs did not exceed. */
        public Duration duration(double share) {
            return Quantile.LOWER.of(durations, share);
        }
    }

    /** The experiments that promise a promotion and a recovery time. */
    public List<String> failovers() {
        return measured.scenarios().entrySet().stream()
                .filter(one -> one.getValue().promises().keySet().containsAll(List.of("promotion", RECOVERY)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Simulates whole gates in which the recovery of those experiments takes that much longer. */
    public SimulatedGates run(int runs, long seed, Collection<String> slower, Duration by) {
        var random = new Random(seed);
        return gates(
                runs,
                () -> new GatePolicy(redrawn(random)),
                (name, version, attempt, elapsed) ->
                        trial("release", name, attempt, slower.contains(name) ? by : Duration.ZERO, 1, random));
    }

    /**
     * The same with a reference in place of the baseline.
     *
     * @param drift the share by which all times grow in each hour of the run
     */
    public SimulatedGates against(int runs, long seed, Collection<String> slower, Duration by, double drift) {
        var random = new Random(seed);
        var policy = new GatePolicy(measured).against("reference", List.of());
        return gates(
                runs,
                () -> policy,
                (name, version, attempt, elapsed) -> trial(
                        "release",
                        name,
                        attempt,
                        version == StackVersion.RELEASE && slower.contains(name) ? by : Duration.ZERO,
                        1 + drift * elapsed.toSeconds() / 3_600,
                        random));
    }

    private SimulatedGates gates(int runs, Supplier<GatePolicy> policies, SimulatedStage.TrialScript source) {
        var usually = new TreeMap<String, Duration>();
        measured.scenarios().keySet().forEach(name -> usually.put(name, durations.apply(name)));
        var codes = new ArrayList<Integer>();
        var took = new ArrayList<Duration>();
        for (var run = 0; run < runs; run++) {
            var policy = policies.get();
            var stage = new SimulatedStage(usually, source);
            stage.run(new RoundRules(policy, 1, Optional.of(Duration.ofDays(1)), true), usually, Optional.empty());
            codes.add(stage.result(policy).exitCode());
            took.add(stage.elapsed());
        }
        Collections.sort(took);
        return new SimulatedGates(codes, took);
    }

    private Baseline redrawn(Random random) {
        var histories = new ArrayList<History>();
        measured.scenarios().forEach((name, scenario) -> {
            for (var number = 1; number <= Math.max(1, scenario.trials().of()); number++) {
                histories.add(
                        trial("baseline", name, new Trial(number, Trial.OPEN_ENDED, 1), Duration.ZERO, 1, random));
            }
        });
        return Baseline.of(histories);
    }

    private History trial(String run, String name, Trial trial, Duration delay, double factor, Random random) {
        var findings = new ArrayList<Finding>();
        var mayBreak = new ArrayList<String>();
        measured.scenarios().get(name).promises().forEach((id, promise) -> {
            if (!promise.measuredMs().isEmpty() && Double.isFinite(promise.limitMillis())) {
                var time = Duration.ofMillis(Math.round(factor * draw(promise.measuredMs(), random)));
                findings.add(finding(id, promise, time, id.equals(RECOVERY) ? delay : Duration.ZERO));
                if (measured.scenarios().get(name).verdict() == Verdict.BROKEN
                        && promise.trials().kept() < promise.trials().of()) {
                    mayBreak.add(id);
                }
            }
        });
        var expected = mayBreak.isEmpty()
                ? Expectation.held()
                : new Expectation(Expectation.Word.EITHER, "measured", mayBreak, Map.of(), List.of(), Map.of());
        var setting = new Setting(
                run,
                name,
                trial,
                1,
                measured.provider(),
                measured.topology(),
                measured.profile(),
                new TreeMap<>(),
                expected,
                List.of());
        var entries = new ArrayList<Entry>();
        entries.add(new Entry.Began(0, Instant.EPOCH, setting, name, "simulated", Hold.oneShot(), List.of()));
        entries.addAll(findings);
        var verdicts = findings.stream().map(Finding::verdict).toList();
        entries.add(new Entry.Judged(
                1,
                Stream.of(Verdict.BROKEN, Verdict.VOID)
                        .filter(verdicts::contains)
                        .findFirst()
                        .orElse(Verdict.HELD),
                "simulated"));
        return new History(entries);
    }

    private static Finding finding(String id, PromiseRecord promise, Duration drawn, Duration delay) {
        var time = drawn.plus(delay);
        var limit = Duration.ofMillis(Math.round(promise.limitMillis()));
        var late = time.compareTo(limit) > 0;
        var finding = new Finding(
                promise.text(),
                late ? Verdict.BROKEN : Verdict.HELD,
                Optional.of(limit),
                Optional.of(time),
                Duration.ZERO,
                "simulated",
                List.of(),
                id,
                late ? Reason.LATE : Reason.NONE);
        var fastest = delay.plusMillis(Collections.min(promise.measuredMs()));
        return late && fastest.compareTo(limit) <= 0 ? finding.voidedBy(Reason.CPU_STARVED, "simulated") : finding;
    }

    private double draw(List<Long> times, Random random) {
        var mean = times.stream().mapToLong(Long::longValue).average().orElseThrow();
        var squares = times.stream()
                .mapToDouble(time -> (time - mean) * (time - mean))
                .sum();
        if (squares == 0) {
            return mean;
        }
        var variance = squares / (times.size() - 1);
        return switch (noise) {
            case GAMMA ->
                GammaDistribution.of(mean * mean / variance, variance / mean)
                        .createSampler(random::nextLong)
                        .sample();
            // The jitter adds the variance that resampling loses.
            case RESAMPLED ->
                Math.max(
                        0,
                        times.get(random.nextInt(times.size()))
                                + random.nextGaussian() * Math.sqrt(variance / times.size()));
        };
    }
}
