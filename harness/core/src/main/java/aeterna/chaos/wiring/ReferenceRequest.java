package aeterna.chaos.wiring;

import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.FlavourChoice;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The version that a gated run measures beside the release.
 *
 * @param source a stack file, or else a git revision
 * @param images replacements for its images, by name
 */
public record ReferenceRequest(String source, Map<String, String> images) {
    private static final String IMAGE = "chaos.againstImage.";

    public ReferenceRequest {
        images = Map.copyOf(images);
    }

    /**
     * Combines the options with their properties; empty if neither names a reference.
     *
     * @param option null if it is not set
     */
    public static Optional<ReferenceRequest> of(
            String option, Map<String, String> imageOptions, Properties properties) {
        var source = option == null ? properties.getProperty("chaos.against") : option;
        var images = new TreeMap<>(FlavourChoice.under(IMAGE, properties));
        images.putAll(imageOptions);
        if (source == null && !images.isEmpty()) {
            throw new Problem(
                    "--against-image needs --against",
                    "Add --against REF (Maven: -Dchaos.against). To change only images, name the release's own stack file or revision.");
        }
        // An unset variable in a CI job must not switch the comparison off.
        if (source != null && source.isBlank()) {
            throw new Problem("--against is empty", "Specify a git revision or a stack file.");
        }
        return Optional.ofNullable(source).map(named -> new ReferenceRequest(named, images));
    }
}
