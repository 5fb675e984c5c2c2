package aeterna.chaos.workload;

import java.time.Duration;
import java.util.Optional;
import org.apache.commons.lang3.ObjectUtils;

/**
 * How the harness lowers request rates to fit the host.
 *
 * @param percent the least share of each rate that remains
 * @param longest no client is slowed beyond this request interval; empty for no limit
 * @param declaredRates whether it also applies to the rates that a scenario declares. Those of a user's scenario are kept
 */
public record RateCut(int percent, Optional<Duration> longest, boolean declaredRates) {
    /**
     * A slower client is lowered less, because the slowest one sets the length of the observation: its window has 100 requests. At half
     * the rates, that window takes 30 s, like the usual promise.
     */
    private static final Duration SLOWEST_SCALED = Duration.ofMillis(150);

    /** The new request interval, which is never shorter. */
    Duration applyTo(Duration interval) {
        var scaled = ObjectUtils.min(interval, SLOWEST_SCALED).multipliedBy(100).dividedBy(percent);
        return ObjectUtils.max(interval, ObjectUtils.min(scaled, longest.orElse(scaled)));
    }
}
