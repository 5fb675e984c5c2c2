package aeterna.chaos.cli.options;

import aeterna.chaos.plan.ReleaseChart;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Selects a release of Aeterna; used as a picocli mixin. */
public final class ReleaseOptions {
    @Option(
            names = "--chart",
            paramLabel = "PATH",
            description =
                    "Install Aeterna from this Helm chart, a directory or an archive, in place of the substitute API."
                            + " --image api=REFERENCE sets its image (docs/aeterna/release.md).")
    private String chart;

    @Option(names = "--values", paramLabel = "FILE", description = "A values file for --chart. Can be repeated.")
    private List<String> values = List.of();

    public Optional<ReleaseChart> chart() {
        return ReleaseChart.of(chart, values, System.getProperties());
    }
}
