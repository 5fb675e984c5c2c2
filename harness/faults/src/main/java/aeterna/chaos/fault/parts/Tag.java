package aeterna.chaos.fault.parts;

import java.util.random.RandomGenerator;

/** Identifies the rules and processes of one injection. */
public final class Tag {
    private Tag() {}

    /** Eight hexadecimal digits that depend only on the run's seed. */
    public static String draw(RandomGenerator random) {
        return String.format("%08x", random.nextInt());
    }
}
