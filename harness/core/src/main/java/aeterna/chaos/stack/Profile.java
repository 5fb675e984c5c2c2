package aeterna.chaos.stack;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The configuration of a stack: the values for its manifest templates, and patches to the resulting objects.
 *
 * @param name such as {@code recommended}
 * @param values the template values by name, such as {@code postgres.instances}
 * @param changes the patches, in order
 * @param workarounds the documented settings that could not be deployed as written
 * @param expected the known issues
 * @param flavours the required flavour of each component
 * @param components the ids of optional components to deploy
 * @param testbed the default testbed options: {@code topology} and {@code timers}
 * @param leftOut the ids of the components that are not deployed, because no selected scenario uses them
 */
@API(status = STABLE)
public record Profile(
        String name,
        SortedMap<String, String> values,
        @API(status = INTERNAL) List<Yaml> changes,
        @API(status = INTERNAL) List<Workaround> workarounds,
        @API(status = INTERNAL) ExpectedIssues expected,
        Map<String, String> flavours,
        List<String> components,
        Map<String, String> testbed,
        Set<String> leftOut) {
    private static final Set<String> BESIDE_VALUES =
            Set.of("basedOn", "testbed", "workarounds", "changes", "expected", "flavours", "components");

    public Profile {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        changes = List.copyOf(changes);
        workarounds = List.copyOf(workarounds);
        flavours = Map.copyOf(flavours);
        components = List.copyOf(components);
        testbed = Map.copyOf(testbed);
        leftOut = Set.copyOf(leftOut);
    }

    /** A profile that has only template values. */
    @API(status = INTERNAL)
    public Profile(String name, SortedMap<String, String> values) {
        this(name, values, List.of(), List.of(), ExpectedIssues.none(), Map.of(), List.of(), Map.of(), Set.of());
    }

    /**
     * Reads {@code profiles/<name>.yaml}.
     *
     * @param stack the directory {@code stack/}
     */
    @API(status = INTERNAL)
    public static Profile read(Path stack, String name) {
        var folder = stack.resolve("profiles");
        var known = names(folder);
        if (!known.contains(name)) {
            throw new Problem(
                    "unknown profile '" + name + "' in " + folder,
                    Nearest.remedy(name, known) + " To add a profile, create " + folder.resolve(name + ".yaml") + ".");
        }
        var file = Yaml.read(folder.resolve(name + ".yaml"));
        var earlier = EarlierProfiles.read(stack);
        var values = new TreeMap<>(earlier.since());
        var workarounds = new ArrayList<Workaround>();
        file.find("basedOn").map(base -> read(stack, base.text())).ifPresent(base -> values.putAll(base.values()));
        file.map().forEach((component, settings) -> {
            if (!BESIDE_VALUES.contains(component)) {
                settings.map().forEach((key, value) -> {
                    var setting = component + "." + key;
                    if (earlier.gone().containsKey(setting)) {
                        workarounds.add(earlier.passedOver(name, setting, value));
                    } else if (file.find("basedOn").isPresent() && !values.containsKey(setting)) {
                        throw value.problem(
                                "the base profile does not define " + setting,
                                Nearest.remedy(setting, values.keySet()));
                    } else {
                        values.put(setting, value.text());
                    }
                });
            }
        });
        values.put("profile.name", name);
        list(file, "workarounds").stream().map(Workaround::read).forEach(workarounds::add);
        return new Profile(
                name,
                values,
                list(file, "changes"),
                workarounds,
                file.find("expected")
                        .map(expected -> ExpectedIssues.read(expected, earlier::currentCheckName))
                        .orElseGet(ExpectedIssues::none),
                file.find("flavours").map(Yaml::textMap).orElse(Map.of()),
                list(file, "components").stream().map(Yaml::text).toList(),
                file.find("testbed")
                        .map(testbed ->
                                testbed.only(Set.of("topology", "timers")).textMap())
                        .orElse(Map.of()),
                Set.of());
    }

    private static List<Yaml> list(Yaml file, String key) {
        return file.find(key).map(Yaml::list).orElse(List.of());
    }

    private static List<String> names(Path folder) {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(".yaml") && !file.startsWith("."))
                    .map(file -> file.substring(0, file.length() - ".yaml".length()))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new Problem(folder + " cannot be listed", "Run from a complete checkout of the project.", unreadable);
        }
    }

    /** A copy with one existing value changed. */
    public Profile with(String key, String value) {
        get(key);
        var changed = new TreeMap<>(values);
        changed.put(key, value);
        return new Profile(name, changed, changes, workarounds, expected, flavours, components, testbed, leftOut);
    }

    /** A copy that leaves out exactly these components. */
    @API(status = INTERNAL)
    public Profile without(Set<String> ids) {
        return new Profile(name, values, changes, workarounds, expected, flavours, components, testbed, ids);
    }

    /** The value of a key, such as {@code postgres.synchronousCommit}. Throws a {@link Problem} if it is not defined. */
    public String get(String key) {
        var value = values.get(key);
        if (value == null) {
            throw new Problem(
                    "the profile '" + name + "' does not define " + key, Nearest.remedy(key, values.keySet()));
        }
        return value;
    }

    /** The value of a key as a boolean, such as {@code qdrant.wait}. */
    @API(status = INTERNAL)
    public boolean flag(String key) {
        if (!Set.of("true", "false").contains(get(key))) {
            throw new Problem(
                    "the profile '" + name + "' sets " + key + " to " + get(key) + ", which is not a boolean",
                    "Use true or false.");
        }
        return Boolean.parseBoolean(get(key));
    }

    /** The value of a key as an integer, such as {@code postgres.instances}. */
    public int number(String key) {
        try {
            return Integer.parseInt(get(key));
        } catch (NumberFormatException notANumber) {
            throw new Problem(
                    "the profile '" + name + "' sets " + key + " to " + get(key) + ", which is not an integer",
                    "Use an integer.",
                    notANumber);
        }
    }
}
