package aeterna.chaos.release;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.ReleaseChart;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The version that a gated run measures beside the release.
 *
 * @param source a stack file or a chart, or else a git revision
 * @param images replacements for its images, by name
 * @param values the values files of its chart; empty for the release's
 */
public record ReferenceRequest(String source, Map<String, String> images, List<Path> values, UpgradeMode upgrade) {
    public ReferenceRequest {
        images = Map.copyOf(images);
        values = List.copyOf(values);
    }

    /** With the upgrade and its rollback. */
    public ReferenceRequest(String source, Map<String, String> images, List<Path> values) {
        this(source, images, values, UpgradeMode.ROLL_BACK);
    }

    /** The options that select it, each as {@code --option=value}. */
    public List<String> options() {
        return Stream.of(
                        Stream.of("--against=" + source),
                        new TreeMap<>(images)
                                .entrySet().stream()
                                        .map(image -> "--against-image=" + image.getKey() + "=" + image.getValue()),
                        values.stream().map(file -> "--against-values=" + file),
                        Stream.of(upgrade)
                                .filter(mode -> mode != UpgradeMode.ROLL_BACK)
                                .map(mode -> "--upgrade=" + mode))
                .flatMap(options -> options)
                .toList();
    }

    /** Empty if the options name no reference. */
    public static Optional<ReferenceRequest> of(RunOptions options) {
        var upgrade = options.given(RunOption.UPGRADE).map(UpgradeMode::parse);
        var source = options.given(RunOption.AGAINST).orElse(null);
        var images = options.pairs(RunOption.AGAINST_IMAGE);
        var values = ReleaseChart.files(options.list(RunOption.AGAINST_VALUES));
        if (source == null && !values.isEmpty()) {
            throw new Problem("--against-values needs --against", "Add --against CHART (Maven: -Dchaos.against).");
        }
        if (source == null && !images.isEmpty()) {
            throw new Problem(
                    "--against-image needs --against",
                    "Add --against REF (Maven: -Dchaos.against). To change only images, name the release's own stack file or revision.");
        }
        if (source == null && upgrade.isPresent()) {
            throw new Problem("--upgrade needs --against", "Add --against REF (Maven: -Dchaos.against).");
        }
        // An unset variable in a CI job must not switch the comparison off.
        if (source != null && source.isBlank()) {
            throw new Problem("--against is empty", "Specify a git revision, a stack file or a chart.");
        }
        return Optional.ofNullable(source)
                .map(named -> new ReferenceRequest(named, images, values, upgrade.orElse(UpgradeMode.ROLL_BACK)));
    }
}
