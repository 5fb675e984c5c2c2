package aeterna.chaos.cli;

import aeterna.chaos.aeterna.plan.FlavourOutlook;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ContextOption;
import aeterna.chaos.cli.options.CustomStackOption;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.cli.options.Prerequisites;
import aeterna.chaos.cli.options.TestbedOptions;
import aeterna.chaos.doctor.Diagnosis;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks the prerequisites. It changes the machine only with {@code --install}. */
@Command(
        name = "doctor",
        description = {
            "Check the prerequisites of this machine or of an existing cluster.",
            "Also shows which images each component would use."
                    + " With --context, checks the existing cluster instead of this machine."
        })
@Example(does = "Check this machine")
@Example(does = "Check an existing cluster and your permissions in it", with = "--context staging --stack stack.yaml")
final class DoctorCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Parameters(
            arity = "0..*",
            paramLabel = "FAULT",
            description = "With --context: the faults to check for (default: all).")
    private List<String> faults = List.of();

    @Option(
            names = "--speed",
            description =
                    "Only measure this machine's speed. Exits with 1 if it is too slow or too busy for reliable verdicts.")
    private boolean speed;

    @Option(
            names = "--install",
            description =
                    "Install what is missing, and start Docker. Needs Debian or Ubuntu, and root or CI=true with sudo.")
    private boolean install;

    @Mixin
    private Prerequisites prerequisites;

    @Mixin
    private ContextOption context;

    @Mixin
    private CustomStackOption own;

    @Mixin
    private TestbedOptions testbed;

    @Spec
    private CommandSpec command;

    DoctorCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        if (!faults.isEmpty() && !context.isGiven()) {
            throw new Problem(
                    "fault arguments require --context: " + String.join(", ", faults),
                    "Specify --context NAME to check an existing cluster, or omit the faults.");
        }
        var given = command.commandLine().getParseResult();
        if (install && (speed || context.isGiven() || given.hasMatchedOption("--no-install"))) {
            throw new Problem(
                    "--install cannot be combined with --speed, --context or --no-install", "Omit one of the options.");
        }
        if (speed) {
            return checkSpeed();
        }
        if (given.hasMatchedOption("--name")) {
            throw new Problem("--name requires --speed", "Add --speed, or omit --name.");
        }
        var diagnoses = context.isGiven() ? conditions() : machine();
        var flavours = context.isGiven() ? List.<Diagnosis>of() : flavours(diagnoses);
        prerequisites.show(
                cliContext, Stream.concat(diagnoses.stream(), flavours.stream()).toList(), List.of());
        if (!install
                && cliContext.host().mayInstall()
                && diagnoses.stream().anyMatch(diagnosis -> diagnosis.fix().isPresent())) {
            cliContext.out().println("To let the harness change this machine, run this command again with --install.");
        }
        boolean lacking = diagnoses.stream().anyMatch(diagnosis -> diagnosis.state() == Diagnosis.State.MISSING);
        return lacking ? ExitCode.PROBLEM : ExitCode.OK;
    }

    private List<Diagnosis> machine() {
        return install ? prerequisites.cured(cliContext) : prerequisites.examine(cliContext);
    }

    /** The check with which every run on a testbed begins. */
    private int checkSpeed() {
        if (context.isGiven()) {
            throw new Problem(
                    "--speed cannot be combined with --context, because the stack and its clients run in that cluster",
                    "Omit one of the two options.");
        }
        var report = testbed.harness(cliContext).measureHost(cliContext.clock());
        var objection = report.objection();
        cliContext.out().println("host: " + report.speed());
        cliContext.out().println(objection.orElse("this machine is fast and idle enough for verdicts"));
        return objection.isPresent() ? ExitCode.MISSED : ExitCode.OK;
    }

    /** Checks the preconditions for injecting faults into an existing cluster. */
    private List<Diagnosis> conditions() {
        var cluster = context.cluster(cliContext);
        var stack = context.stack(own.file(), faults);
        try (var api = cluster.connect()) {
            return cluster.conditions(api, stack).look().stream()
                    .map(one -> one.met()
                            ? Diagnosis.ok(one.subject(), one.seen())
                            : Diagnosis.missing(one.subject(), one.seen(), one.remedy()))
                    .toList();
        }
    }

    /** The flavours that {@code ./chaos up} would deploy; empty if Docker is unavailable. */
    private List<Diagnosis> flavours(List<Diagnosis> diagnoses) {
        boolean lacking = diagnoses.stream()
                .anyMatch(diagnosis -> Set.of("Docker daemon", "proxies").contains(diagnosis.subject())
                        && diagnosis.state() == Diagnosis.State.MISSING);
        if (lacking) {
            return List.of();
        }
        var images = cliContext.images(ImageMode.AUTO);
        return FlavourOutlook.of(cliContext.home().resolve("stack"), images.recipes(), images::availability)
                .entrySet()
                .stream()
                .map(component -> Diagnosis.ok("component " + component.getKey(), component.getValue()))
                .toList();
    }
}
