package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.FirstRunBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures the way of a new user to the first verdict. */
@Command(
        name = "first-run",
        description = "Measure each step to the first verdict on a machine without images or caches.",
        footer = {
            "",
            "Removes the images that this checkout has built, so no testbed may be using them. Uses empty caches in a temporary"
                    + " directory (5 GB). Afterwards it removes its testbed and that directory, and keeps the new images."
                    + " Compiling ./chaos is not measured. Raw results go to reports/bench/.",
            "Exit code: that of the run."
        })
@Example(does = "Measure the smoke group", with = "smoke")
final class BenchFirstRunCommand extends Benchmark {
    private static final String TESTBED = "first-run";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Parameters(
            arity = "0..1",
            paramLabel = "SCENARIO",
            defaultValue = "PostgresPrimaryLoss.aStandbyTakesOverFromADyingPrimary",
            description = "The experiment to run (default: ${DEFAULT-VALUE}).")
    private String scenario;

    @Option(names = "--with-images", description = "Keep the existing images, and measure with them.")
    private boolean withImages;

    @Override
    public Integer call() {
        var home = cliContext().home();
        var caches = home.resolve(Path.of("target", "first-run"));
        if (!withImages) {
            removeImages();
        }
        var chaos = inEmptyCaches(Invocation.of(cliContext().launcher().toString()), caches);
        try {
            return new FirstRunBench(programs(), clock(), out())
                    .run(chaos.and(List.of("run", scenario, "--verbose", "--name", TESTBED)), results());
        } finally {
            must(chaos.and(List.of("down", "--name", TESTBED)), "the benchmark's testbed could not be removed");
            must(
                    Invocation.of("rm", "-rf", "--one-file-system", caches.toString()),
                    "the benchmark's caches could not be removed");
        }
    }

    private static Invocation inEmptyCaches(Invocation chaos, Path caches) {
        return chaos.with("XDG_CACHE_HOME", caches.toString())
                .with("GOCACHE", caches.resolve("go-build").toString())
                .with("GOMODCACHE", caches.resolve("go-mod").toString())
                // Else only root could remove them.
                .with("GOFLAGS", "-modcacherw");
    }

    private void removeImages() {
        var images = cliContext().images(ImageMode.OFFLINE);
        var recipes = images.recipes();
        var there = images.have(recipes.names());
        if (there.isEmpty()) {
            return;
        }
        var command = new ArrayList<String>(List.of("docker", "image", "rm"));
        there.keySet().stream().map(recipes::get).map(Recipe::tag).forEach(command::add);
        must(
                Invocation.of(command),
                "the images could not be removed (./chaos down removes the testbed that uses them)");
    }

    private void must(Invocation invocation, String otherwise) {
        var answer = programs().capture(invocation.atMost(TIMEOUT));
        if (!answer.ok()) {
            throw new Problem(otherwise + ": " + answer.err().strip(), "Run `" + invocation + "` manually.");
        }
    }
}
