package aeterna.chaos.cli;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.aeterna.plan.HaRequirements;
import aeterna.chaos.check.PromiseCatalog;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ContextOption;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.ImageSources;
import aeterna.chaos.custom.deploy.LocalBuilds;
import aeterna.chaos.extension.Descriptor;
import aeterna.chaos.extension.Key;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.DurationText;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the scenarios, the faults, or the images. */
@Command(name = "list", description = "List the scenarios, faults, promises, protocols, or the images of a stack.")
@Example(does = "List the experiments that a run of your stack selects", with = "--stack stack.yaml")
@Example(does = "List every fault that your stack can be tested with", with = "faults --stack stack.yaml")
@Example(does = "See where the images of your stack come from", with = "images --stack stack.yaml")
@Example(does = "List the scenarios of the built-in stack")
final class ListCommand implements Runnable {
    private final CliContext cliContext;
    private final PrintStream out;

    /** What there is to list. */
    enum Listing {
        SCENARIOS,
        FAULTS,
        PROMISES,
        PROTOCOLS,
        IMAGES,
        FLAVORS;

        static Listing of(String word) {
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "scenarios" -> SCENARIOS;
                case "faults" -> FAULTS;
                case "promises" -> PROMISES;
                case "protocols" -> PROTOCOLS;
                case "images" -> IMAGES;
                case "flavors", "flavours" -> FLAVORS;
                default ->
                    throw new Problem(
                            "cannot list '" + word + "'",
                            Nearest.remedy(
                                    word,
                                    List.of("scenarios", "faults", "promises", "protocols", "images", "flavors")));
            };
        }
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "scenarios|faults|promises|protocols|images|flavors",
            description = "What to list (default: scenarios).")
    private String word = "scenarios";

    @Option(
            names = "--stack",
            paramLabel = "FILE",
            description = "List a custom stack's experiments. With 'faults', list all faults that have a target in it.")
    private Path own;

    @Option(
            names = "--experiments",
            paramLabel = "FILE",
            description = "Check the experiments in this file, and list them. With --stack, list them after the stack"
                    + " file's.")
    private Path experiments;

    @Mixin
    private ContextOption context;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description =
                    "List the scenarios or faults that ./chaos run --shard I/N runs, and how long each shard usually"
                            + " takes.")
    private String shard = "";

    @Option(names = "--group", paramLabel = "NAME", description = "With --shard: split only that group of scenarios.")
    private String group;

    ListCommand(CliContext cliContext) {
        this.cliContext = cliContext;
        out = cliContext.out();
    }

    @Override
    public void run() {
        var listing = Listing.of(word);
        var part = Shard.parse(shard);
        if (group != null && (part.isEmpty() || listing != Listing.SCENARIOS)) {
            throw new Problem(
                    "--group selects the scenarios that --shard splits",
                    "Use it as in ./chaos list --shard 1/4 --group gate.");
        }
        if (listing == Listing.PROMISES || listing == Listing.PROTOCOLS) {
            if (own != null || experiments != null || part.isPresent() || context.isGiven()) {
                throw new Problem("the list of " + word + " is the same for all stacks", "Omit the options.");
            }
            if (listing == Listing.PROMISES) {
                PromiseCatalog.load().all().forEach(promise -> describe(promise, promise.example()));
            } else {
                ClientSection.protocols().all().forEach(this::protocol);
            }
            return;
        }
        if (listing == Listing.IMAGES) {
            if (own == null || part.isPresent() || context.isGiven()) {
                throw new Problem(
                        "the list of images needs --stack, and takes neither --shard nor --context",
                        "For the built-in stack, run ./chaos images --list.");
            }
            images(StackFile.read(own, Optional.ofNullable(experiments).map(ExperimentsFile::read)));
            return;
        }
        if (experiments != null && (part.isPresent() || context.isGiven() || listing == Listing.FLAVORS)) {
            throw new Problem(
                    "--experiments cannot be combined with --shard, --context or flavors", "Omit one of them.");
        }
        if (part.isPresent()) {
            shard(part.get(), listing);
            return;
        }
        if (listing == Listing.FLAVORS && (own != null || context.isGiven())) {
            throw new Problem(
                    "only the built-in stack has flavors",
                    "Omit --stack and --context, or run ./chaos list images --stack FILE.");
        }
        var faults = new FaultListing(cliContext);
        if (context.isGiven()) {
            faults.inExistingCluster(context.cluster(cliContext), context.stack(Optional.ofNullable(own), List.of()));
            return;
        }
        var added = Optional.ofNullable(experiments).map(ExperimentsFile::read);
        if (own != null) {
            faults.ofCustomStack(StackFile.read(own, added), listing == Listing.FAULTS);
        } else if (added.isPresent()) {
            faults.ofBuiltInStack(added.get());
        } else if (listing == Listing.FAULTS) {
            faults.catalogue();
        } else if (listing == Listing.FLAVORS) {
            flavours();
        } else {
            scenarios();
        }
    }

    private void scenarios() {
        var requirements = HaRequirements.load();
        var section = "";
        for (var scenario : Catalogue.onClassPath().classes()) {
            var sources = Catalogue.sources(scenario);
            var about = requirements.named(sources.toArray(String[]::new)).stream()
                    .findFirst()
                    .map(HaRequirements.HaRequirement::section)
                    .orElse("Other scenarios");
            if (!about.equals(section)) {
                section = about;
                out.println((section.isEmpty() ? "" : "\n") + about);
            }
            out.printf(
                    "  %-26s %s%n", scenario.getSimpleName().replaceFirst("Scenario$", ""), String.join(" ", sources));
            for (var experiment : Catalogue.experiments(scenario)) {
                experiment(experiment);
            }
        }
        out.println();
        out.println("./chaos run NAME…  runs a scenario, Scenario.experiment,"
                + " 'Scenario.experiment[case]' or a group. Without a name it runs all but the groups "
                + String.join(" and ", Catalogue.ON_REQUEST) + ".");
    }

    private void protocol(ClientProtocol protocol) {
        describe(protocol, "ADDRESS");
        var features = Stream.concat(
                Stream.of("reads"), protocol.features().stream().sorted().map(Feature::toString));
        var keys = ClientSection.keysOf(protocol).stream().skip(1).map(Key::name);
        out.printf(
                "    Features: %s.%n    Keys: %s.%n",
                String.join(", ", features.toList()), String.join(", ", keys.toList()));
    }

    private void describe(Descriptor descriptor, String example) {
        out.printf("%s: %s%n    %s%n", descriptor.name(), example, Key.plainText(descriptor.description()));
    }

    private void shard(Shard part, Listing listing) {
        if (context.isGiven() || own != null || listing == Listing.FLAVORS) {
            throw new Problem(
                    "--shard lists only the scenarios and the faults of the built-in stack",
                    "./chaos run --stack FILE --shard I/N --dry-run shows the faults of a shard.");
        }
        var usually = listing == Listing.FAULTS
                ? new FaultListing(cliContext).durations()
                : Catalogue.durations(Catalogue.onClassPath().chosen(List.of(), group));
        var plan = part.split(usually);
        plan.experiments().stream()
                .sorted()
                .forEach(name -> out.printf("%11s  %s%n", DurationText.of(usually.get(name)), name));
        out.println();
        for (var index = 1; index <= part.count(); index++) {
            var experiments = plan.parts().get(index - 1);
            var total = experiments.stream().map(usually::get).reduce(Duration.ZERO, Duration::plus);
            out.println("shard " + new Shard(index, part.count()) + ": " + experiments.size() + " of "
                    + usually.size() + " experiments, " + DurationText.of(total)
                    + (index == part.index() ? " (listed above)" : ""));
        }
    }

    private void images(StackFile file) {
        var builds = new LocalBuilds(
                cliContext.images(ImageMode.AUTO), ImageMode.AUTO, Stacks.localBuilds(cliContext.home()));
        var images = new ImageSources(builds, CustomManifests.of(file, cliContext.programs(), builds)).all(file);
        var width = images.stream()
                .mapToInt(image -> image.reference().length())
                .max()
                .orElse(0);
        images.forEach(image -> out.printf(
                "%-" + width + "s  %-8s  %s%n",
                image.reference(),
                image.state().name().toLowerCase(Locale.ROOT),
                image.detail()));
        if (file.source().isEmpty()) {
            out.println("# The stack file has no 'deploy' key, so it does not name the images of the stack's pods.");
        }
    }

    private void flavours() {
        var upstream = RealFlavours.read(cliContext.home().resolve("stack"));
        for (var component : upstream.components().values()) {
            out.println(component.id());
            component.images().forEach((name, reference) -> out.printf("  %-18s %s%n", name, reference));
            component.operator().ifPresent(source -> out.printf("  %-18s %s%n", "operator", source));
            component.onlyWhenAsked().ifPresent(why -> out.printf("  %-18s %s%n", "only on request", why));
            component.lacks().forEach((what, why) -> out.printf("  lacks %-12s %s%n", what, why));
        }
        out.println();
        out.println("./chaos up --flavor COMPONENT=real  runs the upstream images."
                + " The default, auto, uses them if they are available.");
    }

    private void experiment(Method experiment) {
        var groups = Catalogue.groups(experiment);
        out.println("    ." + experiment.getName() + (groups.isEmpty() ? "" : "  " + groups));
        var cases = Catalogue.cases(experiment);
        if (!cases.isEmpty()) {
            out.println("        for each of " + String.join(", ", cases));
        }
    }
}
