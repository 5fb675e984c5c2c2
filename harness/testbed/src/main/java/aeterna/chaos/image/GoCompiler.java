package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Retries;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Compiles the Go programs of images; what is finished is in the {@link BuildCache} and never compiled twice. */
record GoCompiler(
        Programs programs, BuildCache cache, GoToolchain toolchain, CondaForge condaForge, Platform platform) {
    private static final Duration FETCHING = Duration.ofSeconds(20);

    static GoCompiler forHost(Programs programs, Map<String, String> environment) {
        return new GoCompiler(
                programs,
                BuildCache.of(environment),
                new GoToolchain(programs, environment),
                new CondaForge(programs, environment, new Retries(Timekeeper.system())),
                Platform.ofHost());
    }

    GoCompiler targeting(Platform other) {
        return new GoCompiler(programs, cache, toolchain, condaForge, other);
    }

    /** Whether a program is neither cached nor part of the package. */
    boolean lacks(Recipe recipe, GoBinary binary) {
        return !Files.exists(compiled(recipe, binary)) && !Files.exists(ShippedPrograms.file(recipe, binary, platform));
    }

    /** The only program of a recipe, outside any image. It is compiled if necessary. */
    Path program(Recipe recipe, Progress progress) {
        var binary = recipe.go().get(0);
        var program = compiled(recipe, binary).resolve(binary.output());
        return Files.exists(program)
                ? program
                : cache.exclusively(progress, () -> {
                    toolchain.fetchIfTooOld(progress);
                    compile(recipe, binary, progress);
                    return program;
                });
    }

    /** Go's build and module cache directories. */
    List<Path> caches() {
        var folders = programs.capture(toolchain.require().with(platform, List.of("env", "GOCACHE", "GOMODCACHE")));
        return folders.out()
                .lines()
                .filter(line -> line.startsWith("/"))
                .map(Path::of)
                .toList();
    }

    /** The directory of the compiled program, or of its conda-forge packages. */
    Path compiled(Recipe recipe, GoBinary binary) {
        return cache.part(part(recipe, binary));
    }

    private String part(Recipe recipe, GoBinary binary) {
        return sourceId(recipe, binary) + platform.cacheSuffix();
    }

    /** Hashes only the program's inputs, so that changing a script does not recompile it. */
    static String sourceId(Recipe recipe, GoBinary binary) {
        Path module = binary.folder(recipe.folder());
        boolean whole = module.equals(recipe.folder().normalize());
        var others = new HashSet<String>(Recipes.PRODUCTS);
        if (whole) {
            others.addAll(Set.of(Recipes.FILE, "Dockerfile"));
        }
        var digest = new Digest().add(binary.toString()).addTree(module, others);
        ClientGoOverlay.of(recipe).ifPresent(overlay -> digest.addTree(overlay.files(), Set.of()));
        return recipe.name() + "." + binary.output() + "-" + digest.hex();
    }

    /** The directory of a Go module, which is downloaded if needed. */
    Path moduleFolder(Recipe recipe, String module) {
        var go = toolchain.require();
        Path pinning = recipe.go().get(0).folder(recipe.folder());
        var fetched = programs.capture(
                go.with(platform, List.of("mod", "download", module)).in(pinning));
        var folder = programs.capture(go.with(platform, List.of("list", "-m", "-f", "{{.Dir}}", module))
                .in(pinning));
        if (!folder.ok() || folder.out().isBlank()) {
            throw new Problem(
                    "the Go module " + module + " cannot be downloaded: "
                            + (fetched.err() + " " + folder.err()).strip(),
                    "Check the network or the variable GOPROXY.");
        }
        return Path.of(folder.out().strip());
    }

    /** Tries conda-forge, and returns whether the download succeeded. */
    private boolean fetched(Recipe recipe, GoBinary binary, String part, Progress progress) {
        var packages = binary.conda().stream()
                .filter(one -> one.runsOn(platform.architecture()))
                .toList();
        if (packages.isEmpty()) {
            return false;
        }
        var draft = cache.draft(part);
        var what = "image " + recipe.name() + ": fetching " + binary.output() + " from conda-forge";
        Optional<String> missing;
        try (var step = progress.begin(what, FETCHING)) {
            missing = condaForge.fetch(packages, draft);
        }
        missing.ifPresentOrElse(
                why -> progress.report("image " + recipe.name() + ": compiling " + binary.output()
                        + " locally, because the conda-forge build is unavailable: " + why),
                () -> cache.keep(draft, part));
        return missing.isEmpty();
    }

    /** Compiles one unless that was done before. */
    void compile(Recipe recipe, GoBinary binary, Progress progress) {
        download(recipe, binary, progress);
        compileDownloaded(recipe, binary, progress);
    }

    /** Downloads a missing program from conda-forge, or else the Go modules that it imports. */
    void download(Recipe recipe, GoBinary binary, Progress progress) {
        if (!lacks(recipe, binary) || fetched(recipe, binary, part(recipe, binary), progress)) {
            return;
        }
        try (var step = new LoggedStep(
                programs,
                cache,
                progress,
                recipe,
                binary.output() + "-modules",
                "fetching the Go modules of " + binary.output())) {
            step.run(toolchain
                    .require()
                    .with(platform, List.of("list", "-deps", "-buildvcs=false", "-tags=" + binary.tags(), binary.pkg()))
                    .in(binary.folder(recipe.folder()))
                    // Go downloads one module for each CPU at a time.
                    .with("GOMAXPROCS", "16"));
        }
    }

    /** The part of {@link #compile} that follows {@link #download}. */
    void compileDownloaded(Recipe recipe, GoBinary binary, Progress progress) {
        String part = part(recipe, binary);
        if (Files.exists(cache.part(part))) {
            return;
        }
        Path draft = cache.draft(part);
        var shipped = ShippedPrograms.file(recipe, binary, platform);
        if (Files.exists(shipped)) {
            ShippedPrograms.copy(shipped, draft.resolve(binary.output()));
            cache.keep(draft, part);
            return;
        }
        GoToolchain.Go go = toolchain.require();
        Path module = binary.folder(recipe.folder());
        var flags = new ArrayList<String>(List.of("-trimpath", "-buildvcs=false"));
        ClientGoOverlay.of(recipe)
                .map(overlay ->
                        overlay.write(moduleFolder(recipe, ClientGoOverlay.MODULE), module, cache.draft("overlay")))
                .ifPresent(modules -> flags.add("-modfile=" + modules));
        if (!binary.tags().isEmpty()) {
            flags.add("-tags=" + binary.tags());
        }
        if (!binary.ldflags().isEmpty()) {
            flags.add("-ldflags=" + binary.ldflags());
        }
        if (List.of(binary.ldflags().split(" ")).contains("-w")) {
            // The linker would discard the DWARF data anyway.
            flags.add("-gcflags=all=-dwarf=false");
        }
        try (var step =
                new LoggedStep(programs, cache, progress, recipe, binary.output(), "compiling " + binary.output())) {
            var list = new ArrayList<String>(List.of("list", "-deps"));
            list.addAll(flags);
            // The packages that the compiler's cache does not hold: exactly those that go build -v will name.
            list.addAll(List.of("-f", "{{if .Stale}}stale {{.StaleReason}}{{end}}", binary.pkg()));
            var stale = new AtomicLong();
            step.run(go.with(platform, list).in(module), (line, shown) -> {
                if (line.startsWith("stale ") && !line.contains("available in build cache")) {
                    stale.incrementAndGet();
                }
            });
            var build = new ArrayList<String>(List.of("build", "-v"));
            build.addAll(flags);
            build.addAll(List.of("-o", draft.resolve(binary.output()).toString(), binary.pkg()));
            var compiled = new AtomicLong();
            step.step().at(0, stale.get(), stale.get() == 0 ? "linking" : "starting the compiler");
            // Each compiler lives for seconds, and would spend much of them collecting garbage.
            var building =
                    go.with(platform, build).in(module).with("GOGC", "400").with("GOMEMLIMIT", "1536MiB");
            step.run(building, (line, shown) -> {
                if (line.startsWith("go: ")) {
                    shown.at(compiled.get(), stale.get(), line.substring("go: ".length()));
                } else {
                    long done = Math.min(compiled.incrementAndGet(), stale.get());
                    shown.at(done, stale.get(), done == stale.get() ? "linking" : line);
                }
            });
        }
        cache.keep(draft, part);
    }
}
