package aeterna.chaos.trials;

import java.util.Locale;

/** The versions of a stack that a gated run measures. */
public enum StackVersion {
    /** The version that the gate judges. */
    RELEASE,
    /** The version that {@code --against} names. */
    REFERENCE;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
