package aeterna.chaos.workload;

import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * The rule that tells lag from loss. Missing writes are lagging until none of them has arrived for {@link LedgerReader#LAG}, plus the
 * pause that the writer made before the next one. Not thread-safe.
 */
public final class Arrivals {
    private long lastMissing = Long.MAX_VALUE;
    private long lastArrival = Long.MIN_VALUE;

    /** Notes that a missing write has arrived, or that the wait begins. */
    public void arrived(long at) {
        lastArrival = at;
    }

    /**
     * Whether what a read missed may still arrive.
     *
     * @param began when that read began
     * @param pause see {@link #pause}; asked only if it matters
     */
    public boolean awaited(long began, LongSupplier pause) {
        var overdue = began - LedgerReader.LAG.toNanos();
        return overdue < lastArrival || overdue - pause.getAsLong() < lastArrival;
    }

    /**
     * Takes the result of a read that lasted from {@code began} until {@code ended}, and says whether to read again.
     *
     * @param missing how many acknowledged writes have not been seen yet
     */
    boolean lagging(long missing, long pause, long began, long ended) {
        if (missing != lastMissing) {
            lastMissing = missing;
            arrived(ended);
        }
        return missing > 0 && awaited(began, () -> pause);
    }

    /** The same for keys that are written once, with the time of each acknowledgement. */
    boolean lagging(Map<String, Long> acknowledged, Set<String> missing, long began, long ended) {
        var newest = acknowledged.entrySet().stream()
                .filter(write -> !missing.contains(write.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(Long.MIN_VALUE);
        return lagging(missing.size(), pause(newest, missing.stream().mapToLong(acknowledged::get)), began, ended);
    }

    /**
     * The time from the newest visible write to the next missing one. A replica with a constant lag repeats each pause between the
     * writes, such as an outage.
     *
     * @param newest when the newest visible write was acknowledged; {@link Long#MIN_VALUE} if none is visible
     * @param missing when each missing write was acknowledged
     */
    public static long pause(long newest, LongStream missing) {
        return newest == Long.MIN_VALUE
                ? 0
                : missing.filter(at -> at > newest).map(at -> at - newest).min().orElse(0);
    }
}
