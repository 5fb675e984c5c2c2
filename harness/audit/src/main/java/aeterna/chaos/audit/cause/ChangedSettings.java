package aeterna.chaos.audit.cause;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestValues;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two versions of the manifests. List items that have a name are matched by it. */
final class ChangedSettings {
    /** These follow from other changes. */
    private static final Pattern DERIVED = Pattern.compile(
            "(.*\\.)?metadata\\.(labels\\.(helm\\.sh/chart|app\\.kubernetes\\.io/version)|annotations\\.checksum/.*)");

    private final VersionPair versions;
    private final List<ChangedSetting> found = new ArrayList<>();

    private ChangedSettings(VersionPair versions) {
        this.versions = versions;
    }

    static List<ChangedSetting> of(VersionPair versions) {
        var changes = new ChangedSettings(versions);
        var values = new ShownValues(Stream.concat(versions.before().stream(), versions.after().stream())
                .filter(object -> KubeObjects.kind(object).equals("Service"))
                .map(KubeObjects::name)
                .collect(Collectors.toSet()));
        var earlier = new LinkedHashMap<String, Yaml>();
        versions.before().forEach(object -> earlier.put(versions.key(object), object));
        for (var object : versions.after()) {
            var before = Optional.ofNullable(earlier.remove(versions.key(object)));
            changes.compare(new ChangedSetting(object, List.of(), "", before, Optional.of(object), object, values));
        }
        earlier.values()
                .forEach(object -> changes.found.add(new ChangedSetting(
                        object, List.of(), "", Optional.of(object), Optional.empty(), object, values)));
        return changes.found;
    }

    private void compare(ChangedSetting setting) {
        if (DERIVED.matcher(String.join(".", setting.path())).matches()
                || setting.path().equals(List.of("metadata", "namespace"))) {
            return;
        }
        if (setting.before().isEmpty() || setting.after().isEmpty()) {
            found.add(setting);
            return;
        }
        var before = setting.before().get();
        var after = setting.after().get();
        if (before.isMapping() && after.isMapping()) {
            Stream.concat(after.map().keySet().stream(), before.map().keySet().stream())
                    .distinct()
                    .filter(key -> before.has(key) || after.has(key))
                    .forEach(key -> compare(child(setting, key, key, before.at(key), after.at(key))));
        } else if (before.isList() && after.isList() && isNamed(before) && isNamed(after)) {
            compareByName(setting, before.list(), after.list());
        } else if (before.isList()
                && after.isList()
                && before.list().size() == after.list().size()
                && hasMappings(after)) {
            for (var i = 0; i < after.list().size(); i++) {
                compare(child(
                        setting,
                        "[" + i + "]",
                        "" + i,
                        Optional.of(before.list().get(i)),
                        Optional.of(after.list().get(i))));
            }
        } else if (!Arguments.flow(before).equals(Arguments.flow(after))
                || (setting.isImage() && versions.rebuilt().contains(after.scalarText()))) {
            found.add(setting);
        }
    }

    private void compareByName(ChangedSetting list, List<Yaml> before, List<Yaml> after) {
        for (var i = 0; i < after.size(); i++) {
            var name = name(after.get(i));
            var earlier =
                    before.stream().filter(item -> name(item).equals(name)).findFirst();
            compare(child(list, "[" + name + "]", "" + i, earlier, Optional.of(after.get(i))));
        }
        before.stream()
                .filter(item -> after.stream().noneMatch(other -> name(other).equals(name(item))))
                .forEach(
                        item -> compare(child(list, "[" + name(item) + "]", "-", Optional.of(item), Optional.empty())));
    }

    private static ChangedSetting child(
            ChangedSetting parent, String shown, String key, Optional<Yaml> before, Optional<Yaml> after) {
        return new ChangedSetting(
                parent.object(),
                ManifestValues.below(parent.path(), shown),
                Fixes.below(parent.pointer(), key),
                before,
                after,
                after.or(parent::after).orElseThrow(),
                parent.values());
    }

    /** A container may mount one volume twice, so a name need not be unique. */
    private static boolean isNamed(Yaml list) {
        return list.list().stream()
                        .map(ChangedSettings::name)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .count()
                == list.list().size();
    }

    private static boolean hasMappings(Yaml list) {
        return list.list().stream().allMatch(Yaml::isMapping);
    }

    private static String name(Yaml item) {
        return item.textAt("name").orElse("");
    }
}
