package aeterna.chaos.own;

import aeterna.chaos.stack.RealFlavours;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The images of pods that an operator creates. They are named in its custom resources, or in its own environment. */
final class OperatorImages {
    /** A line of {@link Yaml#document}. A reference without a slash could be anything else, such as a host and a port. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?m)^([ -]*(?:image|imageName|value): [\"']?)([\\w.:-]+/[\\w./:-]+)([\"']?)$");

    private OperatorImages() {}

    /** The tagged references in a custom resource. */
    static List<String> in(Yaml object) {
        if (!new OwnManifests(List.of(object)).haveOperators()) {
            return List.of();
        }
        return REFERENCE
                .matcher(object.document())
                .results()
                .filter(found -> !found.group(1).contains("value"))
                .map(found -> found.group(2))
                .filter(RealFlavours::isPinned)
                .toList();
    }

    /** @param substitutes by the reference in the document */
    static String replaced(String document, Map<String, String> substitutes) {
        return REFERENCE
                .matcher(document)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + substitutes.getOrDefault(found.group(2), found.group(2)) + found.group(3)));
    }
}
