package aeterna.chaos.stack;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One way in which a profile's objects are others than the manifests say.
 *
 * @param what to do
 * @param object {@code Kind/name} of the object
 * @param content the patch, or the whole object to add; empty for a removal
 * @param when for which flavours of which components it is made, such as {@code real} of {@code postgres}; for all when empty
 * @param place where the profile says so
 */
record ManifestChange(Operation what, String object, Optional<Yaml> content, Map<String, String> when, String place) {
    /** What a change does. */
    enum Operation {
        PATCH,
        ADD,
        REMOVE
    }

    /** Reads one entry of a profile's {@code changes}; why and by which section it is so are for people and must be there. */
    static ManifestChange read(Yaml entry) {
        entry.only(Set.of("patch", "add", "remove", "with", "section", "why", "when"));
        entry.get("section").text();
        entry.get("why").text();
        var when = entry.find("when").map(Yaml::textMap).orElseGet(Map::of);
        if (entry.find("add").isPresent()) {
            var added = entry.get("add");
            return new ManifestChange(Operation.ADD, id(added), Optional.of(added), when, entry.place());
        }
        if (entry.find("remove").isPresent()) {
            return new ManifestChange(
                    Operation.REMOVE, entry.get("remove").text(), Optional.empty(), when, entry.place());
        }
        return new ManifestChange(
                Operation.PATCH, entry.get("patch").text(), Optional.of(entry.get("with")), when, entry.place());
    }

    /** Whether it is made when those components run upstream's software. */
    boolean isFor(Set<String> real) {
        return when.entrySet().stream()
                .allMatch(condition -> real.contains(condition.getKey())
                        == condition.getValue().equals("real"));
    }

    /** {@code Kind/name} of an object. */
    static String id(Yaml object) {
        return object.get("kind").text() + "/"
                + object.get("metadata").get("name").text();
    }

    /** Whether it speaks of the one object that a text has, which is only looked at as text: an operator's resources are long. */
    boolean concerns(String document) {
        var slash = object.indexOf('/');
        return document.lines().anyMatch(("kind: " + object.substring(0, slash))::equals)
                && document.lines().anyMatch(("  name: " + object.substring(slash + 1))::equals);
    }

    /** That there is no such object, or one too many. */
    Problem misplaced(boolean there) {
        return new Problem(
                place + ": there is " + (there ? "already an object " : "no object ") + object,
                "Specify an object from the manifests as Kind/name.");
    }

    /** The objects with the change made; throws a {@link Problem} when it speaks of one that is not there, or adds one that is. */
    List<Yaml> in(List<Yaml> objects) {
        var there = objects.stream().anyMatch(one -> id(one).equals(object));
        if (there == (what == Operation.ADD)) {
            throw misplaced(there);
        }
        var changed = new ArrayList<Yaml>();
        for (var one : objects) {
            if (!id(one).equals(object)) {
                changed.add(one);
            } else if (what == Operation.PATCH) {
                changed.add(one.patched(content.orElseThrow()));
            }
        }
        if (what == Operation.ADD) {
            changed.add(content.orElseThrow());
        }
        return changed;
    }
}
