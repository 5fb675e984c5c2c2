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
    /** How long a part takes that never ends by itself: a century. */
    public static final Duration NEVER = Duration.ofDays(36_500);

    public Floor {
        parts = List.copyOf(parts);
    }

    /**
     * One wait of a recovery.
     *
     * @param name what is waited for, such as {@code primary lease}
     * @param duration how long at least
     * @param stage the stage of the recovery in which it begins; it may last into later ones
     * @param setting what decides how long, such as {@code leaseDurationSeconds: 15}; empty where no setting does
     */
    public record Part(String name, Duration duration, Stage stage, String setting) {
        public Part {
            stage = stage == null ? Stage.DETECT : stage;
            setting = setting == null ? "" : setting;
        }

        /** One that no setting decides. */
        public Part(String name, Duration duration, Stage stage) {
            this(name, duration, stage, "");
        }

        /** A timer by which damage is noticed, as most of them are. */
        public Part(String name, Duration duration) {
            this(name, duration, Stage.DETECT);
        }

        /** Its setting, or its name where no setting decides. */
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

    /** True when no recovery comes by itself. */
    public boolean never() {
        return total().equals(NEVER);
    }

    /** The part that takes longest; empty when nothing is waited for. */
    public Optional<Part> guilty() {
        return parts.stream().max(Comparator.comparing(Part::duration));
    }

    /** How long it is, such as {@code 14.6 s} or {@code never}. */
    public String said() {
        return said(total());
    }

    private static String said(Duration duration) {
        return duration.compareTo(NEVER) < 0 ? Words.of(duration) : "never";
    }

    /** The sum with its parts, such as {@code 5 s: primary lease 4 s + promotion 1 s}. */
    @Override
    public String toString() {
        return said() + (parts.isEmpty() ? "" : ": " + terms());
    }

    private String terms() {
        return parts.stream().map(Part::toString).collect(Collectors.joining(" + "));
    }

    /** The same with the setting that costs most of it. */
    public String explained() {
        return this
                + guilty().map(Part::setting)
                        .filter(setting -> !setting.isEmpty())
                        .map(setting -> " (" + (never() ? "" : "mostly due to ") + setting + ")")
                        .orElse("");
    }
}
