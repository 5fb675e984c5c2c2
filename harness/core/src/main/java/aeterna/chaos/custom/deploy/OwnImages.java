package aeterna.chaos.custom.deploy;

import aeterna.chaos.custom.source.ImageBuilder;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.stackfile.BuildSection;
import aeterna.chaos.stackfile.ImageBuild;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The images of one version that the team supplies: those that the stack file builds, and those that an option names. */
public final class OwnImages {
    private final BuildSection section;
    private final ImageOverrides overrides;
    private final Supplier<ImageBuilder> builder;
    private final Map<String, Image> built = new TreeMap<>();
    private final Map<String, String> sources = new TreeMap<>();

    public OwnImages(BuildSection section, ImageOverrides overrides, Supplier<ImageBuilder> builder) {
        this.section = section;
        this.overrides = overrides;
        this.builder = builder;
    }

    /** Whether the stack file or an option names an image that is not among these references. */
    public boolean namesOthersThan(Set<String> written) {
        return Stream.concat(overrides.byName().keySet().stream(), keys().map(Yaml::text))
                .anyMatch(name -> ImageOverrides.matching(name, written).isEmpty());
    }

    /** Refuses a name that matches none of the references, and two that match the same. */
    public void validate(Set<String> written) {
        overrides.requireAmong(written);
        var seen = new HashSet<String>();
        for (var key : keys().toList()) {
            var matching = ImageOverrides.matching(key.text(), written);
            if (matching.isEmpty()) {
                throw key.problem(
                        "the manifests have no image '" + key.text() + "'", Nearest.remedy(key.text(), written));
            }
            for (var reference : matching) {
                if (!seen.add(reference)) {
                    throw key.problem("'build' names the image " + reference + " twice", "Name it once.");
                }
            }
        }
    }

    private Stream<Yaml> keys() {
        return Stream.concat(
                section.builds().stream().filter(build -> !build.borrowed()).map(ImageBuild::image),
                section.external().stream());
    }

    /** The options' replacements, by the reference as written. */
    public Map<String, String> named(Set<String> written) {
        return overrides.in(written);
    }

    /** Builds those of the references that no option replaces. Each is built once. */
    public Map<String, Image> build(Set<String> written, Progress progress) {
        var images = new TreeMap<String, Image>();
        for (var build : section.builds()) {
            var wanted = builtBy(build, written);
            if (!built.keySet().containsAll(wanted)) {
                var source = builder.get().source(build);
                built.putAll(builder.get().build(build, wanted, progress));
                source.ifPresent(commit -> sources.put(built.get(wanted.get(0)).build(), commit));
            }
            wanted.forEach(reference -> images.put(reference, built.get(reference)));
        }
        return images;
    }

    /** The commit of a build that was made here, or else the build itself. */
    public String identify(String build) {
        return sources.getOrDefault(build, build);
    }

    private List<String> builtBy(ImageBuild build, Set<String> written) {
        var named = named(written);
        return ImageOverrides.matching(build.image().text(), written).stream()
                .filter(reference -> !named.containsKey(reference))
                .toList();
    }

    /** The directory from which each of the references is built. */
    public Map<String, Path> contexts(Set<String> written) {
        var contexts = new TreeMap<String, Path>();
        section.builds()
                .forEach(build ->
                        builtBy(build, written).forEach(reference -> contexts.put(reference, build.context())));
        return contexts;
    }

    /** Those of the references that the stack file says are built elsewhere. */
    public Set<String> external(Set<String> written) {
        return section.noCode()
                ? written
                : section.external().stream()
                        .flatMap(key -> ImageOverrides.matching(key.text(), written).stream())
                        .collect(Collectors.toSet());
    }
}
