package aeterna.chaos.stack;

import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * What profiles mean that were written for an earlier version of the stack, as {@code stack/profiles/earlier/values.yaml} says.
 *
 * @param since the values that they do not have, and what holds then
 * @param gone why nothing reads a value any more, by its name
 */
record EarlierProfiles(Map<String, String> since, Map<String, String> gone) {
    EarlierProfiles {
        since = Map.copyOf(since);
        gone = Map.copyOf(gone);
    }

    /** @param stack the folder {@code stack/} */
    static EarlierProfiles read(Path stack) {
        var path = stack.resolve("profiles/earlier/values.yaml");
        if (!Files.exists(path)) {
            return new EarlierProfiles(Map.of(), Map.of());
        }
        var file = Yaml.read(path).only(Set.of("since", "gone"));
        return new EarlierProfiles(file.get("since").textMap(), file.get("gone").textMap());
    }

    /** Says of a value that nothing reads any more that it was passed over. */
    Workaround passedOver(String profile, String name, Yaml value) {
        return new Workaround("profile " + profile, name + ": " + value.text(), gone.get(name), "the value is ignored");
    }
}
