package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.mutation.GateSimulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the gate's error rates and duration in simulation. */
@Command(
        name = "gate",
        description = "Simulate the release gate with the noise of a slow host, or of a baseline.",
        footer = {
            "",
            "Needs no Docker. Targets: an unchanged system passes 95%% of the runs, and a slowdown of 5 s in all"
                    + " failovers fails 90%%.",
            "Exit code: 0 both targets are met, 1 one is missed, 2 invalid usage."
        })
@Example(does = "Simulate gates that compare with a reference", with = "--paired")
final class BenchGateCommand extends Benchmark {
    private static final double LEAST_PASSED = 0.95;
    private static final double LEAST_STOPPED = 0.9;

    /** For an experiment that is not in the catalogue. */
    private static final Duration USUAL_TRIAL = Duration.ofSeconds(90);

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            defaultValue = "${sys:chaos.baseline:-}",
            description = "The baseline to take the noise from (default: a recording from a slow host).")
    private String baseline;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "1000",
            description = "The number of simulated gates in each row (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "The seed of the drawn times (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(names = "--paired", description = "Simulate --against: both versions are measured in each run.")
    private boolean paired;

    @Override
    public Integer call() {
        requireAtLeast(1, "--runs", runs);
        var measured = baseline.isEmpty() ? GateSimulation.slowHost() : read(Path.of(baseline));
        var usually = Catalogue.durations(Catalogue.onClassPath().chosen(List.of()));
        out().println("noise       exit 0   exit 1   exit 3   median      p99  change");
        var met = true;
        for (var noise : GateSimulation.NoiseModel.values()) {
            var simulation = new GateSimulation(measured, noise, name -> usually.getOrDefault(name, USUAL_TRIAL));
            met &= row(simulation, List.of(), 0, "none").share(ExitCode.OK) >= LEAST_PASSED;
            var failovers = simulation.failovers();
            if (!failovers.isEmpty()) {
                met &= row(simulation, failovers, 5, "+5 s in all failovers").share(ExitCode.MISSED) >= LEAST_STOPPED;
                row(simulation, failovers, 8, "+8 s in all failovers");
                failovers.forEach(name -> row(simulation, List.of(name), 5, "+5 s in " + name));
            }
        }
        return exitCode(met);
    }

    private static Baseline read(Path file) {
        var measured = Baseline.read(file)
                .filter(found -> !found.scenarios().isEmpty())
                .orElseThrow(() -> new Problem(
                        "the baseline " + file + " is missing or empty", "Record one with ./chaos baseline."));
        if (measured.scenarios().values().stream().anyMatch(one -> one.trials().of() == 1)) {
            throw new Problem(
                    file + " has an experiment with one trial, which shows no noise",
                    "Add a run with ./chaos baseline --add.");
        }
        return measured;
    }

    private GateSimulation.SimulatedGates row(
            GateSimulation simulation, List<String> slower, int seconds, String change) {
        var by = Duration.ofSeconds(seconds);
        var gates = paired ? simulation.against(runs, seed, slower, by, 0) : simulation.run(runs, seed, slower, by);
        out().printf(
                        Locale.ROOT,
                        "%-9s %6.1f %% %6.1f %% %6.1f %% %4d min %4d min  %s%n",
                        simulation.noise().name().toLowerCase(Locale.ROOT),
                        100 * gates.share(ExitCode.OK),
                        100 * gates.share(ExitCode.MISSED),
                        100 * gates.share(ExitCode.UNPROVEN),
                        gates.duration(0.5).toMinutes(),
                        gates.duration(0.99).toMinutes(),
                        change);
        return gates;
    }
}
