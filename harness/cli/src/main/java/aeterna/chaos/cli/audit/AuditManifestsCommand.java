package aeterna.chaos.cli.audit;

import aeterna.chaos.aeterna.plan.AeternaPlan;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.cli.options.NewTestbedOptions;
import aeterna.chaos.cli.options.ProfileOption;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Audits the built-in stack's manifests against its profile. */
@Command(
        name = "manifests",
        description = "Compare the findings in the built-in stack's manifests with the known issues of its profile.",
        footer = {
            "",
            "Finds unschedulable pods, PodDisruptionBudgets that block or overlap, selectors that match no pod, and unknown fields."
                    + " Takes the options of ./chaos up, and needs neither Docker nor a cluster. A component uses its upstream image"
                    + " only if --flavor or --image-source specifies real.",
            "Exit code: 0 the findings are the known issues, 1 a finding is new or missing, 2 usage or environment error."
        })
@Example(does = "Check one profile", with = "--profile as-documented")
public final class AuditManifestsCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Mixin
    private NewTestbedOptions options;

    @Mixin
    private ProfileOption profile;

    public AuditManifestsCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        var configured = profile.read(cliContext.home());
        var topology = options.request(cliContext, configured).topology();
        var issues = new AeternaPlan(
                        options.harness(cliContext).planContext(),
                        options.flavours(cliContext.home()),
                        Optional.empty())
                .manifestFindings(configured, topology);
        var out = cliContext.out();
        issues.lines().forEach(out::println);
        var deviation = issues.deviation(configured.name());
        deviation.ifPresent(cliContext.console()::say);
        if (deviation.isEmpty()) {
            out.printf(
                    "profile %s on %s: %d findings, all of them known issues%n",
                    configured.name(), topology.name(), issues.found().size());
        }
        return deviation.isEmpty() ? ExitCode.OK : ExitCode.FOUND;
    }
}
