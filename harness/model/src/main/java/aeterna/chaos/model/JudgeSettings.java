package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The thresholds for observing and judging an experiment; {@code docs/reference/judging.md} explains each.
 *
 * @param window the shortest interval in which bad requests are counted
 * @param errorBudget the share of a window's requests that may be bad, above 0 and below 1; one bad request is always allowed
 * @param quiet how long every window must be within budget before the observation ends
 * @param baseline how long the clients must be within budget before the fault
 * @param slowFactor the median or lasting p90 latency at the end is too slow if it is above this multiple of the baseline's
 * @param slowMargin and also above the baseline's plus this margin
 * @param cpuExcuse the largest share of an outage that waiting for a CPU can excuse, from 0 to 1
 * @param lag for how long after its acknowledgement a read may miss a key
 */
@API(status = STABLE)
public record JudgeSettings(
        Duration window,
        double errorBudget,
        Duration quiet,
        Duration baseline,
        double slowFactor,
        Duration slowMargin,
        double cpuExcuse,
        Duration lag) {
    private static final Duration DEFAULT_LAG = Duration.ofSeconds(5);

    public static final JudgeSettings DEFAULT = new JudgeSettings(
            Duration.ofSeconds(10),
            0.01,
            Duration.ofSeconds(15),
            Duration.ofSeconds(10),
            10,
            Duration.ofMillis(250),
            1);

    /** @throws IllegalArgumentException when a number is out of its range */
    public JudgeSettings {
        require(window.compareTo(Duration.ZERO) > 0, "window must be above zero");
        require(errorBudget > 0 && errorBudget < 1, "errorBudget must be above 0% and below 100%");
        require(!quiet.isNegative(), "quiet must not be negative");
        require(!baseline.isNegative(), "baseline must not be negative");
        require(slowFactor >= 1, "slowFactor must be 1 or more");
        require(!slowMargin.isNegative(), "slowMargin must not be negative");
        require(cpuExcuse >= 0 && cpuExcuse <= 1, "cpuExcuse must be from 0% to 100%");
        require(!lag.isNegative(), "lag must not be negative");
    }

    /** With the default lag. */
    public JudgeSettings(
            Duration window,
            double errorBudget,
            Duration quiet,
            Duration baseline,
            double slowFactor,
            Duration slowMargin,
            double cpuExcuse) {
        this(window, errorBudget, quiet, baseline, slowFactor, slowMargin, cpuExcuse, DEFAULT_LAG);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** That client's window: long enough for one bad request to fit into the budget. */
    @API(status = INTERNAL)
    public Duration window(Client client) {
        return Collections.max(List.of(window, client.spacing().multipliedBy(Math.round(1 / errorBudget))));
    }

    /** How many of that client's requests may be bad in one window; at least 1. */
    @API(status = INTERNAL)
    public int allowed(Client client) {
        return (int) Math.max(1, errorBudget * window(client).dividedBy(client.spacing()));
    }

    /** How long that client must be within budget before the observation ends: at least one of its windows. */
    @API(status = INTERNAL)
    public Duration quiet(Client client) {
        return Collections.max(List.of(quiet, window(client)));
    }

    public JudgeSettings withWindow(Duration other) {
        return new JudgeSettings(other, errorBudget, quiet, baseline, slowFactor, slowMargin, cpuExcuse, lag);
    }

    public JudgeSettings withErrorBudget(double other) {
        return new JudgeSettings(window, other, quiet, baseline, slowFactor, slowMargin, cpuExcuse, lag);
    }

    public JudgeSettings withQuiet(Duration other) {
        return new JudgeSettings(window, errorBudget, other, baseline, slowFactor, slowMargin, cpuExcuse, lag);
    }

    public JudgeSettings withBaseline(Duration other) {
        return new JudgeSettings(window, errorBudget, quiet, other, slowFactor, slowMargin, cpuExcuse, lag);
    }

    public JudgeSettings withSlowFactor(double other) {
        return new JudgeSettings(window, errorBudget, quiet, baseline, other, slowMargin, cpuExcuse, lag);
    }

    public JudgeSettings withSlowMargin(Duration other) {
        return new JudgeSettings(window, errorBudget, quiet, baseline, slowFactor, other, cpuExcuse, lag);
    }

    public JudgeSettings withCpuExcuse(double other) {
        return new JudgeSettings(window, errorBudget, quiet, baseline, slowFactor, slowMargin, other, lag);
    }

    public JudgeSettings withLag(Duration other) {
        return new JudgeSettings(window, errorBudget, quiet, baseline, slowFactor, slowMargin, cpuExcuse, other);
    }

    /** Whether a latency is beyond the bound that an earlier one sets. */
    @API(status = INTERNAL)
    public boolean isSlow(Duration before, Duration now) {
        return now.toNanos() > slowFactor * before.toNanos() && now.compareTo(before.plus(slowMargin)) > 0;
    }
}
