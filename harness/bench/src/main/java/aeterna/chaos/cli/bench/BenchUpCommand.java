package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.UpBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.OptionGroup;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.cli.options.NewTestbedOptions;
import aeterna.chaos.cli.options.StackOptions;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.TestbedDefaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how long a testbed, and the stack on it, take to be made and found again, and what they use idle. */
@Command(
        name = "up",
        description = "Measure the time to create, reuse and remove the testbed, and its idle resource usage.",
        footer = {"", "The testbed of that name is removed before every round. Raw results go to reports/bench/."})
@Example(does = "Compare k3s with kind", with = "--beside kind")
@OptionGroup(title = "Measurement", options = "--rounds --stack --beside")
@OptionGroup(title = "Testbed", options = "--name --topology --timers --provider --image-source")
@OptionGroup(title = "Built-in stack", options = "--profile --flavor --image --operator --steady-within --keep")
final class BenchUpCommand extends Benchmark {
    /** Finding a warm testbed is a matter of seconds; past this something hangs. */
    private static final Duration FIND = Duration.ofMinutes(2);

    @Mixin
    private NewTestbedOptions options;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of rounds (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--stack",
            description =
                    "Also deploy the stack, and measure the time until it is steady. Its images are prepared first.")
    private boolean withStack;

    @Option(
            names = "--beside",
            paramLabel = "PROVIDER",
            description = "Also measure this provider, in alternating rounds, and compare each phase.")
    private String beside;

    @Mixin
    private StackOptions stackOptions;

    @Override
    public Integer call() {
        if (rounds < 1) {
            throw new Problem("--rounds is " + rounds, "Measure at least one round.");
        }
        var home = cliContext().home();
        var stack = stackOptions.request(home, options.flavours(home));
        var request = options.request(cliContext(), stack.profile());
        var requests = new ArrayList<>(List.of(request));
        if (beside != null) {
            requests.add(request.by(TestbedDefaults.provider(beside)));
            if (requests.get(1).provider().equals(request.provider())) {
                throw new Problem(
                        "both testbeds would be created by " + request.provider(),
                        "Specify another provider with --beside.");
            }
        }
        var harness = options.harness(cliContext());
        // Before anything is measured.
        requests.forEach(one ->
                harness.testbeds().ensureImages(one.provider(), cliContext().progress()));
        harness.testbeds().metrics().ensureImage(cliContext().progress());
        new UpBench(
                        harness.provider(cliContext().progress()),
                        requests.stream()
                                .map(one -> new UpBench.Way(one, () -> find(one)))
                                .toList(),
                        (testbed, progress) -> harness.testbeds().metrics().ensureOn(testbed, progress, clock()),
                        withStack ? Optional.of(deployment(request, stack)) : Optional.empty(),
                        clock(),
                        out())
                .run(rounds, results());
        return ExitCode.OK;
    }

    /** The images are got before anything is measured. */
    private Consumer<Testbed> deployment(TestbedRequest request, StackRequest stack) {
        var setup = options.setup(cliContext(), request, stack);
        setup.images();
        return setup::deployOn;
    }

    private void find(TestbedRequest request) {
        var again = options.again(cliContext().launcher(), request, withStack ? stackOptions.again() : "--bare");
        var output = programs().capture(Invocation.of(again).atMost(FIND));
        if (!output.ok()) {
            throw new Problem("the running testbed could not be reused: " + output.err(), "Run `./chaos up` manually.");
        }
    }
}
