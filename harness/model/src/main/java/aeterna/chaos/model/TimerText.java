package aeterna.chaos.model;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Parses numbers with time units. The harness's own durations use the same parser with other units. */
public final class TimerText {
    private static final Pattern PART =
            Pattern.compile("\\G(\\d{1,12}+(?:\\.\\d{1,9}+)?|\\.\\d{1,9}+)\\s*+(\\p{L}++|$)\\s*+");

    /** The units of Go, Prometheus, PostgreSQL and PgBouncer. Prometheus' year has 365 days. */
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

    /** A number with its unit. */
    public record Part(BigDecimal amount, Duration unit) {}

    private TimerText() {}

    /**
     * Parses a timer of another program, such as {@code 1m30s}, {@code 1min}, {@code 7d} or {@code 15}; empty if the text is invalid.
     *
     * @param unit the unit of a number that has none
     */
    public static Optional<Duration> read(String text, Duration unit) {
        return parts(text.strip(), name -> name.isEmpty() ? unit : UNITS.get(name))
                .map(TimerText::sum);
    }

    /** A timer in seconds, which is also its default unit. */
    public static Optional<Double> seconds(String text) {
        return read(text, Duration.ofSeconds(1)).map(time -> time.toMillis() / 1e3);
    }

    /** Empty unless the whole text consists of numbers with known units. */
    public static Optional<List<Part>> parts(String text, Function<String, Duration> units) {
        var parts = new ArrayList<Part>();
        var end = 0;
        for (var part = PART.matcher(text); part.find(); end = part.end()) {
            var unit = units.apply(part.group(2));
            if (unit == null) {
                return Optional.empty();
            }
            parts.add(new Part(new BigDecimal(part.group(1)), unit));
        }
        return parts.isEmpty() || end < text.length() ? Optional.empty() : Optional.of(parts);
    }

    public static Duration sum(List<Part> parts) {
        var nanos = parts.stream()
                .map(part ->
                        part.amount().multiply(BigDecimal.valueOf(part.unit().toNanos())))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return Duration.ofNanos(nanos.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
    }
}
