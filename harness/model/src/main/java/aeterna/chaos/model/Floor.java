package aeterna.chaos.model;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The minimum recovery time that the cluster's current timers allow, computed before the fault.
 *
 * @param parts the waits that it is the sum of, in order
 */
public record Floor(List<Part> parts) {
    /** The duration of a wait that never ends by itself: a century. */
    public static final Duration NEVER = Duration.ofDays(36_500);

    /** The name of the wait for Kubernetes to detect a failed node. */
    public static final String NODE_DETECTION = "node marked NotReady";

    public Floor {
        parts = List.copyOf(parts);
    }

    /**
     * One wait of a recovery.
     *
     * @param name the timer or step, such as {@code primary lease}
     * @param duration its minimum duration
     * @param stage the stage of the recovery in which it starts; it may last into later stages
     * @param setting the setting that determines it, such as {@code leaseDurationSeconds: 15}; empty if there is none
     */
    public record Part(String name, Duration duration, Stage stage, String setting) {

        public Part(String name, Duration duration) {
            this(name, duration, Stage.DETECT, "");
        }

        /** The setting, or the name if there is none. */
        public String timer() {
            return setting.isEmpty() ? name : setting;
        }

        @Override
        public String toString() {
            return name + " " + said(duration);
        }
    }

    /** All parts together; {@link #NEVER} when one of them never ends. */
    public Duration total() {
        var sum = parts.stream().map(Part::duration).reduce(Duration.ZERO, Duration::plus);
        return sum.compareTo(NEVER) < 0 ? sum : NEVER;
    }

    /** True if the stack never recovers by itself. */
    public boolean never() {
        return total().equals(NEVER);
    }

    /** The longest part; empty if there are no parts. */
    public Optional<Part> longestPart() {
        return parts.stream().max(Comparator.comparing(Part::duration));
    }

    /** The total as text, such as {@code 14.6 s} or {@code never}. */
    public String said() {
        return said(total());
    }

    private static String said(Duration duration) {
        return duration.compareTo(NEVER) < 0 ? Words.of(duration) : "never";
    }

    /** The sum with its parts, such as {@code 5 s: primary lease 4 s + promotion 1 s}. */
    @Override
    public String toString() {
        var terms = parts.stream().map(Part::toString).collect(Collectors.joining(" + "));
        return said() + (parts.isEmpty() ? "" : ": " + terms);
    }

    /** The sum with its parts, and the setting that contributes most. */
    public String explained() {
        return this
                + longestPart()
                        .map(Part::setting)
                        .filter(setting -> !setting.isEmpty())
                        .map(setting -> " (" + (never() ? "" : "mostly due to ") + setting + ")")
                        .orElse("");
    }
}
