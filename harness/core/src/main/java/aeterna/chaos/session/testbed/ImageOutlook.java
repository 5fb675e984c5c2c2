package aeterna.chaos.session.testbed;

import aeterna.chaos.doctor.EngineProbe;
import aeterna.chaos.doctor.Footprint;
import aeterna.chaos.doctor.Footprint.NodeKind;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.Images.ImageAvailability;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the images of a testbed would come from now; nothing is pulled or built.
 *
 * @param node the nodes' image, which is among those of the testbed
 * @param testbed what the cluster itself needs
 * @param stack what would be deployed on it
 */
public record ImageOutlook(
        Images images, ImageMode mode, Image node, Collection<Image> testbed, Collection<Image> stack) {
    private static final String IN_ENGINE = "in Docker";
    private static final String PULLED = "to be pulled";
    private static final String BUILT = "to be built";

    /** The images' names by what would be done for them: {@code in Docker}, {@code to be built} or {@code to be pulled}. */
    public SortedMap<String, List<String>> names() {
        var names = new TreeMap<String, List<String>>();
        byAction()
                .forEach((action, some) -> names.put(
                        action,
                        some.stream().map(Image::name).distinct().sorted().toList()));
        return names;
    }

    /** The recipes that would be built, with those that they start from. */
    public List<Recipe> unbuilt() {
        var tags = byAction().getOrDefault(BUILT, List.of()).stream()
                .map(Image::reference)
                .collect(Collectors.toSet());
        var recipes = images.recipes();
        return images.unbuilt(recipes.names().stream()
                .filter(name -> tags.contains(recipes.get(name).tag()))
                .toList());
    }

    /** Whose image the nodes would run. */
    public NodeKind nodeKind() {
        return of(node, upstreamImages()) == ImageAvailability.NOWHERE ? NodeKind.OURS : NodeKind.UPSTREAM;
    }

    /** Upstream's node image, if it would be used. */
    Optional<String> upstreamNode() {
        return upstream(node).filter(any -> nodeKind() == NodeKind.UPSTREAM);
    }

    /** What a new testbed with that number of nodes would need. The images that Docker has count with their size. */
    public Footprint footprint(int nodes, EngineProbe engine) {
        var availability = upstreamImages();
        var sized = new TreeMap<String, Footprint.StackImage>();
        for (var image : stack) {
            var upstream = upstream(image).filter(any -> of(image, availability) != ImageAvailability.NOWHERE);
            sized.computeIfAbsent(
                    upstream.orElse(image.reference()),
                    reference -> new Footprint.StackImage(upstream.isPresent(), engine.imageSize(reference)));
        }
        return new Footprint(nodes, nodeKind(), List.copyOf(sized.values()));
    }

    private Map<String, List<Image>> byAction() {
        var availability = upstreamImages();
        var there = images.obtain(all().map(Image::reference).toList(), false, Progress.none());
        return all().collect(Collectors.groupingBy(image -> switch (of(image, availability)) {
            case ENGINE -> IN_ENGINE;
            case REGISTRY -> PULLED;
            case NOWHERE -> there.contains(image.reference()) ? IN_ENGINE : BUILT;
        }));
    }

    private Stream<Image> all() {
        return Stream.concat(testbed.stream(), stack.stream());
    }

    private Map<String, ImageAvailability> upstreamImages() {
        var references = all().flatMap(image -> upstream(image).stream()).toList();
        return references.isEmpty() ? Map.of() : images.availability(references);
    }

    private ImageAvailability of(Image image, Map<String, ImageAvailability> availability) {
        return upstream(image).map(availability::get).orElse(ImageAvailability.NOWHERE);
    }

    /** The upstream image that is preferred to a local build, if any. */
    private Optional<String> upstream(Image image) {
        return switch (image.flavour()) {
            case REAL -> Optional.of(image.reference());
            case OFFLINE ->
                // A local build of upstream's software is only chosen if its image is unavailable.
                mode.forImage(image.name()) == ImageMode.OFFLINE || image.name().startsWith(Image.UPSTREAM_PREFIX)
                        ? Optional.empty()
                        : images.recipes().get(image.name()).real();
        };
    }
}
