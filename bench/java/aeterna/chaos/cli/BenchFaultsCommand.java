package aeterna.chaos.cli;

import aeterna.chaos.bench.FaultBench;
import aeterna.chaos.junit.EveryFault;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.StackAims;
import aeterna.chaos.wiring.StackRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures how long faults take to be injected, seen and healed. */
@Command(
        name = "faults",
        description = "Measure how long it takes to inject each fault, to see it and to heal it.",
        footer = {
            "",
            "Needs the warm testbed with the stack (./chaos up). Target: 500 ms for the act and for the way back, of"
                    + " faults on pods, of freezing and of faults on the network. Raw results go to reports/bench/.",
            "Exit code: 0 the target was met, 1 it was missed, 2 usage or environment."
        })
final class BenchFaultsCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Parameters(
            arity = "0..*",
            paramLabel = "FAULT",
            description = "Kinds of fault (./chaos list faults); those with a target unless given.")
    private List<String> faults = List.of();

    @Mixin
    private BenchGround ground;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "How often each kind (default: ${DEFAULT-VALUE}).")
    private int rounds;

    BenchFaultsCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        var kinds = faults.isEmpty() ? FaultBench.prompt() : EveryFault.chosen(String.join(",", faults));
        var time = Timekeeper.system();
        return ground.measure(cliContext, time, rounds, (harness, testbed, journal, results) -> {
            var stack = harness.stack(
                    testbed, Profile.read(cliContext.home().resolve("stack"), StackRequest.PROFILE), Map.of(), time);
            return new FaultBench(
                            testbed,
                            journal,
                            stack.everythingReady(),
                            StackAims.of(testbed, stack),
                            time,
                            cliContext.console().out())
                    .run(rounds, kinds, results);
        });
    }
}
