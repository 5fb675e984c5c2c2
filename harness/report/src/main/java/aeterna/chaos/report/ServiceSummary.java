package aeterna.chaos.report;

import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.ServiceLevels;
import java.time.Duration;
import java.util.Optional;

/**
 * The {@link ServiceLevels} of one attempt in {@code summary.json}.
 *
 * @param recoveryTimeMs a lower bound unless {@code recovered}
 * @param failedShare from 0 to 1
 * @param baselineMs how long the clients were observed before the fault
 * @param observedMs how long they were observed after it
 */
public record ServiceSummary(
        long recoveryTimeMs,
        boolean recovered,
        long totalDowntimeMs,
        int requests,
        int failed,
        double failedShare,
        LatencySummary latencyBefore,
        LatencySummary latencyDuring,
        LatencySummary latencyAfter,
        long baselineMs,
        long observedMs) {
    /** Milliseconds with fractions, because many answers take less than one; null without any answer. */
    public record LatencySummary(int answers, Double p50Ms, Double p99Ms) {
        static LatencySummary of(ServiceLevels.Latency latency) {
            return latency.answers() == 0
                    ? new LatencySummary(0, null, null)
                    : new LatencySummary(latency.answers(), fractional(latency.p50()), fractional(latency.p99()));
        }

        private static double fractional(Duration time) {
            return Math.round(time.toNanos() / 1e3) / 1e3;
        }
    }

    /** Empty if no fault was injected, and for formats 1 and 2. */
    static Optional<ServiceSummary> of(History history) {
        return levels(history)
                .map(levels -> new ServiceSummary(
                        Summary.millis(levels.recoveryTime()),
                        levels.recovered(),
                        Summary.millis(levels.totalDowntime()),
                        levels.requests(),
                        levels.failed(),
                        levels.failedShare(),
                        LatencySummary.of(levels.before()),
                        LatencySummary.of(levels.during()),
                        LatencySummary.of(levels.after()),
                        Summary.millis(baseline(levels)),
                        Summary.millis(levels.observed())));
    }

    /** The recorded figures. They are never computed here, so that a stored history is not judged by later rules. */
    public static Optional<ServiceLevels> levels(History history) {
        return history.last(RunEvent.ServiceMeasured.class).map(RunEvent.ServiceMeasured::levels);
    }

    public static Duration baseline(ServiceLevels levels) {
        return Duration.ofNanos(levels.observedFrom() - levels.baselineFrom());
    }
}
