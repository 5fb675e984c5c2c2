package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.OptionGroup;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.CustomStackOption;
import aeterna.chaos.cli.options.NewTestbedOptions;
import aeterna.chaos.cli.options.Prerequisites;
import aeterna.chaos.cli.options.ReleaseOptions;
import aeterna.chaos.cli.options.StackOptions;
import aeterna.chaos.cli.options.TestbedPlan;
import aeterna.chaos.format.Shell;
import aeterna.chaos.stack.Component;
import aeterna.chaos.time.DurationText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates or reuses the testbed, and deploys the stack. */
@Command(
        name = "up",
        description = "Create or reuse the testbed, a multi-zone Kubernetes cluster in Docker, and deploy the stack.",
        footer = {
            "",
            "Missing images are built first, and faults of earlier runs are rolled back. The testbed runs until ./chaos down."
        })
@Example(does = "Deploy your stack on the testbed", with = "--stack stack.yaml")
@Example(does = "Create an empty second testbed", with = "--bare --name second")
@OptionGroup(title = "Stack", options = "--stack --bare --dry-run --image --steady-within --keep")
@OptionGroup(
        title = "Testbed",
        options = "--name --topology --timers --provider --image-source",
        advanced = "--no-install")
@OptionGroup(title = "Built-in stack", options = "--chart --values --profile --flavor --operator")
final class UpCommand implements Runnable {
    private final CliContext cliContext;

    @Mixin
    private NewTestbedOptions options;

    @Mixin
    private StackOptions stackOptions;

    @Mixin
    private CustomStackOption own;

    @Mixin
    private Prerequisites prerequisites;

    @Mixin
    private ReleaseOptions release;

    @Option(names = "--bare", description = "Create only the cluster, without the stack.")
    private boolean bare;

    @Option(names = "--dry-run", description = "Print what would be created, without creating it.")
    private boolean dryRun;

    UpCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        long began = cliContext.clock().nanos();
        var wanted = own.request(cliContext.home(), stackOptions, options, List.of(), Optional.empty())
                .withChart(release.chart());
        var request = bare && wanted.own().isEmpty() && !stackOptions.namesProfile()
                ? options.bare(cliContext, wanted.profile())
                : options.request(cliContext, wanted.profile());
        var out = cliContext.out();
        if (dryRun) {
            var harness = options.harness(cliContext);
            TestbedPlan.lines(
                            harness,
                            harness.provider(cliContext.progress()),
                            request,
                            bare ? Optional.empty() : Optional.of(wanted))
                    .forEach(out::println);
            return;
        }
        prerequisites.complete(cliContext);
        try (var setup = options.setup(cliContext, request, wanted)) {
            var up = setup.up(!bare);
            out.printf(
                    "testbed %s: %d nodes Ready in zones %s, up in %s%n",
                    up.name(),
                    up.topology().nodes().size(),
                    up.topology().zones().stream().map(Object::toString).collect(Collectors.joining(", ")),
                    DurationText.of(cliContext.clock().since(began)));
            if (!bare) {
                var stack = setup.deploy(steady -> {});
                out.printf(
                        "stack, profile %s: %s steady, after %s%n",
                        wanted.profile().name(),
                        stack.components().stream().map(Component::id).collect(Collectors.joining(", ")),
                        DurationText.of(cliContext.clock().since(began)));
                setup.plan().requireKnownIssues(stack, cliContext.progress(), cliContext.clock(), out::println);
            }
            out.println("  export KUBECONFIG=" + Shell.quote(up.kubeconfig().toString()));
            out.println("  ./chaos status    ./chaos kubectl get pods -A    ./chaos down");
        }
    }
}
