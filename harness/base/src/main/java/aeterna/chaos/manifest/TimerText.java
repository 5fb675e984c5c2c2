package aeterna.chaos.manifest;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Durations as Go, Prometheus, PostgreSQL and PgBouncer write them: {@code 1m30s}, {@code 500ms}, {@code 1min}, {@code 15}. */
public final class TimerText {
    private static final Pattern PART =
            Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)\\s*(?:(us|µs|ms|s|min|m|h|d|w|y)\\s*|$)");

    private static final Map<String, Duration> UNITS = Map.of(
            "us",
            Duration.ofNanos(1_000),
            "µs",
            Duration.ofNanos(1_000),
            "ms",
            Duration.ofMillis(1),
            "s",
            Duration.ofSeconds(1),
            "min",
            Duration.ofMinutes(1),
            "m",
            Duration.ofMinutes(1),
            "h",
            Duration.ofHours(1),
            "d",
            Duration.ofDays(1),
            "w",
            Duration.ofDays(7),
            "y",
            Duration.ofDays(365));

    private TimerText() {}

    /**
     * Parses a duration; empty if the text is invalid.
     *
     * @param unit the default unit
     */
    public static Optional<Duration> read(String text, Duration unit) {
        var written = text.strip();
        var matcher = PART.matcher(written);
        var sum = Duration.ZERO;
        var end = 0;
        while (end < written.length() && matcher.find(end) && matcher.start() == end) {
            var size = matcher.group(2) == null ? unit : UNITS.get(matcher.group(2));
            sum = sum.plusNanos((long) (Double.parseDouble(matcher.group(1)) * size.toNanos()));
            end = matcher.end();
        }
        return end > 0 && end == written.length() ? Optional.of(sum) : Optional.empty();
    }

    /** The same in seconds. */
    public static Optional<Double> seconds(String text, double unit) {
        return read(text, Duration.ofNanos(Math.round(unit * 1e9))).map(time -> time.toMillis() / 1e3);
    }
}
