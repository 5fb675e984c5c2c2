package aeterna.chaos.audit;

import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Issue;
import aeterna.chaos.yaml.Edit;
import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A finding, its place in a file, and its fix.
 *
 * @param about the rule that found it, with the severity and the advice of this finding
 * @param place the wrong value, or the object that lacks a value
 * @param patch see {@link Findings#at(Yaml, String, String, String)}
 * @param patched the object that the patch changes; empty if there is no patch or the patch is a complete object
 * @param subject the affected workload or, if there is none, the object that contains the place
 * @param independent see {@link Findings#independent}
 */
public record PlacedIssue(
        About about,
        Issue issue,
        Yaml place,
        Optional<String> patch,
        Optional<Yaml> patched,
        Yaml subject,
        boolean independent)
        implements Comparable<PlacedIssue> {
    private static final Comparator<PlacedIssue> ORDER = Comparator.comparing(
                    (PlacedIssue found) -> found.about.severity())
            .thenComparing(found -> found.place.file())
            .thenComparing(found -> found.place.line())
            .thenComparing(PlacedIssue::issue);

    /** What the patch changes in the file; nothing if the change cannot be located with certainty. */
    public List<Edit> edits() {
        return patched.map(object -> object.edits(Yaml.parse("the patch of " + about.id(), patch.orElseThrow())))
                .orElse(List.of());
    }

    /** A masked patch would overwrite a credential with the mask, so it is left out. */
    PlacedIssue masked(SecretMask mask) {
        var clean = patch.filter(text -> mask.of(text).equals(text));
        return new PlacedIssue(
                about,
                new Issue(issue.kind(), issue.object(), mask.of(issue.what())),
                place,
                clean,
                clean.isPresent() ? patched : Optional.empty(),
                subject,
                independent);
    }

    /** Most severe first, then in file order. */
    @Override
    public int compareTo(PlacedIssue other) {
        return ORDER.compare(this, other);
    }
}
