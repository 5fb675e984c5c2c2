package aeterna.chaos.doctor;

import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;

/** Times a fixed computation on one CPU. Baselines store the result, so the computation must not change. */
final class CpuBenchmark {
    /** The computation is timed in slices of under 0.1 ms. Many of them run without an interrupt, even on a busy host. */
    static final int SLICES = 1_000;

    private static final int STEPS_PER_SLICE = 52_500;
    private static final int SAMPLES = 3_000;

    private final Timekeeper time;
    private final LongUnaryOperator slice;

    /** A field, so that the compiler cannot remove the computation. */
    private long value = 1;

    CpuBenchmark(Timekeeper time, LongUnaryOperator slice) {
        this.time = time;
        this.slice = slice;
    }

    /** Extrapolates from a fast sample. Slow ones were interrupted or interpreted, and the fastest may have had a clock boost. */
    Duration run() {
        var nanos = new long[SAMPLES];
        for (var sample = 0; sample < SAMPLES; sample++) {
            var began = time.nanos();
            value = slice.applyAsLong(value);
            nanos[sample] = time.nanos() - began;
        }
        Arrays.sort(nanos);
        return Duration.ofNanos(nanos[SAMPLES / 100] * SLICES);
    }

    /** Each instruction needs the result of the previous one, and none can be fused. So every JIT tier takes the same time. */
    static long compute(long seed) {
        var result = seed;
        for (var step = 0; step < STEPS_PER_SLICE; step++) {
            result = (result * result) ^ 0x5DEECE6;
        }
        return result;
    }
}
