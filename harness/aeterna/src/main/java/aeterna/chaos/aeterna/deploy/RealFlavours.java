package aeterna.chaos.aeterna.deploy;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The upstream software that can replace the substitutes, from {@code stack/flavours/real.yaml}.
 *
 * @param components by id
 * @param checksums the SHA-256 of each operator's manifest, by its URL
 */
public record RealFlavours(SortedMap<String, UpstreamComponent> components, Map<String, String> checksums) {
    /** Requires a tag, because an image's digest changes when it is copied from Docker to the nodes. */
    private static final Pattern PINNED =
            Pattern.compile("[a-z0-9][a-z0-9._-]*(:[0-9]+)?(/[a-z0-9][a-z0-9._-]*)*:[\\w.-]+");

    /** The image of an operator is named after its component, with this suffix. */
    public static final String OPERATOR = "-operator";

    /** The prefix of the names of upstream images. */
    public static final String PREFIX = Image.UPSTREAM_PREFIX;

    public RealFlavours {
        checksums = Map.copyOf(checksums);
        components = Collections.unmodifiableSortedMap(new TreeMap<>(components));
    }

    /**
     * The upstream software of one component.
     *
     * @param images by the names that manifests and options use; the main image is named by the component's id
     * @param built the recipes that build those images from upstream's source, by the same names
     * @param operator the URL or file of the operator to install first
     * @param lacks the features that it does not support, each with the reason
     * @param onlyWhenAsked why it is not selected automatically; empty if it is
     */
    public record UpstreamComponent(
            String id,
            SortedMap<String, String> images,
            SortedMap<String, String> built,
            Optional<String> operator,
            SortedMap<String, String> lacks,
            Optional<String> onlyWhenAsked) {}

    /** Reads the file in the directory {@code stack/}. */
    public static RealFlavours read(Path stack) {
        var components = new TreeMap<String, UpstreamComponent>();
        var checksums = new TreeMap<String, String>();
        Yaml.read(stack.resolve("flavours/real.yaml")).map().forEach((id, entry) -> {
            entry.only(Set.of("images", "built", "operator", "operatorSha256", "lacks", "onlyWhenAsked"));
            entry.get("images").get(id);
            entry.find("operatorSha256")
                    .ifPresent(sum -> checksums.put(entry.get("operator").text(), sum.text()));
            var images = new TreeMap<String, String>();
            entry.get("images").map().forEach((name, reference) -> images.put(name, pinned(reference)));
            components.put(
                    id,
                    new UpstreamComponent(
                            id,
                            images,
                            new TreeMap<>(entry.find("built").map(Yaml::textMap).orElseGet(TreeMap::new)),
                            entry.find("operator").map(Yaml::text),
                            new TreeMap<>(entry.find("lacks").map(Yaml::textMap).orElseGet(TreeMap::new)),
                            entry.find("onlyWhenAsked").map(Yaml::text)));
        });
        return new RealFlavours(components, checksums);
    }

    private static String pinned(Yaml reference) {
        if (!isPinned(reference.text())) {
            throw reference.problem("the image '" + reference.text() + "' has no tag", "Add a tag.");
        }
        return reference.text();
    }

    /** Whether the reference has a tag other than {@code latest}. */
    public static boolean isPinned(String reference) {
        return PINNED.matcher(reference).matches() && !reference.endsWith(":latest");
    }

    /** The component of that id; throws a {@link Problem} when there is no upstream software for it. */
    public UpstreamComponent get(String id) {
        var component = components.get(id);
        if (component == null) {
            throw new Problem(
                    "no upstream image is defined for the component '" + id + "'",
                    Nearest.remedy(id, components.keySet()));
        }
        return component;
    }

    /** Every image name of every component. */
    public List<String> imageNames() {
        return components.values().stream()
                .flatMap(component -> component.images().keySet().stream())
                .toList();
    }

    /** The recipe that builds an image, given the image's reference or the URL of its operator's manifest. */
    public Optional<String> recipeFor(String upstream) {
        return components.values().stream()
                .flatMap(component -> component.built().entrySet().stream()
                        .filter(built -> upstream.equals(component.images().get(built.getKey()))
                                || (built.getKey().equals(component.id() + OPERATOR)
                                        && component.operator().equals(Optional.of(upstream)))))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
