package aeterna.chaos.own;

import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.stack.RealFlavours;
import aeterna.chaos.stack.RealFlavours.UpstreamComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The locally built images that replace upstream's images and operator manifests where those are not available.
 *
 * @param stackDirectory the directory {@code stack/}, whose {@code flavours/real.yaml} lists the operators
 */
public record LocalBuilds(Images images, ImageMode mode, Path stackDirectory) implements RemoteManifests {
    /** A locally built operator image contains the manifest of the same release, so that no download is needed. */
    @Override
    public String text(String url) {
        var recipe = components()
                .filter(component ->
                        mode != ImageMode.REAL && component.operator().equals(Optional.of(url)))
                .flatMap(component -> Stream.ofNullable(component.built().get(component.id() + RealFlavours.OPERATOR)))
                .findFirst();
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
                    : Optional.of(Files.readString(images.file(image, RealFlavours.MANIFEST)));
        } catch (Problem | IOException withoutDocker) {
            return Optional.empty();
        }
    }

    /** Pulls or builds the images that have a recipe; the nodes pull the others. The keys are the given references. */
    public Map<String, Image> ensure(OwnManifests manifests, Collection<String> others, Progress progress) {
        var references = new LinkedHashSet<>(manifests.images());
        references.addAll(others);
        var byReference = new TreeMap<String, Image>();
        for (var reference : references) {
            byReference.put(
                    reference,
                    images.recipes()
                            .replacing(reference)
                            .map(recipe -> built(recipe.name(), progress))
                            .or(() ->
                                    manifests.steps().isEmpty() ? Optional.empty() : operatorImage(reference, progress))
                            .orElseGet(() -> new Image(reference, Image.Flavour.REAL, reference)));
        }
        return byReference;
    }

    private Optional<Image> operatorImage(String reference, Progress progress) {
        return components()
                .flatMap(component -> component.built().entrySet().stream()
                        .filter(built -> reference.equals(component.images().get(built.getKey()))))
                .map(Map.Entry::getValue)
                .findFirst()
                .filter(recipe -> mode == ImageMode.OFFLINE
                        || (mode != ImageMode.REAL
                                && images.obtain(List.of(reference), true, progress)
                                        .isEmpty()))
                .map(recipe -> {
                    progress.tell("images: the locally built image " + recipe + " replaces " + reference);
                    return built(recipe, progress);
                });
    }

    private Image built(String recipe, Progress progress) {
        return images.ensure(List.of(recipe), progress).get(recipe);
    }

    private Stream<UpstreamComponent> components() {
        return RealFlavours.read(stackDirectory).components().values().stream();
    }
}
