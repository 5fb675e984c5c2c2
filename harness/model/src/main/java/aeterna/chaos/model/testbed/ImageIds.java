package aeterna.chaos.model.testbed;

import aeterna.chaos.model.Setting;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The builds that a part of a run has tested. */
public record ImageIds(Map<String, String> byReference) {
    /** A commit or a recipe's hash. Two machines that build the same source get different ids. */
    private static final Pattern SOURCE_TAG = Pattern.compile(".*[0-9a-f]{12}");

    /** The ids that an experiment recorded; empty in older histories. */
    public static ImageIds of(Setting setting) {
        return new ImageIds(setting.conditions().images());
    }

    /** The first 12 digits of an id or a digest, as Docker shows it. */
    public static String abbreviated(String id) {
        return id.replaceAll("sha\\d+:([0-9a-f]{12})[0-9a-f]*", "$1");
    }

    /** Describes the first image whose builds differ. An image that only one side deployed is ignored. */
    public Optional<String> difference(ImageIds other) {
        var others = other.builds();
        for (var mine : builds().entrySet()) {
            var theirs = others.getOrDefault(mine.getKey(), Set.of());
            if (!mine.getValue().containsAll(theirs) && !theirs.containsAll(mine.getValue())) {
                return Optional.of("the build of the image " + mine.getKey() + ": "
                        + abbreviated(String.join(", ", mine.getValue()) + " and " + String.join(", ", theirs)));
            }
        }
        return Optional.empty();
    }

    /** By repository, because a new build may also have a new tag. */
    private Map<String, Set<String>> builds() {
        var builds = new TreeMap<String, Set<String>>();
        byReference.forEach((text, id) -> {
            var reference = ImageReference.parse(text);
            builds.computeIfAbsent(reference.name(), any -> new TreeSet<>())
                    .add(SOURCE_TAG.matcher(reference.tag()).matches() ? reference.tag() : id);
        });
        return builds;
    }
}
