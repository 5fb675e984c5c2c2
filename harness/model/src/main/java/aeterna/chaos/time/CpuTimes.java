package aeterna.chaos.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.ToLongFunction;

/**
 * The kernel's cumulative CPU counters, in ticks over all CPUs.
 *
 * @param at when they were read, on the reader's clock
 * @param stolen steal time
 * @param all the total of all states
 */
public record CpuTimes(long at, long stolen, long idle, long all) {
    /** The indices of idle, iowait and steal in the first line of {@code /proc/stat}. */
    private static final int IDLE = 3;

    private static final int WAITING = 4;
    private static final int STEAL = 7;

    /** Reads the counters from a file in the format of {@code /proc/stat}. */
    public static CpuTimes read(Path statistics, long at) throws IOException {
        try (var lines = Files.lines(statistics)) {
            var ticks = Arrays.stream(lines.findFirst().orElse("").split("\\s+"))
                    .skip(1)
                    // The last two columns, guest time, are already included in the others.
                    .limit(STEAL + 1L)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new CpuTimes(
                    at,
                    column(ticks, STEAL),
                    column(ticks, IDLE) + column(ticks, WAITING),
                    Arrays.stream(ticks).sum());
        }
    }

    /** Older kernels have fewer columns. */
    private static long column(long[] ticks, int number) {
        return ticks.length > number ? ticks[number] : 0;
    }

    /** That counter's share of the CPU time since {@code before}. */
    public double share(CpuTimes before, ToLongFunction<CpuTimes> kind) {
        return (double) (kind.applyAsLong(this) - kind.applyAsLong(before)) / (all - before.all);
    }
}
