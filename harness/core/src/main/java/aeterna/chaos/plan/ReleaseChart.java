package aeterna.chaos.plan;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.model.Problem;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Helm chart of a release of the built-in stack's application.
 *
 * @param path a directory or an archive
 * @param values later files take precedence
 */
public record ReleaseChart(Path path, List<Path> values) {
    public ReleaseChart {
        values = List.copyOf(values);
    }

    /** Empty if the options name no chart. */
    public static Optional<ReleaseChart> of(RunOptions options) {
        var chart = options.given(RunOption.CHART).orElse(null);
        var values = files(options.list(RunOption.VALUES));
        if (chart == null) {
            if (!values.isEmpty()) {
                throw new Problem("--values needs --chart", "Add --chart PATH (Maven: -Dchaos.chart).");
            }
            return Optional.empty();
        }
        // An unset variable in a CI job must not select the substitute.
        if (chart.isBlank() || !new File(chart).exists()) {
            throw new Problem(
                    "the chart '" + chart + "' does not exist",
                    "Specify its directory or archive. Download a remote chart with `helm pull`.");
        }
        return Optional.of(new ReleaseChart(Path.of(chart), values));
    }

    /** The values files that a repeated option names. Commas separate files, as in Helm. */
    public static List<Path> files(List<String> given) {
        return given.stream()
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(ReleaseChart::existing)
                .toList();
    }

    private static Path existing(String name) {
        if (!new File(name).isFile()) {
            throw new Problem("the values file '" + name + "' does not exist", "Correct its path.");
        }
        return Path.of(name);
    }
}
