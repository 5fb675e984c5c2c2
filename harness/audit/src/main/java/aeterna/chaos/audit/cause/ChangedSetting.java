package aeterna.chaos.audit.cause;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * One difference between two versions of the manifests.
 *
 * @param object the later version of its object, unless that was removed
 * @param path the keys that lead to it, and the names or positions of list items in brackets; empty for a whole object
 * @param pointer the same as a JSON pointer into the later version
 * @param place the later value, or its parent if it was removed
 */
record ChangedSetting(
        Yaml object, List<String> path, String pointer, Optional<Yaml> before, Optional<Yaml> after, Yaml place) {
    private static final Pattern SECRET =
            Pattern.compile("(?i)pass|pwd|secret|token|key|credential|private|salt|auth|://[^/]*@");
    private static final int WIDTH = 70;

    /** Such as {@code Deployment web}. */
    String title() {
        return KubeObjects.kind(object) + " " + KubeObjects.name(object);
    }

    /** Such as {@code containers[app].image}. */
    String field() {
        return String.join(".", path).replace(".[", "[").replaceFirst("^spec\\.template\\.spec\\.", "");
    }

    /** Such as {@code readinessProbe of Deployment web}. */
    String name() {
        return path.isEmpty() ? title() : field() + " of " + title();
    }

    boolean isOf(PodSet workload) {
        return workload.name().equals(KubeObjects.name(object));
    }

    boolean isImage() {
        return !path.isEmpty() && path.get(path.size() - 1).equals("image");
    }

    /** Passwords also stand in variables and ConfigMaps, where no mask knows them. */
    boolean mayBeSecret() {
        var lastKeys = String.join(" ", path.subList(Math.max(0, path.size() - 2), path.size()));
        return KubeObjects.kind(object).equals("Secret")
                || (!isImage()
                        && SECRET.matcher(lastKeys + " " + shown(before, after) + " " + shown(after, before))
                                .find());
    }

    String text() {
        var subject = title() + (path.isEmpty() ? "" : ", " + field());
        var hidden = path.isEmpty() || mayBeSecret();
        if (before.isEmpty() || after.isEmpty()) {
            return subject
                    + (before.isEmpty() ? ": added" : ": removed")
                    + (hidden ? "" : " " + shortened(shown(before.or(() -> after), Optional.empty())));
        }
        var was = shown(before, after);
        var now = shown(after, before);
        if (was.equals(now) && isImage()) {
            return subject + ": another build of " + now;
        }
        return subject + ": " + (hidden ? "changed" : shortened(was) + " → " + shortened(now));
    }

    /** Of a file in a ConfigMap, the first line that the other version lacks. */
    private static String shown(Optional<Yaml> value, Optional<Yaml> other) {
        var text = value.flatMap(Yaml::textAt).filter(one -> one.strip().contains("\n"));
        var others = other.flatMap(Yaml::textAt).orElse("").lines().toList();
        return text.map(file -> file.lines()
                        .filter(line -> !others.contains(line))
                        .findFirst()
                        .orElse("…")
                        .strip())
                .orElseGet(() -> value.map(
                                one -> one.textAt().map(String::strip).orElseGet(() -> Arguments.flow(one)))
                        .orElse(""));
    }

    private static String shortened(String value) {
        return Words.shortened(value, WIDTH);
    }

    /** Whether a value of the later version is this setting, or lies within it. A chart's values all have their template's position. */
    boolean includes(Yaml value) {
        return after.stream()
                .flatMap(Yaml::descendants)
                .anyMatch(own -> own.place().equals(value.place())
                        && own.column() == value.column()
                        && KubeObjects.areEqual(own, value));
    }

    /** Whether a patch changes this setting, a part of it, or what contains it. */
    boolean overlaps(Explanation.ObjectPatch patch) {
        return !path.isEmpty()
                && patch.kind().equals(KubeObjects.kind(object))
                && patch.name().equals(KubeObjects.name(object))
                && JsonMapper.shared()
                        .readTree(patch.jsonPatch())
                        .valueStream()
                        .map(operation -> operation.path("path").asString() + "/")
                        .anyMatch(other -> other.startsWith(pointer + "/") || (pointer + "/").startsWith(other));
    }
}
