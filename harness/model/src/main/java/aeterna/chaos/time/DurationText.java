package aeterna.chaos.time;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.TimerText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats and parses durations: {@code 0.4 s}, {@code 47 s}, {@code 5 min 12 s}, {@code 1 h 3 min}. */
public final class DurationText {

    private static final Map<String, Duration> UNITS = units(Map.of(
            ChronoUnit.MILLIS, "ms msec msecs millisecond milliseconds",
            ChronoUnit.SECONDS, "s sec secs second seconds",
            ChronoUnit.MINUTES, "m min mins minute minutes",
            ChronoUnit.HOURS, "h hr hrs hour hours"));

    /** Keeps sums of a few durations within a long of nanoseconds. */
    private static final Duration LONGEST = Duration.ofMinutes(10_000_000);

    private DurationText() {}

    /** Formats a duration, with less precision for longer ones. */
    public static String of(Duration duration) {
        long millis = Math.max(0, duration.toMillis());
        if (millis < 9_950) {
            long tenths = (millis + 50) / 100;
            return tenths / 10 + "." + tenths % 10 + " s";
        }
        long seconds = (millis + 500) / 1000;
        if (seconds < 60) {
            return seconds + " s";
        }
        if (seconds < 3600) {
            return seconds / 60 + " min" + (seconds % 60 == 0 ? "" : " " + seconds % 60 + " s");
        }
        long minutes = (seconds + 30) / 60;
        return minutes / 60 + " h" + (minutes % 60 == 0 ? "" : " " + minutes % 60 + " min");
    }

    /** Writes a duration exactly, for a stack file: {@code 500ms}, {@code 60s} or {@code 2m}. */
    public static String written(Duration duration) {
        if (duration.toMillisPart() != 0) {
            return duration.toMillis() + "ms";
        }
        var seconds = duration.toSeconds();
        return seconds > 60 && seconds % 60 == 0 ? duration.toMinutes() + "m" : seconds + "s";
    }

    /**
     * Parses a duration such as {@code 45s}, {@code 1m30s}, {@code 0.5s} or {@code 2 min}.
     *
     * @throws Problem if the text is not a positive duration
     */
    public static Duration parse(String text) {
        var duration = parseOrZero(text);
        if (duration.isZero()) {
            throw invalid(text);
        }
        return duration;
    }

    /** As {@link #parse}, but also accepts zero, with or without a unit. */
    public static Duration parseOrZero(String text) {
        var written = text.replace('\u00A0', ' ').strip().toLowerCase(Locale.ROOT);
        if (written.equals("0")) {
            return Duration.ZERO;
        }
        return TimerText.parts(written, UNITS::get)
                .filter(DurationText::descending)
                .map(TimerText::sum)
                .filter(sum -> sum.toNanos() % 1_000_000 == 0 && sum.compareTo(LONGEST) <= 0)
                .orElseThrow(() -> invalid(text));
    }

    private static boolean descending(List<TimerText.Part> parts) {
        return IntStream.range(1, parts.size())
                .allMatch(i -> parts.get(i).unit().compareTo(parts.get(i - 1).unit()) < 0);
    }

    private static Map<String, Duration> units(Map<ChronoUnit, String> names) {
        var units = new HashMap<String, Duration>();
        names.forEach((unit, list) -> Stream.of(list.split(" ")).forEach(name -> units.put(name, unit.getDuration())));
        return Map.copyOf(units);
    }

    private static Problem invalid(String text) {
        return new Problem(
                "invalid duration '" + text + "'", "Use a positive duration with a unit, such as 45s, 1m30s or 500ms.");
    }

    /** A rough duration, for estimates: {@code a few seconds}, {@code 20 s}, {@code 4 min}. */
    public static String roughly(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 10) {
            return "a few seconds";
        }
        if (seconds < 90) {
            return (seconds + 5) / 10 * 10 + " s";
        }
        return (seconds + 30) / 60 + " min";
    }
}
