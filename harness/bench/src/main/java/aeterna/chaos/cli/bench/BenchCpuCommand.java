package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.CpuBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the CPU use of two versions of the harness. */
@Command(
        name = "cpu",
        description = "Measure the CPU use of a zone outage, in turns with another version of the harness.",
        footer = {
            "",
            "Both versions run at the full request rates. Needs Linux and a local Docker. Stop other programs first."
                    + " The runs go to reports/bench/.",
            "Exit code: 0 both versions were measured, 2 usage or environment error."
        })
@Example(does = "Compare with another checkout", with = "../previous/chaos")
final class BenchCpuCommand extends Benchmark {
    private static final String EXPERIMENT = "ZoneOutage.thePrimarysZoneLosesPower";

    @Parameters(paramLabel = "LAUNCHER", description = "The launcher of the other version.")
    private Path other;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "2",
            description = "The number of runs of each version (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Override
    public Integer call() {
        requireAtLeast(1, "--rounds", rounds);
        if (!Files.isRegularFile(other) || !Files.isExecutable(other)) {
            throw new Problem(other + " is not a launcher", "Specify the file chaos of another checkout or package.");
        }
        var ours = new ArrayList<CpuBench.BusyCpus>();
        var theirs = new ArrayList<CpuBench.BusyCpus>();
        for (var turn = 0; turn < 2 * rounds; turn++) {
            // The order alternates, which cancels a drift of the host's speed.
            if (turn % 4 == 0 || turn % 4 == 3) {
                ours.add(measure(cliContext().launcher()));
            } else {
                theirs.add(measure(other));
            }
        }
        out().println("busy CPUs           this   other   ratio");
        row("before the fault", ours, theirs, CpuBench.BusyCpus::beforeFault);
        row("during the fault", ours, theirs, CpuBench.BusyCpus::duringFault);
        row("after the fault", ours, theirs, CpuBench.BusyCpus::afterFault);
        return ExitCode.OK;
    }

    private CpuBench.BusyCpus measure(Path launcher) {
        var reports =
                results().resolve("cpu-" + clock().wallTime().toEpochMilli()).toAbsolutePath();
        return new CpuBench(programs(), clock(), out())
                .measure(
                        Invocation.of(
                                launcher.toAbsolutePath().toString(),
                                "run",
                                EXPERIMENT,
                                "--rate=100%",
                                "--no-repeat-void",
                                "--reports=" + reports),
                        reports);
    }

    private void row(
            String part,
            List<CpuBench.BusyCpus> ours,
            List<CpuBench.BusyCpus> theirs,
            ToDoubleFunction<CpuBench.BusyCpus> value) {
        var mean = ours.stream().mapToDouble(value).average().orElseThrow();
        var otherMean = theirs.stream().mapToDouble(value).average().orElseThrow();
        out().printf(Locale.ROOT, "%-16s %7.2f %7.2f %5.0f %%%n", part, mean, otherMean, 100 * mean / otherMean);
    }
}
