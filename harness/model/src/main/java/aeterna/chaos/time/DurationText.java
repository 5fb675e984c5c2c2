package aeterna.chaos.time;

import aeterna.chaos.model.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses durations: {@code 0.4 s}, {@code 47 s}, {@code 5 min 12 s}, {@code 1 h 3 min}. */
public final class DurationText {
    private static final Pattern PART = Pattern.compile("\\G *(\\d{1,7}(?:\\.\\d{1,6})?|\\.\\d{1,6}) *"
            + "(?:(ms|msecs?|milliseconds?)|(s|secs?|seconds?)|(m|mins?|minutes?)|h|hrs?|hours?)(?![a-z])");

    /** What {@link #of} writes. */
    private static final Pattern SAID =
            Pattern.compile("(?=\\d)(?:(\\d{1,5}) h)? ?(?:(\\d{1,2}) min)? ?(?:(\\d{1,2})(?:\\.(\\d))? s)?");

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

    /** Parses the output of {@link #of}; empty for any other text. */
    public static Optional<Duration> read(String text) {
        return Optional.of(SAID.matcher(text))
                .filter(Matcher::matches)
                .map(said -> Duration.ofHours(number(said.group(1)))
                        .plusMinutes(number(said.group(2)))
                        .plusSeconds(number(said.group(3)))
                        .plusMillis(100 * number(said.group(4))));
    }

    private static long number(String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }

    /**
     * Parses a duration such as {@code 45s}, {@code 1m30s}, {@code 0.5s} or {@code 2 min}.
     *
     * @throws Problem if the text is not a positive duration
     */
    public static Duration parse(String text) {
        var written = text.replace('\u00A0', ' ').strip().toLowerCase(Locale.ROOT);
        var millis = BigDecimal.ZERO;
        var larger = Long.MAX_VALUE;
        var end = 0;
        for (var part = PART.matcher(written); part.find(); end = part.end()) {
            long unit = part.group(2) != null
                    ? 1
                    : part.group(3) != null ? 1_000 : part.group(4) != null ? 60_000 : 3_600_000;
            if (unit >= larger) {
                break;
            }
            larger = unit;
            millis = millis.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
        }
        // The upper limit keeps the value within a long of nanoseconds.
        if (end < written.length()
                || millis.signum() == 0
                || millis.stripTrailingZeros().scale() > 0
                || millis.longValue() > 600_000_000_000L) {
            throw new Problem(
                    "invalid duration '" + text + "'",
                    "Use a positive duration with a unit, such as 45s, 1m30s or 500ms.");
        }
        return Duration.ofMillis(millis.longValue());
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
