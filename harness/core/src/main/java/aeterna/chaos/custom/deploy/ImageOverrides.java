package aeterna.chaos.custom.deploy;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.ImageReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The images that the user has named in place of those in a custom stack's manifests.
 *
 * @param byName a name without a tag stands for every tag of that image
 */
public record ImageOverrides(Map<String, String> byName) {
    /** @throws Problem if a name matches no image, or a replacement is invalid */
    void requireAmong(Set<String> written) {
        byName.forEach((name, replacement) -> {
            if (!ImageReference.isValid(replacement)) {
                throw new Problem(
                        "invalid image reference '" + replacement + "' for " + name,
                        "Use a reference such as busybox:1.37.0, with a lower-case name.");
            }
            if (matching(name, written).isEmpty()) {
                throw new Problem(
                        "the manifests have no image '" + name + "' to replace",
                        written.isEmpty()
                                ? "Only the images under 'deploy' can be replaced."
                                : Nearest.remedy(name, written));
            }
        });
        in(written);
    }

    /** The replacements of those references. */
    Map<String, String> in(Set<String> written) {
        var replacements = new TreeMap<String, String>();
        byName.forEach((name, replacement) -> {
            for (var reference : matching(name, written)) {
                if (replacements.put(reference, replacement) != null) {
                    throw new Problem("the image " + reference + " is replaced twice", "Name it once.");
                }
            }
        });
        return replacements;
    }

    static List<String> matching(String name, Set<String> written) {
        return written.stream().filter(reference -> matches(name, reference)).toList();
    }

    private static boolean matches(String name, String reference) {
        return ImageReference.hasVersion(name)
                ? ImageReference.normalized(name).equals(ImageReference.normalized(reference))
                : ImageReference.parse(name)
                        .name()
                        .equals(ImageReference.parse(reference).name());
    }
}
