package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The images of pods that an operator creates. They are named in its custom resources, or in its own environment or arguments. */
final class OperatorImages {
    private static final Pattern WORD = Pattern.compile("\\w[\\w./:@-]*");
    private static final Pattern REFERENCE_KEY = Pattern.compile("image|imageName|\\w+Image|value");

    private OperatorImages() {}

    /** The references in a custom resource that have a tag or a digest. An operator may add its own tag to the others. */
    static List<String> in(Yaml object) {
        return fields(object).filter(ImageReference::hasVersion).toList();
    }

    private static Stream<String> fields(Yaml object) {
        return KubeObjects.isCustom(object)
                ? object.descendants()
                        .flatMap(value -> Stream.of("image", "imageName").flatMap(key -> value.textAt(key).stream()))
                        .filter(ImageReference::isValid)
                : Stream.empty();
    }

    /** Everything in an object that could be an image. Most of it is not, such as a host with a port. */
    static Stream<String> candidates(Yaml object) {
        if (Set.of("CustomResourceDefinition", "Secret").contains(KubeObjects.kind(object))) {
            return Stream.empty();
        }
        var words = WORD.matcher(object.scalarText())
                .results()
                .map(MatchResult::group)
                .filter(ImageReference::hasVersion);
        return Stream.concat(
                        words,
                        KubeObjects.isCustom(object) ? Stream.concat(fields(object), split(object)) : Stream.empty())
                .filter(ImageReference::isValid);
    }

    /** References whose name and tag are separate fields. */
    private static Stream<String> split(Yaml value) {
        var name = value.textAt("repository").or(() -> value.textAt("image"));
        var tag = value.textAt("tag").or(() -> value.textAt("version"));
        var registry = value.textAt("registry").map(host -> host + "/").orElse("");
        return Stream.concat(
                name.flatMap(one -> tag.map(other -> registry + one + ":" + other)).stream(),
                value.children().stream().flatMap(OperatorImages::split));
    }

    /**
     * The object with other references. A custom resource whose images are all loaded does not pull them again.
     *
     * @param substitutes by the reference in the document
     */
    static Yaml replaced(Yaml object, Map<String, String> substitutes) {
        var custom = KubeObjects.isCustom(object);
        var images = fields(object).toList();
        var loaded = !images.isEmpty() && substitutes.keySet().containsAll(images);
        return object.replacing((key, written) -> {
            if (loaded && key.equals("imagePullPolicy") && written.equals("Always")) {
                return "IfNotPresent";
            }
            // Elsewhere, a reference without a slash could be a host and a port.
            var image = written.contains("/") || written.contains("@") || (custom && !key.equals("value"));
            return image && REFERENCE_KEY.matcher(key).matches() ? substitutes.getOrDefault(written, written) : written;
        });
    }
}
