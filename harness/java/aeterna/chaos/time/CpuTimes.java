package aeterna.chaos.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.ToLongFunction;

/**
 * What the kernel has counted so far, in ticks of all processors.
 *
 * @param at when, by the clock of the process that asked
 * @param stolen what the machine's own host gave to others
 * @param all whatever it was for
 */
public record CpuTimes(long at, long stolen, long idle, long all) {
    /** The columns of the first line, after its name, that count idle time, idle time with a disk at work, and stolen time. */
    private static final int IDLE = 3;

    private static final int WAITING = 4;
    private static final int STEAL = 7;

    /**
     * What has passed so far.
     *
     * @param statistics the kernel's, {@code /proc/stat}
     */
    public static CpuTimes read(Path statistics, long at) throws IOException {
        try (var lines = Files.lines(statistics)) {
            var ticks = Arrays.stream(lines.findFirst().orElse("").split("\\s+"))
                    .skip(1)
                    // Guests' time, the last two, is counted among the others already.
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

    /** Older kernels have fewer. */
    private static long column(long[] ticks, int number) {
        return ticks.length > number ? ticks[number] : 0;
    }

    /** How much of the time since then was of that kind. */
    public double share(CpuTimes before, ToLongFunction<CpuTimes> kind) {
        return (double) (kind.applyAsLong(this) - kind.applyAsLong(before)) / (all - before.all);
    }
}
