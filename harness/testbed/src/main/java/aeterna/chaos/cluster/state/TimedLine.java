package aeterna.chaos.cluster.state;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of a container's log.
 *
 * @param at when it was written, on the cluster's wall clock
 */
public record TimedLine(Instant at, String text) {
    private static final Pattern TIMED = Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:\\d\\d)) (.*)");

    /** The lines of a log that has the kubelet's timestamps. */
    public static Stream<TimedLine> in(String log) {
        return log.lines()
                .map(TIMED::matcher)
                .filter(Matcher::matches)
                .map(line -> new TimedLine(OffsetDateTime.parse(line.group(1)).toInstant(), line.group(2)));
    }
}
