package aeterna.chaos.cli.options;

import aeterna.chaos.gate.SlowdownTolerance;
import aeterna.chaos.session.GateRequest;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What a run is compared with, and how strictly; used as a picocli mixin. */
public final class GateOptions {
    @Mixin
    private BaselineOption baseline;

    @Option(
            names = "--margin",
            paramLabel = "PERCENT",
            defaultValue = "${sys:chaos.margin:-}",
            description = "The gate accepts a slowdown of up to this share of the promised limit (default: 10).")
    private String margin = "";

    @Option(
            names = "--max-slowdown",
            paramLabel = "PERCENT",
            defaultValue = "${sys:chaos.maxSlowdown:-}",
            description = "Pass the gate only if the trials rule out a slowdown of this share of the baseline's time."
                    + " This needs many more trials than --margin.")
    private String maxSlowdown = "";

    @Option(names = "--no-baseline", description = "Apply the gate to the promises only, and compare no times.")
    private boolean noBaseline;

    public GateRequest request() {
        return new GateRequest(
                baseline.named(),
                SlowdownTolerance.parse(margin, maxSlowdown),
                noBaseline || GateRequest.switchedOn(System.getProperties(), "chaos.noBaseline"));
    }
}
