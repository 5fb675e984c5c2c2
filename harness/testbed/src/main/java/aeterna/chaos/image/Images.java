package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.AsyncResults;
import aeterna.chaos.time.Retries;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Finds, pulls and builds a testbed's images. */
public final class Images {
    private final Recipes recipes;
    private final ImageMode mode;
    private final Programs programs;
    private final BuildCache cache;
    private final RegistryProbe registries;
    private final Builder builder;
    private final EngineCommand engineCommand;
    private final HubMirror mirror;
    private final Retries retries;
    private List<String> upcoming = List.of();

    Images(
            Recipes recipes,
            ImageMode mode,
            Programs programs,
            BuildCache cache,
            RegistryProbe registries,
            Builder builder,
            HubMirror mirror,
            Retries retries) {
        this.recipes = recipes;
        this.mode = mode;
        this.programs = programs;
        this.cache = cache;
        this.registries = mode == ImageMode.NO_PULL ? host -> false : registries;
        this.builder = builder;
        this.engineCommand = new EngineCommand(programs);
        this.mirror = mirror;
        this.retries = retries;
    }

    /**
     * The images of a checkout of the project.
     *
     * @param home the project's directory
     * @param environment this process's variables
     */
    public static Images of(Path home, ImageMode mode, Programs programs, Map<String, String> environment) {
        var compiler = GoCompiler.forHost(programs, environment);
        boolean root = "root".equals(System.getProperty("user.name"));
        return new Images(
                Recipes.onDemand(home.resolve("images")),
                mode,
                programs,
                compiler.cache(),
                new HttpRegistryProbe(environment),
                new Builder(compiler, DiskSpace.HostDisks.ofMachine(), root),
                HubMirror.of(environment),
                new Retries(Timekeeper.system()));
    }

    /** A new resolver, which looks up each reference once. */
    public ImageResolver resolver() {
        return new ImageResolver(
                programs, mirror, retries, new ConfigDigests(programs, cache), mode != ImageMode.NO_PULL);
    }

    public Recipes recipes() {
        return recipes;
    }

    /** Extracts and caches a file from a local image, such as an operator's manifest. */
    public Path file(Image image, String path) {
        var name = image.reference().replaceAll("[^A-Za-z0-9.-]", "_");
        var kept = cache.part(name).resolve(Path.of(path).getFileName());
        if (!Files.exists(kept)) {
            var draft = cache.draft(name);
            engineCommand.copy(image.reference(), path, draft.resolve(kept.getFileName()));
            cache.keep(draft, name);
        }
        return kept;
    }

    /** Those of the named images that are present locally. */
    public Map<String, Image> have(Collection<String> names) {
        Set<String> there = engineCommand.references();
        var found = new LinkedHashMap<String, Image>();
        for (String name : names) {
            have(buildable(name, there), there).ifPresent(image -> found.put(name, image));
        }
        return found;
    }

    /** The named recipe, or its alternative if its image is missing and this machine cannot get its packages. */
    private Recipe buildable(String name, Set<String> there) {
        var recipe = recipes.get(name);
        return recipes.withoutConda(name)
                .filter(any -> !there.contains(recipe.tag()) && !builder.canFetchConda(recipe))
                .orElse(recipe);
    }

    private Optional<Image> have(Recipe recipe, Set<String> there) {
        if (mode.forImage(recipe.name()) != ImageMode.OFFLINE
                && recipe.real()
                        .map(ImageReference::normalized)
                        .filter(there::contains)
                        .isPresent()) {
            return recipe.real().map(reference -> new Image(recipe.name(), Image.Flavour.REAL, reference));
        }
        boolean ours = mode != ImageMode.REAL || recipe.real().isEmpty();
        return ours && there.contains(recipe.tag())
                ? Optional.of(new Image(recipe.name(), Image.Flavour.OFFLINE, recipe.tag()))
                : Optional.empty();
    }

    /**
     * Ensures that the named images are present. Pulls upstream images if the mode and the network allow it, and builds the others.
     *
     * @return each name's image, in the order of the names
     * @throws Problem when a registry answers and a pull from it fails three times
     */
    public synchronized Map<String, Image> ensure(Collection<String> names, Progress progress) {
        var missing = missingAfterPull(names, progress);
        if (!missing.isEmpty()) {
            var together = new ArrayList<>(missingAfterPull(upcoming, progress));
            together.addAll(missing);
            cache.exclusively(progress, () -> build(together, progress));
        }
        Map<String, Image> images = have(names);
        for (String name : names) {
            if (!images.containsKey(name)) {
                throw new Problem(
                        "the image " + name + " was removed during this command",
                        "Another program removes images from Docker. Stop it and run the command again.");
            }
        }
        return images;
    }

    /** Runs work whose builds also include the named images, because a larger build overlaps more downloads with compilation. */
    public synchronized void buildingAlso(List<String> names, Runnable work) {
        upcoming = names;
        try {
            work.run();
        } finally {
            upcoming = List.of();
        }
    }

    /** Pulls as {@link #ensure} does, and returns the names of the images that would have to be built. */
    public List<String> missingAfterPull(Collection<String> names, Progress progress) {
        names.forEach(recipes::get);
        Set<String> there = engineCommand.references();
        var upstream = names.stream()
                .filter(name -> mode.forImage(name) != ImageMode.OFFLINE)
                .flatMap(name -> recipes.get(name).real().stream())
                .distinct()
                .toList();
        pullAbsent(upstream, there, progress);
        var missing = new ArrayList<String>();
        for (String name : names) {
            Recipe recipe = buildable(name, there);
            if (have(recipe, there).isEmpty()) {
                if (mode == ImageMode.REAL && recipe.real().isPresent()) {
                    throw new Problem(
                            "the image " + recipe.real().get() + " (" + name
                                    + ") is not available locally and cannot be pulled",
                            "Load it with docker load, or build a substitute with --image-source auto or --image-source offline.");
                }
                missing.add(name);
            }
        }
        return missing;
    }

    /**
     * Returns the upstream images that are present, after pulling missing ones from reachable registries.
     *
     * @param pull false to check local images only
     * @throws Problem if a pull from a reachable registry fails three times
     */
    public Set<String> obtain(Collection<String> references, boolean pull, Progress progress) {
        Set<String> there = engineCommand.references();
        if (pull) {
            pullAbsent(references, there, progress);
        }
        return references.stream()
                .filter(reference -> there.contains(ImageReference.normalized(reference)))
                .collect(Collectors.toSet());
    }

    /** Where an image is available. */
    public enum ImageAvailability {
        ENGINE,
        /** Its registry is reachable. Only a pull shows whether it has the image. */
        REGISTRY,
        NOWHERE
    }

    /** Checks where upstream images are available, without pulling them. */
    public Map<String, ImageAvailability> availability(Collection<String> references) {
        Set<String> there = engineCommand.references();
        Set<String> answering = answering(absent(references, there));
        return references.stream()
                .distinct()
                .collect(Collectors.toMap(
                        reference -> reference,
                        reference -> there.contains(ImageReference.normalized(reference))
                                ? ImageAvailability.ENGINE
                                : answering.contains(mirror.host(reference))
                                        ? ImageAvailability.REGISTRY
                                        : ImageAvailability.NOWHERE));
    }

    /** The reachable registry hosts. They are probed in parallel, so that timeouts overlap. */
    private Set<String> answering(Collection<String> references) {
        var answers = references.stream()
                .map(mirror::host)
                .distinct()
                .collect(Collectors.toMap(
                        host -> host,
                        host -> CompletableFuture.supplyAsync(
                                () -> registries.answers(host),
                                asking -> new Thread(asking, "registry " + host).start())));
        return answers.keySet().stream()
                .filter(host -> AsyncResults.result(answers.get(host)::get, "the registry check was interrupted"))
                .collect(Collectors.toSet());
    }

    /** The named recipes and their bases whose images are missing. */
    public List<Recipe> unbuilt(Collection<String> names) {
        Set<String> there = engineCommand.references();
        return recipes
                .withBases(names.stream()
                        .map(name -> buildable(name, there).name())
                        .toList())
                .stream()
                .filter(recipe -> !there.contains(recipe.tag()))
                .toList();
    }

    /** Checks again, because another process may have built them meanwhile. Returns the number of images built. */
    private int build(List<String> names, Progress progress) {
        List<Recipe> needed = unbuilt(names);
        if (!needed.isEmpty()) {
            obtain(builder.debian().images(needed), true, progress);
            builder.build(needed, recipes, engineCommand, progress);
        }
        return needed.size();
    }

    private static List<String> absent(Collection<String> references, Set<String> there) {
        return references.stream()
                .filter(reference -> !there.contains(ImageReference.normalized(reference)))
                .toList();
    }

    /** Pulls the absent images from the reachable registries, and adds their short references to {@code there}. */
    private void pullAbsent(Collection<String> references, Set<String> there, Progress progress) {
        var wanted = absent(references, there);
        Set<String> answering = answering(wanted);
        for (String reference : wanted) {
            if (answering.contains(mirror.host(reference))) {
                there.add(retries.of(() -> pull(reference, progress)));
            }
        }
    }

    /** One attempt. A failure does not fall back to a local build, because a substitute would then be tested unnoticed. */
    private String pull(String reference, Progress progress) {
        var failure = engineCommand.pull(reference, mirror, progress);
        if (failure.isPresent()) {
            throw new Problem(
                    mirror.source(reference) + " cannot be pulled, although its registry is reachable: "
                            + failure.get(),
                    "Try again later. If the pull was rate-limited, use `docker login`, or set "
                            + "TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX to a Docker Hub mirror. To build the images locally instead, "
                            + "use --image-source offline.");
        }

        return ImageReference.normalized(reference);
    }

    /** The user's cache directory. */
    public Path cacheDirectory() {
        return cache.folder();
    }
}
