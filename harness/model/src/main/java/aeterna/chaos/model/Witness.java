package aeterna.chaos.model;

/**
 * Verifies that a fault took effect, stayed in place and ended, through another channel than the injection.
 *
 * <p>A witness is created before the injection, so it can remember the earlier state. The runner polls it before the injection, when it
 * must see nothing, and then after the injection, while the fault is in place, and after the removal.
 */
@FunctionalInterface
public interface Witness {
    /** Reports how much of the fault is visible now. */
    Observation look();
}
