package aeterna.chaos.custom.deploy;

import aeterna.chaos.image.Images.ImageAvailability;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Predicts where {@link LocalBuilds#ensure} gets a stack's images by default. Nothing is pulled or built. */
public record ImageSources(LocalBuilds builds, CustomManifests manifests) {
    /** What a run does for an image. */
    public enum ImageState {
        BUILT,
        PRESENT,
        PULLED,
        REPLACED,
        MISSING
    }

    /** An image as the stack names it, with a phrase that explains its state. */
    public record ImageSource(String reference, ImageState state, String detail) {}

    /** The images of the manifests, and those of the containers that Docker itself runs. */
    public List<ImageSource> all(StackFile file) {
        var built = new TreeMap<String, Path>();
        file.build()
                .builds()
                .forEach(build -> ImageOverrides.matching(build.image().text(), manifests.images())
                        .forEach(reference -> built.put(reference, build.context())));
        var references = LocalBuilds.references(manifests, file.userWork().images());
        references.removeAll(built.keySet());
        var upstream = references.stream()
                .flatMap(reference -> upstream(reference).stream())
                .toList();
        return Stream.concat(
                        built.entrySet().stream()
                                .map(image ->
                                        new ImageSource(image.getKey(), ImageState.BUILT, "from " + image.getValue())),
                        all(references, builds.images().availability(upstream)).stream())
                .toList();
    }

    List<ImageSource> all(Set<String> references, Map<String, ImageAvailability> available) {
        var withSecret = new ManifestImages(manifests.includingChanges()).withPullSecret();
        return references.stream()
                .map(reference -> switch (upstream(reference)
                        .map(available::get)
                        .orElse(ImageAvailability.NOWHERE)) {
                    case ENGINE -> new ImageSource(reference, ImageState.PRESENT, "in Docker");
                    case REGISTRY -> new ImageSource(reference, ImageState.PULLED, "if its registry has it");
                    case NOWHERE -> unavailable(reference, withSecret.contains(reference));
                })
                .toList();
    }

    /** The image that is preferred to a local build. */
    private Optional<String> upstream(String reference) {
        return builds.images().recipes().replacing(reference).map(Recipe::real).orElse(Optional.of(reference));
    }

    private ImageSource unavailable(String reference, boolean pullSecret) {
        var recipes = builds.images().recipes();
        var recipe = recipes.replacing(reference)
                .map(Recipe::name)
                .or(() -> builds.recipeFor().apply(reference).filter(any -> manifests.ordered()));
        if (recipe.isPresent()) {
            return new ImageSource(reference, ImageState.REPLACED, "by the local build " + recipe.get());
        }
        var name = ImageReference.parse(reference).name();
        var otherTags = recipes.names().stream()
                .flatMap(known -> recipes.get(known).real().stream())
                .filter(real -> ImageReference.parse(real).name().equals(name))
                .toList();
        return new ImageSource(
                reference,
                ImageState.MISSING,
                "not in Docker, and its registry does not answer"
                        + (pullSecret ? "; the nodes try the pull Secret" : "")
                        + (otherTags.isEmpty() ? "" : "; a local build can replace " + String.join(" or ", otherTags)));
    }
}
