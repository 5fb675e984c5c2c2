package aeterna.chaos.cli;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.cli.help.Advanced;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ImageOptions;
import aeterna.chaos.cli.options.Prerequisites;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Pulls, builds or lists the container images. */
@Advanced
@Command(
        name = "images",
        description = "Pull or build the container images.",
        footer = {
            "",
            "Built images are cached, so only the first build is slow. An interrupted build resumes where it stopped."
        })
@Example(does = "Prepare all images before the first run")
@Example(does = "List the images without building them", with = "--list")
final class ImagesCommand implements Runnable {
    private final CliContext cliContext;

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "The images to pull or build (default: all).")
    private List<String> names = List.of();

    @Mixin
    private ImageOptions options;

    @Mixin
    private Prerequisites prerequisites;

    @Option(names = "--list", description = "Only list the images and whether they are present.")
    private boolean list;

    ImagesCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        Images images = cliContext.images(options.mode());
        List<String> wanted = names.isEmpty() ? images.recipes().names() : names;
        wanted.forEach(images.recipes()::get);
        if (list) {
            show(images, wanted, images.have(wanted));
            if (names.isEmpty()) {
                showUpstream(images);
            }
            return;
        }
        prerequisites.complete(cliContext);
        long began = cliContext.clock().nanos();
        Map<String, Image> ready = images.ensure(wanted, cliContext.progress());
        show(images, wanted, ready);
        Duration took = cliContext.clock().since(began);
        cliContext.out().println(ready.size() + " images are ready after " + DurationText.of(took) + ".");
    }

    private void show(Images images, List<String> wanted, Map<String, Image> there) {
        int width = wanted.stream().mapToInt(String::length).max().orElse(0);
        for (String name : wanted) {
            Recipe recipe = images.recipes().get(name);
            Image image = there.get(name);
            String state = image == null
                    ? "missing  " + String.join(" or ", candidates(recipe))
                    : String.format("%-7s  %s", image.flavour(), image.reference());
            cliContext.out().printf("%-" + width + "s  %s  (%s)%n", name, state, recipe.about());
        }
    }

    /** Prints the upstream images that can replace the substitutes. */
    private void showUpstream(Images images) {
        var out = cliContext.out();
        out.println("upstream images (see ./chaos list flavors):");
        var upstream = RealFlavours.read(cliContext.home().resolve("stack"));
        for (var component : upstream.components().values()) {
            var references = component.images().values();
            var missing = new ArrayList<>(references);
            missing.removeAll(images.obtain(references, false, cliContext.progress()));
            var state = missing.isEmpty() ? "pulled" : "not pulled: " + String.join(", ", missing);
            out.printf("%-9s %s%n", component.id(), state);
        }
    }

    /** The references that the mode accepts for an image, in order of preference. */
    private List<String> candidates(Recipe recipe) {
        var candidates = new ArrayList<String>();
        if (options.mode().forImage(recipe.name()) != ImageMode.OFFLINE) {
            recipe.real().ifPresent(candidates::add);
        }
        if (options.mode() != ImageMode.REAL || candidates.isEmpty()) {
            candidates.add(recipe.tag());
        }
        return candidates;
    }
}
