package aeterna.chaos.stack;

import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The upstream software that can take the place of ours, as {@code stack/flavours/real.yaml} says.
 *
 * @param components by id
 */
public record RealFlavours(SortedMap<String, UpstreamComponent> components) {
    /** By a tag: an image of the engine is given to the nodes by that name, and would have another digest there. */
    private static final Pattern PINNED =
            Pattern.compile("[a-z0-9][a-z0-9._-]*(:[0-9]+)?(/[a-z0-9][a-z0-9._-]*)*:[\\w.-]+");

    /** An operator's own image is called like its component, and this behind it. */
    public static final String OPERATOR = "-operator";

    /** Where an operator's manifest is in its image, when that was built here. */
    public static final String MANIFEST = "/operator.yaml";

    /** Image names of the stack that mean upstream images begin so. */
    public static final String PREFIX = "real.";

    public RealFlavours {
        components = Collections.unmodifiableSortedMap(new TreeMap<>(components));
    }

    /**
     * One component as upstream makes it.
     *
     * @param images by the names that manifests and options use; the component's own image has its id
     * @param built the recipes that make the same images from upstream's own source, by the same names: the component is upstream's
     *     everywhere, and only where its images come from differs; empty where there are none
     * @param operator the manifest of the operator that must be there first, a URL or a file
     * @param lacks what scenarios may ask for and it cannot do, each with the reason
     * @param onlyWhenAsked why it is not chosen by itself; empty when it is
     */
    public record UpstreamComponent(
            String id,
            SortedMap<String, String> images,
            SortedMap<String, String> built,
            Optional<String> operator,
            SortedMap<String, String> lacks,
            Optional<String> onlyWhenAsked) {}

    /** Reads the file in the folder {@code stack/}. */
    public static RealFlavours read(Path stack) {
        var upstreamComponents = new TreeMap<String, UpstreamComponent>();
        Yaml.read(stack.resolve("flavours/real.yaml")).map().forEach((id, entry) -> {
            entry.only(Set.of("images", "built", "operator", "lacks", "onlyWhenAsked"));
            entry.get("images").get(id);
            var images = new TreeMap<String, String>();
            entry.get("images").map().forEach((name, reference) -> images.put(name, pinned(reference)));
            upstreamComponents.put(
                    id,
                    new UpstreamComponent(
                            id,
                            images,
                            new TreeMap<>(entry.find("built").map(Yaml::textMap).orElseGet(TreeMap::new)),
                            entry.find("operator").map(Yaml::text),
                            new TreeMap<>(entry.find("lacks").map(Yaml::textMap).orElseGet(TreeMap::new)),
                            entry.find("onlyWhenAsked").map(Yaml::text)));
        });
        return new RealFlavours(upstreamComponents);
    }

    private static String pinned(Yaml reference) {
        if (!isPinned(reference.text())) {
            throw reference.problem("the image '" + reference.text() + "' has no tag", "Add a tag.");
        }
        return reference.text();
    }

    /** True for a reference with a tag that means one image for good. */
    public static boolean isPinned(String reference) {
        return PINNED.matcher(reference).matches() && !reference.endsWith(":latest");
    }

    /** The component of that id; throws a {@link Problem} when there is no upstream software for it. */
    public UpstreamComponent get(String id) {
        var upstreamComponent = components.get(id);
        if (upstreamComponent == null) {
            throw new Problem(
                    "no upstream image is defined for the component '" + id + "'",
                    Nearest.remedy(id, components.keySet()));
        }
        return upstreamComponent;
    }

    /** Every image name of every component. */
    public List<String> imageNames() {
        return components.values().stream()
                .flatMap(upstreamComponent -> upstreamComponent.images().keySet().stream())
                .toList();
    }
}
