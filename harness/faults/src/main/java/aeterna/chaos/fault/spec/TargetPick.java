package aeterna.chaos.fault.spec;

import java.util.Locale;

/**
 * How many of a target's candidates a fault hits.
 *
 * @param count the number for {@link Kind#COUNT}; otherwise zero
 */
public record TargetPick(Kind kind, int count) {
    /** All candidates at once. */
    public static final TargetPick ALL = new TargetPick(Kind.ALL, 0);

    /** One candidate, chosen at random. */
    public static final TargetPick ONE = new TargetPick(Kind.COUNT, 1);

    /** Every candidate in turn, in one experiment each. */
    public static final TargetPick EACH = new TargetPick(Kind.EACH, 0);

    /** The ways to pick. */
    public enum Kind {
        COUNT,
        ALL,
        /** The most that leave a majority: 1 of 3 or 4, and 2 of 5. */
        MINORITY,
        /** The fewest that are more than half: 2 of 3, and 3 of 4 or 5. */
        MAJORITY,
        EACH
    }

    /** How many of that many candidates one injection hits. */
    public int of(int candidates) {
        return switch (kind) {
            case COUNT -> count;
            case ALL -> candidates;
            case MINORITY -> (candidates - 1) / 2;
            case MAJORITY -> candidates / 2 + 1;
            case EACH -> 1;
        };
    }

    /** The value of {@code pick} in a stack file. */
    @Override
    public String toString() {
        return kind == Kind.COUNT ? Integer.toString(count) : kind.name().toLowerCase(Locale.ROOT);
    }
}
