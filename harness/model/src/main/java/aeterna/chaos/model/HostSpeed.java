package aeterna.chaos.model;

import java.util.Locale;
import java.util.Optional;

/**
 * The measured speed of the machine that runs a testbed.
 *
 * @param cpus the CPUs that Docker has
 * @param freeCpus how many of them other programs leave to the testbed and the harness; empty if it could not be measured
 * @param benchmarkMs how long one CPU takes for a fixed computation
 */
public record HostSpeed(int cpus, Optional<Double> freeCpus, long benchmarkMs) {
    /** The gate's default margin is this much of a recovery that takes half of its limit. */
    private static final double MAX_BENCHMARK_RATIO = 1.2;

    /** As a share of all CPUs. It is midway between a quiet host and one that has lost half of its CPUs. */
    private static final double MAX_FREE_DIFFERENCE = 0.25;

    public HostSpeed {
        if (cpus < 1
                || benchmarkMs < 1
                || freeCpus.filter(free -> free < 0 || free > cpus).isPresent()) {
            throw new IllegalArgumentException("invalid host speed: " + text(cpus, freeCpus, benchmarkMs));
        }
    }

    /** Whether times from the two hosts can be compared. A faster host is unlike too, because it would hide a slowdown. */
    public boolean isLike(HostSpeed other) {
        var freeDifference = freeCpus.flatMap(free -> other.freeCpus.map(others -> Math.abs(free - others)));
        return cpus == other.cpus
                && Math.max(benchmarkMs, other.benchmarkMs)
                        <= MAX_BENCHMARK_RATIO * Math.min(benchmarkMs, other.benchmarkMs)
                && freeDifference.orElse(0.0) <= MAX_FREE_DIFFERENCE * cpus;
    }

    /** Such as {@code 2 CPUs, 1.9 free, benchmark 66 ms}. */
    @Override
    public String toString() {
        return text(cpus, freeCpus, benchmarkMs);
    }

    private static String text(int cpus, Optional<Double> freeCpus, long benchmarkMs) {
        return cpus + (cpus == 1 ? " CPU, " : " CPUs, ")
                + freeCpus.map(free -> String.format(Locale.ROOT, "%.1f free", free))
                        .orElse("load unknown")
                + ", benchmark " + benchmarkMs + " ms";
    }
}
