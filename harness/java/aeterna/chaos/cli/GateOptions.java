package aeterna.chaos.cli;

import aeterna.chaos.console.Console;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.model.Problem;
import aeterna.chaos.report.Report;
import java.nio.file.Path;
import java.util.Collection;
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
            description =
                    "Pass the gate only if the trials rule out a slowdown of this size in every measured time (default:"
                            + " 30, or more where the baseline is too noisy).")
    private String maxSlowdown;

    /** Whether any of these options is given. */
    boolean isGiven() {
        return baseline.isGiven() || maxSlowdown != null;
    }

    /** The policy, whose baseline must exist: told before a run that is to be compared with it, not after. */
    GatePolicy policy(Path home) {
        var tolerance = tolerance();
        var file = baseline.file(home);
        return new GatePolicy(
                Baseline.read(file)
                        .orElseThrow(() -> new Problem(
                                "there is no baseline " + file,
                                "Record one with ./chaos baseline, preferably from a run with --trials auto.")),
                tolerance);
    }

    private OptionalDouble tolerance() {
        if (maxSlowdown == null) {
            return OptionalDouble.empty();
        }
        if (!maxSlowdown.matches("[1-9][0-9]{1,3}%?")) {
            throw new Problem(
                    "--max-slowdown '" + maxSlowdown + "' is not a percentage from 10 to 9999",
                    "Specify a whole number, such as 30. The gate ignores slowdowns below 10 %.");
        }
        return OptionalDouble.of(Integer.parseInt(maxSlowdown.replace("%", "")) / 100.0);
    }

    /** Compares, and prints the result; the exit code. */
    static int compare(GatePolicy policy, Report run, Collection<String> required, Console console) {
        var histories = run.histories();
        var gate = policy.compare(histories, required).lacking(run.incomplete());
        var out = console.out();
        gate.withinTolerance().forEach(line -> out.println("gate: within tolerance: " + line));
        gate.notCompared().forEach(line -> out.println("gate: not compared: " + line));
        gate.unproven().forEach(line -> out.println("gate: unproven: " + line));
        gate.worse().forEach(line -> out.println("gate: REGRESSION: " + line));
        if (policy.baseline().flavours().isEmpty()
                && !histories.get(0).began().setting().flavours().isEmpty()) {
            out.println(
                    "gate: the baseline does not record its flavours, substitutes and node timers, so they were not checked;"
                            + " ./chaos baseline records a new one");
        }
        if (gate.worse().isEmpty() && !gate.passed()) {
            var again = run.merge().isPresent()
                    ? "run the shards again with --trials auto --gate, and merge them"
                    : "run again with --trials auto --gate --resume "
                            + histories.get(0).began().setting().run();
            out.println("gate: to add trials, " + again + "; ./chaos baseline --add adds a run to the baseline");
        }
        out.println("gate against " + policy.baseline().names() + ": " + gate);
        return gate.exitCode();
    }
}
