package aeterna.chaos.audit.cause;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.CredentialForms;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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
        Yaml object,
        List<String> path,
        String pointer,
        Optional<Yaml> before,
        Optional<Yaml> after,
        Yaml place,
        ShownValues values) {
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
        return !path.isEmpty() && path.getLast().equals("image");
    }

    /** Whether a result may have the whole earlier value, in a fix or a patch. */
    boolean mayShowEarlier() {
        return before.stream().noneMatch(value -> values.of(object, path, value).contains(CredentialForms.MASK));
    }

    String text() {
        var subject = title() + (path.isEmpty() ? "" : ", " + field());
        if (before.isEmpty() || after.isEmpty()) {
            var value = path.isEmpty()
                    ? CredentialForms.MASK
                    : shown(before.or(() -> after).orElseThrow(), "");
            return subject
                    + (before.isEmpty() ? ": added" : ": removed")
                    + (value.equals(CredentialForms.MASK) ? "" : " " + shortened(value));
        }
        var was = shown(before.get(), after.get().textAt().orElse(""));
        var now = shown(after.get(), before.get().textAt().orElse(""));
        if (was.equals(now)) {
            return subject + (isImage() ? ": another build of " + now : ": changed");
        }
        return subject + ": " + shortened(was) + " → " + shortened(now);
    }

    /** Of a file in a ConfigMap, the first line that the other version lacks. */
    private String shown(Yaml value, String other) {
        var others = other.lines().collect(Collectors.toSet());
        return value.textAt()
                .filter(text -> text.strip().contains("\n"))
                .map(file -> file.lines()
                        .filter(line -> !others.contains(line))
                        .findFirst()
                        .map(line -> values.of(object, path, line.strip()))
                        .orElse(Words.ELLIPSIS))
                .orElseGet(() -> values.of(object, path, value));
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
