package aeterna.chaos.model;

import java.util.List;
import java.util.Optional;

/**
 * What ran as the built-in stack's application.
 *
 * @param product the application's name; empty for a custom stack, and in histories that lack it
 * @param version the release's version; empty if no release was installed
 * @param checksum identifies the release's chart and values
 * @param capabilities what the server turned out to support; a later release must keep each
 * @param caveats what the harness prepared or left untested, and so may hide a defect
 */
public record TestedRelease(
        String product, String version, String checksum, List<String> capabilities, List<String> caveats) {
    public static final TestedRelease UNKNOWN = new TestedRelease("", "", "", List.of(), List.of());

    public TestedRelease {
        capabilities = List.copyOf(capabilities);
        caveats = List.copyOf(caveats);
    }

    /** Such as {@code Aeterna 0.8.0}; empty if no release was installed. */
    public Optional<String> title() {
        return version.isEmpty() ? Optional.empty() : Optional.of(product + " " + version);
    }
}
