package aeterna.chaos.cli.bench;

import aeterna.chaos.aeterna.plan.AeternaFaults;
import aeterna.chaos.bench.FaultBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures how long faults take to be injected, seen and healed. */
@Command(
        name = "faults",
        description = "Measure how long it takes to inject, verify and roll back each fault.",
        footer = {
            "",
            "Needs a running testbed with the stack (./chaos up). Target: 500 ms each to inject and to roll back pod, freeze and network"
                    + " faults. Raw results go to reports/bench/.",
            "Exit code: 0 the target was met, 1 it was missed, 2 usage or environment error."
        })
@Example(does = "Measure one fault", with = "freeze-zone --rounds 3")
final class BenchFaultsCommand extends Benchmark {
    @Parameters(
            arity = "0..*",
            paramLabel = "FAULT",
            description = "The faults to measure, from ./chaos list faults (default: those with a time target).")
    private List<String> faults = List.of();

    @Mixin
    private BenchGround ground;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "The number of measurements of each fault (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Override
    public Integer call() throws InterruptedException {
        var kinds = faults.isEmpty() ? FaultBench.TIMED_FAULTS : FaultCatalog.named(String.join(",", faults));
        var time = Timekeeper.system();
        return ground.measure(cliContext(), time, rounds, (harness, testbed, journal) -> {
            var stack = BenchStack.on(testbed, cliContext().home(), time);
            Function<String, Fault> byName = name -> AeternaFaults.fault(name, stack);
            return new FaultBench(testbed, journal, stack.everythingReady(), byName, time, out())
                    .run(rounds, kinds, results());
        });
    }
}
