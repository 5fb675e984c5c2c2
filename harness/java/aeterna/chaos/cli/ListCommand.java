package aeterna.chaos.cli;

import aeterna.chaos.cluster.Rollout;
import aeterna.chaos.console.Console;
import aeterna.chaos.expect.PromisePage;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.junit.EveryFault;
import aeterna.chaos.junit.Loss;
import aeterna.chaos.junit.PossibleLosses;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Shard;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.stack.RealFlavours;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.OwnRequest;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the scenarios, the faults that they are made of, or whose software the stack can run. */
@Command(
        name = "list",
        description = "List the scenarios and their experiments, the catalogue of faults, or upstream's software.")
final class ListCommand implements Runnable {
    private final CliContext cliContext;
    private final Console console;

    /** What there is to list. */
    enum Listing {
        SCENARIOS,
        FAULTS,
        FLAVOURS
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "scenarios|faults|flavours",
            defaultValue = "SCENARIOS",
            description = "What to list (default: scenarios).")
    private Listing listing = Listing.SCENARIOS;

    @Option(
            names = "--stack",
            paramLabel = "FILE",
            description = "What can be taken from a stack of your own, as that file describes it.")
    private Path own;

    @Mixin
    private ContextOption context;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description =
                    "List the scenarios or faults that ./chaos run --shard I/N runs, and how long each shard usually takes.")
    private String shard = "";

    @Option(names = "--group", paramLabel = "NAME", description = "With --shard: split only that group of scenarios.")
    private String group;

    ListCommand(CliContext cliContext) {
        this.cliContext = cliContext;
        console = cliContext.console();
    }

    @Override
    public void run() {
        var part = Shard.parse(shard);
        if (group != null && (part.isEmpty() || listing != Listing.SCENARIOS)) {
            throw new Problem(
                    "--group selects the scenarios that --shard splits",
                    "Use it as in ./chaos list --shard 1/4 --group gate.");
        }
        if (part.isPresent()) {
            shard(part.get());
            return;
        }
        if (context.isGiven()) {
            lossesThere();
            return;
        }
        if (own != null) {
            losses();
            return;
        }
        if (listing == Listing.FAULTS) {
            faults();
            return;
        }
        if (listing == Listing.FLAVOURS) {
            flavours();
            return;
        }
        var page = PromisePage.read(cliContext.home().resolve("docs/promises.md"));
        var section = "";
        for (var scenario : Catalogue.onClassPath().classes()) {
            var sources = Catalogue.sources(scenario);
            var about = page.named(sources.toArray(String[]::new)).stream()
                    .findFirst()
                    .map(PromisePage.PageLine::section)
                    .orElse("Not on the page");
            if (!about.equals(section)) {
                section = about;
                console.out().println((section.isEmpty() ? "" : "\n") + about);
            }
            console.out()
                    .printf(
                            "  %-26s %s%n",
                            scenario.getSimpleName().replaceFirst("Scenario$", ""), String.join(" ", sources));
            for (var experiment : Catalogue.experiments(scenario)) {
                experiment(experiment);
            }
        }
        console.out().println();
        console.out()
                .println("./chaos run NAME…  runs some of them: a scenario, Scenario.experiment,"
                        + " 'Scenario.experiment[case]', or a group; ./chaos run all of them.");
    }

    private void shard(Shard part) {
        if (context.isGiven() || own != null || listing == Listing.FLAVOURS) {
            throw new Problem(
                    "--shard lists only the scenarios and the faults of the catalogue",
                    "./chaos run --stack FILE --shard I/N --dry-run shows the losses of a shard.");
        }
        var usually = listing == Listing.FAULTS
                ? EveryFault.experiments(EveryFault.chosen(""))
                : Catalogue.durations(Catalogue.onClassPath().chosen(List.of(), group));
        var plan = part.split(usually);
        plan.experiments().stream()
                .sorted()
                .forEach(name -> console.out().printf("%11s  %s%n", DurationText.of(usually.get(name)), name));
        console.out().println();
        for (var index = 1; index <= part.count(); index++) {
            var experiments = plan.parts().get(index - 1);
            var total = experiments.stream().map(usually::get).reduce(Duration.ZERO, Duration::plus);
            console.out()
                    .println("shard " + new Shard(index, part.count()) + ": " + experiments.size() + " of "
                            + usually.size() + " experiments, " + DurationText.of(total)
                            + (index == part.index() ? " (listed above)" : ""));
        }
    }

    private void losses() {
        var file = StackFile.read(own);
        if (file.source().isEmpty()) {
            console.out()
                    .println("# and, for each Deployment and StatefulSet that is there, kill-pod-abruptly[NAME]"
                            + " and kill-pod-gracefully[NAME]");
        }
        var manifests = OwnManifests.of(file, cliContext.programs());
        if (file.source().isPresent()) {
            Loss.demandKnown(new OwnRequest(file, List.of()), manifests);
        }
        Loss.of(manifests.controllers(), manifests.deployments(), file)
                .forEach(loss -> console.out().println(loss.name()));
    }

    /** In a cluster that is not the harness's own: what can be tried first, then why the rest cannot. */
    private void lossesThere() {
        var stack = context.stack(Optional.ofNullable(own), List.of());
        try (var testbed = context.cluster(cliContext).find(stack)) {
            var rollouts = testbed.cluster().rollouts(stack.file().namespace());
            var losses = Loss.there(
                    rollouts.stream().map(Rollout::name).toList(),
                    rollouts.stream()
                            .filter(rollout -> rollout.kind().equals("Deployment"))
                            .map(Rollout::name)
                            .toList(),
                    stack.file());
            var possible = PossibleLosses.on(testbed);
            losses.stream()
                    .filter(loss -> possible.obstacle(loss).isEmpty())
                    .forEach(loss -> console.out().println(loss.name()));
            losses.forEach(loss -> possible.obstacle(loss).ifPresent(why -> notThere(loss.name(), why)));
            possible.beyond(losses).forEach(this::notThere);
        }
    }

    private void notThere(String name, String why) {
        console.out().printf("# not there: %-36s %s%n", name, why);
    }

    private void flavours() {
        RealFlavours.read(cliContext.home().resolve("stack"))
                .components()
                .values()
                .forEach(upstreamComponent -> {
                    console.out().println(upstreamComponent.id());
                    upstreamComponent
                            .images()
                            .forEach((name, reference) -> console.out().printf("  %-18s %s%n", name, reference));
                    upstreamComponent
                            .operator()
                            .ifPresent(source -> console.out().printf("  %-18s %s%n", "operator", source));
                    upstreamComponent
                            .onlyWhenAsked()
                            .ifPresent(why -> console.out().printf("  %-18s %s%n", "only when asked", why));
                    upstreamComponent
                            .lacks()
                            .forEach((what, why) -> console.out().printf("  lacks %-12s %s%n", what, why));
                });
        console.out().println();
        console.out()
                .println("./chaos up --flavour COMPONENT=real  runs upstream's; auto, which is usual, where its images"
                        + " can be had.");
    }

    private void experiment(Method experiment) {
        var groups = Catalogue.groups(experiment);
        console.out()
                .println("    ." + experiment.getName() + "  (" + words(experiment.getName()) + ")"
                        + (groups.isEmpty() ? "" : "  " + groups));
        var cases = Catalogue.cases(experiment);
        if (!cases.isEmpty()) {
            console.out().println("        for each of " + String.join(", ", cases));
        }
    }

    private void faults() {
        for (var kind : FaultKind.values()) {
            console.out().printf("%-22s told %s%n", kind, told(kind));
            console.out().printf("%-22s seen by %s%n", "", kind.witness());
        }
        console.out().println();
        console.out()
                .println("./chaos run --faults NAME…  tries some of them on the stack, ./chaos run --faults all of"
                        + " them.");
    }

    private static String told(FaultKind kind) {
        return kind.parameters().isEmpty() ? "nothing" : kind.parameters();
    }

    /** {@code aStandbyTakesOver} as people say it. */
    private static String words(String camelCase) {
        return camelCase.replaceAll("(?<!^)([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }
}
