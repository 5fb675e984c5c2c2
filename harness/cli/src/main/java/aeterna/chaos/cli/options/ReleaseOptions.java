package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.plan.ReleaseChart;
import java.util.Optional;

/** Selects a release of Aeterna; used as a picocli mixin. */
public final class ReleaseOptions extends DeclaredOptions {
    public ReleaseOptions() {
        super(RunOption.CHART, RunOption.VALUES);
    }

    public Optional<ReleaseChart> chart() {
        return ReleaseChart.of(values());
    }
}
