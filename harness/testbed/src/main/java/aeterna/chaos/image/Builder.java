package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.AsyncResults;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.FileUtils;

/**
 * Builds offline images in three parallel lanes, which download the inputs of Go programs, compile them, and assemble the images.
 * Finished parts are reused from the {@link BuildCache}.
 */
final class Builder {
    /** Step 3/9 of the classic builder, [3/9] of BuildKit. */
    private static final Pattern DOCKER_STEP = Pattern.compile("^(?:Step |#\\d+ \\[)(\\d+)/(\\d+)[\\] ]");

    private static final Pattern CLASSIC_BUILDER_GONE =
            Pattern.compile("(?i)(legacy|classic) builder (has been|was|is) (removed|not)|buildkit is (required|the"
                    + " only)|DOCKER_BUILDKIT=0 is no longer");

    /** About the CPU shares of all nodes together. BuildKit accepts the option but ignores it. */
    private static final int CPU_SHARES = 32_768;

    private static final int LANES = 3;

    private final Programs programs;
    private final BuildCache cache;
    private final GoCompiler compiler;
    private final DiskSpace.HostDisks disks;
    private final boolean root;

    /** @param root whether this process runs as root */
    Builder(GoCompiler compiler, DiskSpace.HostDisks disks, boolean root) {
        programs = compiler.programs();
        cache = compiler.cache();
        this.compiler = compiler;
        this.disks = disks;
        this.root = root;
    }

    /**
     * Builds images for the Docker host's architecture.
     *
     * @param recipes in dependency order
     * @param base resolves the tags of base images
     */
    void build(List<Recipe> recipes, Recipes base, EngineCommand engineCommand, Progress progress) {
        var builder = new Builder(compiler.targeting(Platform.ofEngine(programs)), disks, root);
        builder.checkBefore(recipes, engineCommand, progress);
        builder.runLanes(recipes, base, progress);
    }

    DebianBase debian() {
        return new DebianBase(programs, cache, root);
    }

    private MavenJars jars() {
        return new MavenJars(programs, cache);
    }

    private void runLanes(List<Recipe> recipes, Recipes base, Progress progress) {
        var lanes = Executors.newFixedThreadPool(LANES);
        try {
            var done = new ExecutorCompletionService<Void>(lanes);
            var compiled = new HashMap<Recipe, CompletableFuture<Void>>();
            recipes.forEach(recipe -> compiled.put(
                    recipe,
                    recipe.go().isEmpty() ? CompletableFuture.completedFuture(null) : new CompletableFuture<>()));
            // Both lanes take the programs in the same order.
            var downloaded = new Semaphore(0);
            done.submit(() -> {
                for (Recipe recipe : recipes) {
                    for (GoBinary binary : packagedLast(recipe)) {
                        compiler.download(recipe, binary, progress);
                        downloaded.release();
                    }
                }
                return null;
            });
            done.submit(() -> {
                for (Recipe recipe : recipes) {
                    for (GoBinary binary : packagedLast(recipe)) {
                        downloaded.acquire();
                        compiler.compileDownloaded(recipe, binary, progress);
                    }
                    compiled.get(recipe).complete(null);
                }
                return null;
            });
            done.submit(() -> {
                for (Recipe recipe : withoutProgramsFirst(recipes)) {
                    fetch(recipe, progress);
                    compiled.get(recipe).get();
                    assemble(recipe, base, progress);
                }
                return null;
            });
            // Fail fast: the first failure cancels the other lanes.
            for (var lane = 0; lane < LANES; lane++) {
                AsyncResults.result(() -> done.take().get(), "the build was interrupted");
            }
        } finally {
            shutDown(lanes);
        }
    }

    /** A download from conda-forge gives the compiler no work, so it must not wait for one. */
    private static List<GoBinary> packagedLast(Recipe recipe) {
        return recipe.go().stream()
                .sorted(Comparator.comparing(binary -> !binary.conda().isEmpty()))
                .toList();
    }

    /** Images without Go programs are built first, while the compiler runs. Each still follows its base. */
    private static List<Recipe> withoutProgramsFirst(List<Recipe> recipes) {
        var waiting = new HashSet<String>();
        recipes.stream()
                .filter(recipe -> !recipe.go().isEmpty()
                        || recipe.from().filter(waiting::contains).isPresent())
                .forEach(recipe -> waiting.add(recipe.name()));
        var ordered = new ArrayList<>(recipes);
        ordered.sort(Comparator.comparing(recipe -> waiting.contains(recipe.name())));
        return ordered;
    }

    /** Interrupts what still runs and waits until it has ended its programs. */
    private static void shutDown(ExecutorService lanes) {
        lanes.shutdownNow();
        try {
            lanes.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkBefore(List<Recipe> recipes, EngineCommand engineCommand, Progress progress) {
        var space = new DiskSpace(disks);
        for (Recipe recipe : recipes) {
            if (debian().bootstraps(recipe)) {
                space.need(cache.folder(), 1, "the Debian root filesystem");
            } else if (recipe.debootstrap().isPresent()
                    && recipe.real()
                            .filter(engineCommand.references()::contains)
                            .isEmpty()) {
                var debian = recipe.real().orElse("Debian's image");
                throw new Problem(
                        "the image " + recipe.name() + " cannot be built: " + debian
                                + " is not in Docker and cannot be pulled, and debootstrap requires root"
                                + " on a Linux host with Docker's architecture",
                        "Load " + debian
                                + " with `docker load`, or install debootstrap and run `./chaos images` as root once.");
            }
            if (!recipe.wheels().isEmpty() && !Files.exists(cache.part(wheelsPart(recipe)))) {
                requireProgram("python3", "apt-get install python3-pip");
                space.need(cache.folder(), 0.5, "Python packages");
            }
            if (jars().lacks(recipe)) {
                requireProgram("mvn", "apt-get install maven");
            }
        }
        var uncompiled = recipes.stream()
                .flatMap(recipe -> recipe.go().stream()
                        .filter(binary -> compiler.lacks(recipe, binary))
                        .map(binary -> binary.folder(recipe.folder())))
                .toList();
        if (!uncompiled.isEmpty()) {
            compiler.toolchain().fetchIfTooOld(progress);
            var needs = CompilerSpace.of(uncompiled);
            compiler.caches().forEach(folder -> space.need(folder, needs.eachCache(), "Go's caches"));
            space.need(cache.folder(), needs.programs(), "compiled programs");
        }
        boolean withDebian = recipes.stream()
                .anyMatch(recipe ->
                        recipe.from().isPresent() || recipe.debootstrap().isPresent());
        engineCommand
                .root()
                .filter(Files::isDirectory)
                .ifPresent(folder -> space.need(folder, (withDebian ? 1 : 0) + 0.2 * recipes.size(), "images"));
        space.check();
    }

    private void requireProgram(String program, String installing) {
        if (programs.find(program).isEmpty()) {
            throw new Problem(
                    program + " is not installed",
                    "Install it (on Debian: " + installing + "), or run ./chaos doctor --install as root.");
        }
    }

    private void fetch(Recipe recipe, Progress progress) {
        recipe.debootstrap()
                .filter(any -> debian().bootstraps(recipe))
                .ifPresent(tree -> debian().debootstrap(recipe, tree, progress));
        if (!recipe.wheels().isEmpty()) {
            wheels(recipe, progress);
        }
        jars().fetch(recipe, progress);
        if (!recipe.conda().isEmpty() && !Files.exists(cache.part(condaPart(recipe)))) {
            conda(recipe, progress);
        }
    }

    /** Whether this machine has a server for conda-forge, and the recipe has packages for its architecture. */
    boolean canFetchConda(Recipe recipe) {
        return recipe.conda().stream()
                        .anyMatch(one -> one.runsOn(compiler.platform().architecture()))
                && compiler.condaForge().server().isPresent();
    }

    private List<CondaPackage> condaPackages(Recipe recipe) {
        var architecture = compiler.platform().architecture();
        var packages =
                recipe.conda().stream().filter(one -> one.runsOn(architecture)).toList();
        if (packages.isEmpty()) {
            throw new Problem(
                    "the image " + recipe.name() + " has no conda-forge packages for " + architecture,
                    "Load " + recipe.real().orElse("the upstream image") + " with `docker load`.");
        }
        return packages;
    }

    private String condaPart(Recipe recipe) {
        var digest = new Digest();
        condaPackages(recipe).forEach(one -> digest.add(one.sha256()));
        return recipe.name() + ".conda-" + digest.hex();
    }

    private void conda(Recipe recipe, Progress progress) {
        Path draft = cache.draft(condaPart(recipe));
        try (var step = new LoggedStep(programs, cache, progress, recipe, "conda", "fetching conda-forge packages")) {
            compiler.condaForge().fetch(condaPackages(recipe), draft).ifPresent(error -> {
                throw step.failure(error);
            });
        }
        cache.keep(draft, condaPart(recipe));
    }

    private String wheelsPart(Recipe recipe) {
        var digest = new Digest();
        recipe.wheels().forEach(digest::add);
        return recipe.name() + ".wheels-" + digest.hex() + compiler.platform().cacheSuffix();
    }

    private void wheels(Recipe recipe, Progress progress) {
        String part = wheelsPart(recipe);
        if (Files.exists(cache.part(part))) {
            return;
        }
        Path draft = cache.draft(part);
        try (var step = new LoggedStep(programs, cache, progress, recipe, "wheels", "fetching Python packages")) {
            var command = new ArrayList<String>(List.of(
                    "python3",
                    "-m",
                    "pip",
                    "--disable-pip-version-check",
                    "download",
                    "--no-input",
                    "--progress-bar=off",
                    "--only-binary=:all:",
                    "--dest=" + draft));
            // For the image's Python, not this machine's.
            command.addAll(List.of("--implementation=cp", "--python-version=3.11"));
            String arch = compiler.platform().architecture().equals("arm64") ? "aarch64" : "x86_64";
            for (String glibc : List.of("manylinux_2_34", "manylinux_2_28", "manylinux_2_17", "manylinux2014")) {
                command.add("--platform=" + glibc + "_" + arch);
            }
            command.addAll(recipe.wheels());
            step.run(Invocation.of(command));
        }
        cache.keep(draft, part);
    }

    private void assemble(Recipe recipe, Recipes base, Progress progress) {
        try (var step = new LoggedStep(programs, cache, progress, recipe, "docker", "assembling")) {
            if (debian().bootstraps(recipe)) {
                step.run(Invocation.of(
                        "docker",
                        "import",
                        "--change",
                        "LABEL " + Recipe.LABEL + "=" + recipe.name(),
                        "--change",
                        "CMD [\"/bin/sh\"]",
                        debian().rootfs(recipe).toString(),
                        recipe.tag()));
                return;
            }
            Path context = context(recipe);
            var command = new ArrayList<String>(List.of(
                    "docker",
                    "build",
                    "--force-rm",
                    // A warm testbed would leave the build a small share of the CPUs.
                    "--cpu-shares",
                    String.valueOf(CPU_SHARES),
                    "--label",
                    Recipe.LABEL + "=" + recipe.name(),
                    "--tag",
                    recipe.tag(),
                    // BuildKit sets it by itself, the classic builder does not.
                    "--build-arg",
                    "TARGETARCH=" + compiler.platform().architecture()));
            recipe.from()
                    .map(from -> base.get(from).tag())
                    .or(() -> recipe.debootstrap().flatMap(any -> recipe.real()))
                    .ifPresent(from -> command.addAll(List.of("--build-arg", "BASE=" + from)));
            command.add(context.toString());
            LoggedStep.LogReader logReader = (line, shown) -> {
                Matcher matcher = DOCKER_STEP.matcher(line);
                if (matcher.find()) {
                    shown.at(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)), line);
                }
            };
            // The classic builder is in every engine so far and needs no plug-in.
            Invocation classic = Invocation.of(command).with("DOCKER_BUILDKIT", "0");
            int exitCode = step.tryRun(classic, logReader);
            if (exitCode != 0
                    && step.tail().stream()
                            .anyMatch(line -> CLASSIC_BUILDER_GONE.matcher(line).find())) {
                exitCode = step.tryRun(Invocation.of(command), logReader);
            }
            if (exitCode != 0) {
                throw step.failure("'docker build' exited with code " + exitCode);
            }
            cache.draft("context-" + recipe.name());
        }
    }

    /** The recipe's files; below them its binaries in bin/, Go module files in files/, packages in wheels/ and conda/, our jars in lib/. */
    private Path context(Recipe recipe) {
        Path context = cache.draft("context-" + recipe.name());
        var folder = recipe.folder().toFile();
        var products =
                Recipes.PRODUCTS.stream().map(name -> new File(folder, name)).toList();
        try {
            FileUtils.copyDirectory(
                    folder,
                    context.toFile(),
                    file -> !products.contains(file),
                    false,
                    StandardCopyOption.COPY_ATTRIBUTES);
            for (GoBinary binary : recipe.go()) {
                BuildCache.linkAll(compiler.compiled(recipe, binary), context.resolve("bin"));
            }
            for (var file : recipe.files()) {
                var to = Files.createDirectories(context.resolve("files")).resolve(file.output());
                Files.copy(compiler.moduleFolder(recipe, file.module()).resolve(file.path()), to);
            }
            jars().link(recipe, context.resolve("jars"));
            if (recipe.harness().isPresent()) {
                recipe.harness().get().copyTo(context.resolve("lib"));
            }
            if (!recipe.wheels().isEmpty()) {
                BuildCache.linkAll(cache.part(wheelsPart(recipe)), context.resolve("wheels"));
            }
            if (!recipe.conda().isEmpty()) {
                BuildCache.linkAll(cache.part(condaPart(recipe)), context.resolve("conda"));
            }
        } catch (IOException failed) {
            throw new Problem(
                    "the build context " + context + " cannot be written: " + failed.getMessage(),
                    "Check the disk that holds the cache.",
                    failed);
        }
        return context;
    }
}
