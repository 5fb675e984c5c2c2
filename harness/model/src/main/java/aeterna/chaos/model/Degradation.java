package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.util.ArrayList;
import org.apiguardian.api.API;

/**
 * Latency, packet loss and a bandwidth limit to apply to a network.
 *
 * @param latency the delay added in each direction, 0 to 10 seconds
 * @param jitter the variation of the delay, from zero to {@code latency}
 * @param lossPercent the packet loss, 0 to 100
 * @param kilobitsPerSecond the bandwidth of each node, at least 8; zero for no limit
 */
@API(status = STABLE)
public record Degradation(Duration latency, Duration jitter, double lossPercent, int kilobitsPerSecond) {
    private static final Duration LONGEST = Duration.ofSeconds(10);

    /** The latency for a single pod: noticeable to clients, and well below the witness's timeout of 500 ms. */
    public static final Degradation LATE_POD = new Degradation(Duration.ofMillis(100), Duration.ZERO, 0, 0);

    /** The packet loss for a single pod: high enough to verify with a few dozen connections. */
    public static final Degradation LOSSY_POD = loss(30);

    /** @throws IllegalArgumentException when a number is out of its range, or nothing is degraded */
    public Degradation {
        require(!latency.isNegative() && latency.compareTo(LONGEST) <= 0, "a latency of 0 to 10 s");
        require(!jitter.isNegative() && jitter.compareTo(latency) <= 0, "a jitter no greater than the latency");
        require(lossPercent >= 0 && lossPercent <= 100, "a packet loss of 0 to 100 %");
        require(kilobitsPerSecond == 0 || kilobitsPerSecond >= 8, "a bandwidth of at least 8 kbit/s");
        require(
                !latency.isZero() || lossPercent > 0 || kilobitsPerSecond > 0,
                "latency, packet loss or a bandwidth limit");
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new IllegalArgumentException("a network degradation needs " + what);
        }
    }

    /** Adds that latency in each direction, with 10 % jitter. */
    public static Degradation latency(Duration latency) {
        return new Degradation(latency, latency.dividedBy(10), 0, 0);
    }

    /** Drops that percentage of the packets. */
    public static Degradation loss(double percent) {
        return new Degradation(Duration.ZERO, Duration.ZERO, percent, 0);
    }

    /** Limits the bandwidth of each node. */
    public static Degradation bandwidth(int kilobitsPerSecond) {
        return new Degradation(Duration.ZERO, Duration.ZERO, 0, kilobitsPerSecond);
    }

    @Override
    public String toString() {
        var parts = new ArrayList<String>();
        if (!latency.isZero()) {
            parts.add(latency.toMillis() + " ms latency" + (jitter.isZero() ? "" : " ±" + jitter.toMillis() + " ms"));
        }
        if (lossPercent > 0) {
            parts.add((lossPercent == Math.rint(lossPercent)
                            ? Long.toString(Math.round(lossPercent))
                            : Double.toString(lossPercent))
                    + " % packet loss");
        }
        if (kilobitsPerSecond > 0) {
            parts.add(kilobitsPerSecond + " kbit/s");
        }
        return String.join(", ", parts);
    }
}
