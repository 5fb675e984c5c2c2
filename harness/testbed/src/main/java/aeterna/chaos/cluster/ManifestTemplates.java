package aeterna.chaos.cluster;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * A directory of manifests with {@code ${name}} placeholders for image and profile values. {@code ${file:path}} inserts a file as a quoted
 * string; the path is relative to the manifest.
 */
public record ManifestTemplates(Path folder) {
    private static final Pattern PLACE = Pattern.compile("\\$\\{(?:([a-z][A-Za-z0-9.-]*)|file:([\\w./-]+))}");

    /** The rendered manifests, sorted by file name. Throws a {@link Problem} for a placeholder without a value. */
    public List<String> filled(Map<String, String> values) {
        return List.copyOf(filledFiles(values).values());
    }

    /** The same for the files whose names are selected. */
    public List<String> filled(Predicate<String> selected, Map<String, String> values) {
        return files().stream()
                .filter(file -> selected.test(file.getFileName().toString()))
                .map(file -> fill(file.toString(), read(file), values))
                .toList();
    }

    public SortedMap<Path, String> filledFiles(Map<String, String> values) {
        var filled = new TreeMap<Path, String>();
        files().forEach(file -> filled.put(file, fill(file.toString(), read(file), values)));
        return filled;
    }

    /** The unrendered manifests, sorted by file name. */
    public List<String> texts() {
        return files().stream().map(ManifestTemplates::read).toList();
    }

    private List<Path> files() {
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    // Skips the backups, locks and resource forks of editors and file managers.
                    .filter(file -> !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new Problem(folder + " cannot be listed", "Run from a complete checkout of the project.", unreadable);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new Problem(file + " cannot be read", "It must be a UTF-8 text file.", unreadable);
        }
    }

    /**
     * Replaces the placeholders in a text.
     *
     * @param file where the text is from, for errors and for the files that it includes
     */
    public static String fill(String file, String text, Map<String, String> values) {
        return PLACE.matcher(text).replaceAll(place -> {
            if (place.group(2) != null) {
                var included = read(Path.of(file).resolveSibling(place.group(2)));
                return Matcher.quoteReplacement(JsonMapper.shared().writeValueAsString(included));
            }
            var value = values.get(place.group(1));
            if (value == null) {
                var line = text.substring(0, place.start()).lines().count();
                throw new Problem(
                        file + ":" + Math.max(1, line) + ": no value is defined for ${" + place.group(1) + "}",
                        Nearest.remedy(place.group(1), values.keySet()));
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
