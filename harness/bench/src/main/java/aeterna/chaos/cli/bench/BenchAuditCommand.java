package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.AuditBench;
import aeterna.chaos.cli.help.Example;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long an audit takes. */
@Command(
        name = "audit",
        description = "Measure how the time and memory of ./chaos audit grow from 200 to 20,000 objects.",
        footer = {
            "",
            "Takes about a minute, and needs neither Docker nor a cluster. Raw results go to reports/bench/.",
            "Exit code: 0 all targets are met, 1 a target is missed, 2 invalid usage or a failed audit."
        })
@Example(does = "Measure three rounds", with = "--rounds 3")
final class BenchAuditCommand extends Benchmark {
    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of rounds (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Override
    public Integer call() {
        requireAtLeast(1, "--rounds", rounds);
        var bench = new AuditBench(programs(), cliContext().launcher(), clock(), out());
        return exitCode(bench.run(rounds, results()));
    }
}
