package aeterna.chaos.session;

import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.ReleaseChart;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The version that a gated run measures beside the release.
 *
 * @param source a stack file or a chart, or else a git revision
 * @param images replacements for its images, by name
 * @param values the values files of its chart; empty for the release's
 */
public record ReferenceRequest(String source, Map<String, String> images, List<Path> values) {
    private static final String IMAGE = "chaos.againstImage.";

    public ReferenceRequest {
        images = Map.copyOf(images);
        values = List.copyOf(values);
    }

    /**
     * Combines the options with their properties; empty if neither names a reference.
     *
     * @param option null if it is not set
     */
    public static Optional<ReferenceRequest> of(
            String option, Map<String, String> imageOptions, List<String> valuesOptions, Properties properties) {
        var source = option == null ? properties.getProperty("chaos.against") : option;
        var images = new TreeMap<>(FlavourChoice.under(IMAGE, properties));
        images.putAll(imageOptions);
        var values = ReleaseChart.files(valuesOptions, properties.getProperty("chaos.againstValues"));
        if (source == null && !values.isEmpty()) {
            throw new Problem("--against-values needs --against", "Add --against CHART (Maven: -Dchaos.against).");
        }
        if (source == null && !images.isEmpty()) {
            throw new Problem(
                    "--against-image needs --against",
                    "Add --against REF (Maven: -Dchaos.against). To change only images, name the release's own stack file or revision.");
        }
        // An unset variable in a CI job must not switch the comparison off.
        if (source != null && source.isBlank()) {
            throw new Problem("--against is empty", "Specify a git revision, a stack file or a chart.");
        }
        return Optional.ofNullable(source).map(named -> new ReferenceRequest(named, images, values));
    }
}
