package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.FirstRunBench;
import aeterna.chaos.bench.FreshCheckout;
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
            "Uses empty caches in a temporary directory (5 GB), and removes it and the testbed afterwards."
                    + " Raw results go to reports/bench/.",
            "Without --revision, it first removes the images that this checkout has built, and does not measure compiling ./chaos.",
            "Exit code: that of the run."
        })
@Example(does = "Measure the smoke group", with = "smoke")
@Example(does = "Measure a new clone, and keep the existing images", with = "--revision HEAD")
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

    @Option(names = "--stack", paramLabel = "FILE", description = "The stack file (default: the built-in stack).")
    private Path stack;

    @Option(
            names = "--revision",
            paramLabel = "COMMIT",
            description =
                    "Measure a new clone of this commit, including its compilation. Existing images are neither used nor removed.")
    private String revision;

    @Override
    public Integer call() {
        if (withImages && revision != null) {
            throw new Problem("--revision builds its own images", "Remove --with-images or --revision.");
        }
        var caches = cliContext().home().toAbsolutePath().resolve(Path.of("target", "first-run"));
        // An interrupted measurement leaves warm caches.
        remove(caches);
        try {
            if (revision != null) {
                return measureClone(caches);
            }
            if (!withImages) {
                removeImages();
            }
            return measure(inEmptyCaches(Invocation.of(cliContext().launcher().toString()), caches));
        } finally {
            remove(caches);
        }
    }

    private int measureClone(Path caches) {
        var clone = FreshCheckout.of(cliContext().home(), revision, caches.resolve("checkout"), programs());
        // Maven runs in the clone, and splits this variable at spaces.
        var maven = cliContext().environment().getOrDefault("MAVEN_OPTS", "") + " -Dmaven.repo.local=target/repository";
        try {
            return measure(inEmptyCaches(
                            Invocation.of(clone.directory().resolve("chaos").toString()), caches)
                    .with("MAVEN_OPTS", maven));
        } finally {
            var built = clone.images(programs());
            if (!built.isEmpty()) {
                must(Invocation.of("docker", "image", "rm").and(built), "the benchmark's images could not be removed");
            }
        }
    }

    private int measure(Invocation chaos) {
        var run = chaos.and(List.of("run", scenario, "--verbose", "--name", TESTBED))
                .and(stack == null ? List.of() : List.of("--stack", stack.toString()));
        try {
            return new FirstRunBench(programs(), clock(), out()).run(run, results());
        } finally {
            must(chaos.and(List.of("down", "--name", TESTBED)), "the benchmark's testbed could not be removed");
        }
    }

    private void remove(Path caches) {
        must(
                Invocation.of("rm", "-rf", "--one-file-system", caches.toString()),
                "the benchmark's caches could not be removed");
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
