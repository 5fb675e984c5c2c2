package aeterna.chaos.model.testbed;

import java.util.Locale;

/**
 * A container image that is present locally or can be pulled.
 *
 * @param name the harness's name for it, such as {@code node} or {@code coredns}
 * @param flavour where it comes from
 * @param reference the image reference, with its tag
 * @param id Docker's id, by which it is exported or run; empty until the reference is resolved
 * @param build the digest of its configuration, by which builds are compared; empty until the reference is resolved
 */
public record Image(String name, Flavour flavour, String reference, String id, String build) {
    /** The prefix of the name of an image that runs upstream's software instead of a substitute. */
    public static final String UPSTREAM_PREFIX = "real.";

    public Image(String name, Flavour flavour, String reference) {
        this(name, flavour, reference, "", "");
    }

    /** Where an image comes from. */
    public enum Flavour {
        /** The upstream image. */
        REAL,
        /** Built locally from package registries: from upstream's source if available, otherwise as a substitute. */
        OFFLINE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
