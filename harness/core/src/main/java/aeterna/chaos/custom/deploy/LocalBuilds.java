package aeterna.chaos.custom.deploy;

import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The locally built images that replace upstream's images and operator manifests where those are not available.
 *
 * @param recipeFor finds the recipe for an upstream image's reference, or for the URL of an operator's manifest
 */
public record LocalBuilds(Images images, ImageMode mode, Function<String, Optional<String>> recipeFor)
        implements RemoteManifests {
    /** The path of an operator's manifest in its locally built image. */
    public static final String OPERATOR_MANIFEST = "/operator.yaml";

    /** A locally built operator image contains the manifest of the same release, so that no download is needed. */
    @Override
    public String text(String url) {
        var recipe = recipeFor.apply(url).filter(any -> mode != ImageMode.REAL);
        try {
            return recipe.flatMap(this::builtManifest).orElseGet(() -> RemoteManifests.download(url));
        } catch (Problem unavailable) {
            throw recipe.map(name -> new Problem(
                            unavailable.getMessage(),
                            "Build the operator, whose image contains this manifest: `./chaos images " + name + "`.",
                            unavailable))
                    .orElse(unavailable);
        }
    }

    private Optional<String> builtManifest(String recipe) {
        try {
            var image = images.have(List.of(recipe)).get(recipe);
            return image == null
                    ? Optional.empty()
                    : Optional.of(Files.readString(images.file(image, OPERATOR_MANIFEST)));
        } catch (Problem | IOException withoutDocker) {
            return Optional.empty();
        }
    }

    /**
     * Pulls or builds a stack's images, and returns them with their ids by the reference as written. Images that only a pull Secret
     * gives access to are left out.
     *
     * @param containers the images that Docker itself runs
     * @param own those that the team supplies
     */
    public Map<String, Image> ensure(
            CustomManifests manifests, Collection<String> containers, OwnImages own, Progress progress) {
        var named = own.named(manifests.images());
        var built = own.build(manifests.images(), progress);
        var resolver = images.resolver();
        var usage = new ManifestImages(manifests.includingChanges());
        var withSecret = usage.withPullSecret();
        var references = references(manifests, containers);
        references.removeAll(named.keySet());
        references.removeAll(built.keySet());
        var recipes = new TreeMap<String, String>();
        var local = new ArrayList<String>();
        for (var reference : references) {
            images.recipes()
                    .replacing(reference)
                    .map(Recipe::name)
                    .or(() -> manifests.ordered() ? operatorRecipe(reference, progress) : Optional.empty())
                    .ifPresentOrElse(recipe -> recipes.put(reference, recipe), () -> local.add(reference));
        }
        resolver.requireObtainable(
                Stream.concat(local.stream(), named.values().stream()).toList());
        local.removeIf(reference -> !resolver.obtain(
                reference, withSecret.contains(reference) && !containers.contains(reference), progress));
        if (!recipes.isEmpty()) {
            // Docker may have upstream's image for another architecture.
            images.have(recipes.values()).values().forEach(image -> resolver.id(image.reference()));
        }
        local.addAll(resolver.present(usage.mentioned().stream()
                .filter(text -> !references.contains(text) && !built.containsKey(text))
                .toList()));
        var byReference = new TreeMap<String, Image>();
        local.forEach(reference -> byReference.put(reference, new Image(reference, Image.Flavour.REAL, reference)));
        named.forEach((written, reference) -> {
            resolver.obtain(reference, false, progress);
            byReference.put(written, new Image(written, Image.Flavour.REAL, reference));
        });
        // Last, because a build can take minutes.
        recipes.forEach((reference, recipe) -> byReference.put(
                reference, images.ensure(List.of(recipe), progress).get(recipe)));
        var resolved = new TreeMap<>(resolver.resolve(byReference));
        resolved.putAll(built);
        return resolved;
    }

    /** The images that the manifests, the experiments and the container clients certainly need. */
    static Set<String> references(CustomManifests manifests, Collection<String> containers) {
        var references = new TreeSet<>(manifests.includingChanges().images());
        // Istio's webhook replaces this placeholder when a pod is created.
        references.remove("auto");
        references.addAll(containers);
        return references;
    }

    private Optional<String> operatorRecipe(String reference, Progress progress) {
        var recipe = recipeFor
                .apply(reference)
                .filter(any -> mode == ImageMode.OFFLINE
                        || (mode != ImageMode.REAL
                                && images.obtain(List.of(reference), true, progress)
                                        .isEmpty()));
        recipe.ifPresent(name -> progress.report("images: the locally built image " + name + " replaces " + reference));
        return recipe;
    }
}
