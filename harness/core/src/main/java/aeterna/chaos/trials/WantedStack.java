package aeterna.chaos.trials;

import aeterna.chaos.model.Explanation.ObjectPatch;
import java.util.List;

/**
 * The stack that a trial needs.
 *
 * @param patches the fixes that the release has, also as the target of an upgrade
 */
public record WantedStack(StackVersion version, Wear wear, List<ObjectPatch> patches) {
    /** What earlier trials may have left in the stack. */
    public enum Wear {
        /** Anything. */
        ANY,
        /** Their data, but no damage. */
        REPAIRED,
        /** Nothing. Each attempt gets a new installation. */
        NONE
    }

    public static final WantedStack RELEASE = of(StackVersion.RELEASE, Wear.ANY);

    public static WantedStack of(StackVersion version, Wear wear) {
        return new WantedStack(version, wear, List.of());
    }

    public boolean isNew() {
        return wear == Wear.NONE;
    }
}
