package aeterna.chaos.rounds;

/** The versions of a stack that a gated run measures. */
public enum StackVersion {
    /** The version that the gate judges. */
    RELEASE,
    /** The version that {@code --against} names. */
    REFERENCE
}
