package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.CpuBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.process.Invocation;
import java.nio.file.Path;
import picocli.CommandLine.Command;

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
final class BenchCpuCommand extends Comparison<CpuBench.BusyCpus> {
    private static final String EXPERIMENT = "ZoneOutage.thePrimarysZoneLosesPower";

    @Override
    public Integer call() {
        var runs = inTurns();
        out().println("busy CPUs           this   other   ratio");
        row("before the fault", runs, CpuBench.BusyCpus::beforeFault);
        row("during the fault", runs, CpuBench.BusyCpus::duringFault);
        row("after the fault", runs, CpuBench.BusyCpus::afterFault);
        return ExitCode.OK;
    }

    @Override
    CpuBench.BusyCpus measure(Path launcher, Path reports) {
        return new CpuBench(programs(), clock(), out())
                .measure(
                        Invocation.of(
                                launcher.toString(),
                                "run",
                                EXPERIMENT,
                                "--rate=100%",
                                "--no-repeat-void",
                                "--reports=" + reports),
                        reports);
    }
}
