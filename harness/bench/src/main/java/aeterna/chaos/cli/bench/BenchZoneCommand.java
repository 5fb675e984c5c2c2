package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.ZoneBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how close together a zone's nodes fail, and whether they come back as they were. */
@Command(
        name = "zone",
        description =
                "Measure how simultaneously a zone's nodes fail, and whether they return with their addresses and data.",
        footer = {
            "",
            "Freezes, isolates and powers off a zone. Needs a running testbed (./chaos up), with or without the stack."
                    + " Target: all nodes fail within 250 ms in every round. Raw results go to reports/bench/.",
            "Exit code: 0 the target was met, 1 it was missed, 2 usage or environment error."
        })
@Example(does = "Measure three rounds", with = "--rounds 3")
final class BenchZoneCommand extends Benchmark {
    @Mixin
    private BenchGround ground;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "10",
            description = "The number of measurements of each fault (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Override
    public Integer call() throws InterruptedException {
        var time = Timekeeper.system();
        return ground.measure(cliContext(), time, rounds, (harness, testbed, journal) -> {
            var busybox = harness.ensureImages(List.of("busybox"), cliContext().progress())
                    .get("busybox");
            return new ZoneBench(testbed, journal, time, busybox.reference(), out()).run(rounds, results());
        });
    }
}
