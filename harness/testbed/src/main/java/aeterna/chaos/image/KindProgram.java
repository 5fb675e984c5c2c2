package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Provides the kind executable: the installed one if it is recent enough, otherwise one built from its Go module. */
public final class KindProgram {
    /** The recipe that builds it. */
    public static final String RECIPE = "kind";

    /** The first version that supports the node image. kind supports newer images only on a best-effort basis. */
    static final String OLDEST = "v0.31";

    private static final int OLDEST_MINOR = 31;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Pattern VERSION = Pattern.compile("kind (v(\\d+)\\.(\\d+)\\S*)");

    private final Programs programs;
    private final GoCompiler compiler;

    /** @param environment this process's variables */
    public KindProgram(Programs programs, Map<String, String> environment) {
        this(GoCompiler.forHost(programs, environment));
    }

    KindProgram(GoCompiler compiler) {
        this.programs = compiler.programs();
        this.compiler = compiler;
    }

    /**
     * What is on the PATH.
     *
     * @param version such as {@code v0.33.0}, or what it says instead
     * @param usable whether it is new enough
     */
    record Installed(Path program, String version, boolean usable) {}

    private Optional<Installed> installed() {
        return programs.find("kind").map(program -> {
            var said = programs.capture(Invocation.of("kind", "version").atMost(TIMEOUT))
                    .out();
            var version = VERSION.matcher(said);
            return version.find()
                    ? new Installed(
                            program,
                            version.group(1),
                            Integer.parseInt(version.group(2)) > 0
                                    || Integer.parseInt(version.group(3)) >= OLDEST_MINOR)
                    : new Installed(program, "of an unknown version", false);
        });
    }

    /** Describes the executable that would be used; empty if none is installed or can be built. */
    public Optional<String> outlook() {
        var installed = installed();
        if (installed.filter(Installed::usable).isPresent()) {
            return installed.map(one -> one.version() + ", " + one.program());
        }
        var without = installed
                .map(one -> "kind on the PATH is " + one.version() + ", older than " + OLDEST)
                .orElse("not on the PATH");
        return Optional.of(without + ": --provider kind builds it")
                .filter(built -> compiler.toolchain().obtainable());
    }

    /**
     * The program to run.
     *
     * @param images has its recipe, and perhaps its image
     * @throws Problem when there is none and none can be built
     */
    public Path require(Images images, Progress progress) {
        var installed = installed();
        if (installed.filter(Installed::usable).isPresent()) {
            return installed.get().program();
        }
        var image = images.have(List.of(RECIPE)).get(RECIPE);
        // An image has the program for the engine's machine, but kind runs on this one.
        if (image != null && Platform.ofEngine(programs).equals(compiler.platform())) {
            return images.file(image, "/kind");
        }
        var recipe = images.recipes().get(RECIPE);
        if (compiler.lacks(recipe, recipe.go().get(0)) && !compiler.toolchain().obtainable()) {
            throw new Problem(
                    installed
                                    .map(one -> "kind on the PATH is " + one.version() + ", but " + OLDEST
                                            + " or newer is needed")
                                    .orElse("kind is not on the PATH")
                            + "; Go is not available to build it",
                    "Install a current kind, or Go " + GoToolchain.OLDEST
                            + " or newer. On Debian, ./chaos doctor --install installs Go when run as root. --provider k3s needs neither.");
        }
        return compiler.program(recipe, progress);
    }
}
