package aeterna.chaos.report;

import java.util.List;

/**
 * The names of a catalogue's experiments.
 *
 * @param regular those of a run without a selection
 * @param knownIssues those of the group {@code known-issues}
 */
public record CatalogueNames(List<String> all, List<String> regular, List<String> knownIssues) {
    /** For a run that has no catalogue. */
    public static final CatalogueNames NONE = new CatalogueNames(List.of(), List.of(), List.of());

    public CatalogueNames {
        all = List.copyOf(all);
        regular = List.copyOf(regular);
        knownIssues = List.copyOf(knownIssues);
    }
}
