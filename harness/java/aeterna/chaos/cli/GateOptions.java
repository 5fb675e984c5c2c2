package aeterna.chaos.cli;

import aeterna.chaos.console.Console;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.OptionalDouble;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What a run is compared with, and how strictly; used as a picocli mixin. */
final class GateOptions {
    @Mixin
    private BaselineOption baseline;

    @Option(
            names = "--max-slowdown",
            paramLabel = "PERCENT",
            description = "The gate passes only if the trials rule out a slowdown of this size in every time"
                    + " (default: 30, and more for a time whose baseline is too noisy for that).")
    private String maxSlowdown;

    /** The policy, whose baseline must exist: told before a run that is to be compared with it, not after. */
    GatePolicy policy(Path home) {
        var tolerance = tolerance();
        var file = baseline.file(home);
        return new GatePolicy(
                Baseline.read(file)
                        .orElseThrow(() -> new Problem(
                                "there is no baseline " + file,
                                "./chaos baseline makes one of a run, best of one with --trials auto.")),
                tolerance);
    }

    private OptionalDouble tolerance() {
        if (maxSlowdown == null) {
            return OptionalDouble.empty();
        }
        if (!maxSlowdown.matches("[1-9][0-9]{1,3}%?")) {
            throw new Problem(
                    "--max-slowdown '" + maxSlowdown + "' is not a percentage from 10 to 9999",
                    "Give a whole number, such as 30. The gate ignores slowdowns below 10 %.");
        }
        return OptionalDouble.of(Integer.parseInt(maxSlowdown.replace("%", "")) / 100.0);
    }

    /** Compares, and prints the result; the exit code. */
    static int compare(GatePolicy policy, List<History> histories, Collection<String> required, Console console) {
        var gate = policy.compare(histories, required);
        var out = console.out();
        gate.withinTolerance().forEach(line -> out.println("gate: within tolerance: " + line));
        gate.notCompared().forEach(line -> out.println("gate: not compared: " + line));
        gate.unproven().forEach(line -> out.println("gate: unproven: " + line));
        gate.worse().forEach(line -> out.println("gate: WORSE: " + line));
        if (policy.baseline().flavours().isEmpty()
                && !histories.get(0).began().setting().flavours().isEmpty()) {
            out.println("gate: the baseline does not record its flavours and node timers, so they were not checked");
        }
        if (gate.worse().isEmpty() && !gate.passed()) {
            out.println("gate: to add trials, run again with --trials auto --gate --into "
                    + histories.get(0).began().setting().run() + "; ./chaos baseline --add adds a run to the baseline");
        }
        out.println("gate against the " + policy.baseline().names() + ": " + gate);
        return gate.exitCode();
    }
}
