package aeterna.chaos.report;

import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The contents of {@code scenarios/requirements.yaml}.
 *
 * @param profilesWithoutCeilings the profiles whose expectations need no ceilings
 */
public record RequirementsFile(List<StackRequirement> requirements, List<String> profilesWithoutCeilings) {
    public RequirementsFile {
        requirements = List.copyOf(requirements);
        profilesWithoutCeilings = List.copyOf(profilesWithoutCeilings);
    }

    /**
     * Reads the file. A project directory without it has no requirements.
     *
     * @throws aeterna.chaos.model.Problem naming the line when it is malformed
     */
    public static RequirementsFile read(Path file) {
        if (Files.notExists(file)) {
            return new RequirementsFile(List.of(), List.of());
        }
        var root = Yaml.read(file).only(Set.of("requirements", "profilesWithoutCeilings"));
        return new RequirementsFile(
                root.get("requirements").map().entrySet().stream()
                        .map(entry -> requirement(entry.getKey(), entry.getValue()))
                        .toList(),
                names(root, "profilesWithoutCeilings"));
    }

    private static StackRequirement requirement(String id, Yaml entry) {
        entry.only(Set.of("title", "experiments", "promises", "times"));
        if (entry.get("title").text().isBlank()) {
            throw entry.get("title").problem("'title' is empty", "Write the name that reports show.");
        }
        return new StackRequirement(
                id,
                entry.get("title").text(),
                names(entry, "experiments"),
                ids(entry, "promises"),
                ids(entry, "times"));
    }

    private static Predicate<String> ids(Yaml entry, String key) {
        var names = names(entry, key);
        return id -> names.isEmpty() || names.stream().anyMatch(name -> PromiseIds.covers(name, id));
    }

    private static List<String> names(Yaml entry, String key) {
        var value = entry.map().get(key);
        if (value == null) {
            return List.of();
        }
        if (value.list().isEmpty()) {
            throw value.problem("'" + key + "' is empty", "List at least one name, or remove the key.");
        }
        return value.list().stream().map(Yaml::text).toList();
    }
}
