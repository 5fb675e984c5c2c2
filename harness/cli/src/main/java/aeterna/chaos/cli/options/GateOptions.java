package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.wiring.GateRequest;

/** What a run is compared with, and how strictly; used as a picocli mixin. */
public final class GateOptions extends DeclaredOptions {
    public GateOptions() {
        super(RunOption.BASELINE, RunOption.MARGIN, RunOption.MAX_SLOWDOWN, RunOption.NO_BASELINE);
    }

    public GateRequest request() {
        return GateRequest.of(values());
    }
}
