package aeterna.chaos.workload;

import java.time.Duration;
import java.util.Optional;
import org.apache.commons.lang3.ObjectUtils;

/**
 * How the harness lowers request rates to fit the host.
 *
 * @param percent the share of each rate that remains
 * @param longest no client is slowed beyond this request interval; empty for no limit
 * @param declaredRates whether it also applies to the rates that a scenario declares. Those of a user's scenario are kept
 */
public record RateCut(int percent, Optional<Duration> longest, boolean declaredRates) {
    /** The new request interval, which is never shorter. */
    Duration applyTo(Duration interval) {
        var scaled = interval.multipliedBy(100).dividedBy(percent);
        return ObjectUtils.max(interval, ObjectUtils.min(scaled, longest.orElse(scaled)));
    }
}
