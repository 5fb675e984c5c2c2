package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.ProbeBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.model.Problem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how true measured outages are, and what the prober costs. */
@Command(
        name = "probe",
        description = "Measure the accuracy of outage measurements, and the CPU usage of the clients.",
        footer = {
            "",
            "Uses servers that record their own downtime (0.25, 1 and 5 s; refusing or not responding) while every CPU is busy."
                    + " Needs no Docker, and takes about 17 minutes. Targets: p99 error under 30 ms, and under 0.25 CPU for 200 requests"
                    + " per second. Raw results go to reports/bench/.",
            "Exit code: 0 every target met, 1 one missed, 2 usage or environment error."
        })
@Example(does = "Measure with five trials", with = "--trials 5")
final class BenchProbeCommand extends Benchmark {
    @Option(
            names = "--trials",
            paramLabel = "N",
            defaultValue = "100",
            description = "The number of measurements of each downtime (default: ${DEFAULT-VALUE}).")
    private int trials;

    @Option(names = "--resume", description = "Resume the latest interrupted measurement.")
    private boolean resume;

    @Override
    public Integer call() {
        if (trials < 1) {
            throw new Problem("--trials is " + trials, "Measure each downtime at least once.");
        }
        var met = new ProbeBench(programs(), clock(), cliContext().progress(), out()).run(trials, results(), resume);
        return exitCode(met);
    }
}
