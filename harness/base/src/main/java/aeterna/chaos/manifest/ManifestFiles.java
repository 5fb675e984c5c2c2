package aeterna.chaos.manifest;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a search of a directory tree found. The search follows symbolic links, and never enters hidden directories or nested charts.
 *
 * @param files the YAML and JSON files, sorted by name within each directory
 * @param sources the charts and kustomizations, which must be rendered
 * @param skipped the directories that were left out because of their names
 * @param repeated the directories that an earlier search has covered
 */
public record ManifestFiles(
        List<Path> files,
        List<Path> sources,
        List<Path> skipped,
        List<Path> repeated,
        Map<Path, IOException> unreadable) {
    /** Excludes hidden files, which editors and file managers leave beside manifests. */
    private static final Pattern MANIFEST = Pattern.compile("(?is)[^.].*\\.(ya?ml|json)");

    /**
     * What a search leaves out.
     *
     * @param skippedNames the subdirectories that are not entered
     * @param plainOnly whether the root is taken as plain manifests whatever it contains, and kustomizations below it are not entered
     */
    public record SearchOptions(Set<String> skippedNames, boolean plainOnly) {
        /** An application may need the manifests that it vendors. */
        public static final SearchOptions DEPLOY = new SearchOptions(Set.of("node_modules"), true);

        /** An audit often covers a whole repository, including its dependencies and build output. */
        public static final SearchOptions AUDIT = new SearchOptions(Set.of("node_modules", "target", "vendor"), false);
    }

    /** The manifests to deploy from a file or directory. */
    public static ManifestFiles in(Path path) {
        return search(path, SearchOptions.DEPLOY, new HashMap<>());
    }

    /**
     * Searches a file or directory.
     *
     * @param visited the root of the search that covered each real path; searches that share the map read each directory once
     */
    public static ManifestFiles search(Path root, SearchOptions options, Map<Path, Path> visited) {
        var found = new ManifestFiles(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        if (Files.isDirectory(root)) {
            found.collect(root, root, options, visited);
        } else {
            found.files.add(root);
        }
        return found;
    }

    private void collect(Path root, Path directory, SearchOptions options, Map<Path, Path> visited) {
        try (var entries = Files.list(directory)) {
            var earlier = visited.putIfAbsent(directory.toRealPath(), root);
            if (earlier != null) {
                if (directory.equals(root) || !earlier.equals(root)) {
                    repeated.add(directory);
                }
                return;
            }
            var format = SourceFormat.of(directory);
            if (format != SourceFormat.MANIFESTS && !(options.plainOnly() && directory.equals(root))) {
                sources.add(directory);
                if (format == SourceFormat.HELM || options.plainOnly()) {
                    return;
                }
            }
            for (var entry : entries.sorted().toList()) {
                var name = entry.getFileName().toString();
                if (!Files.isDirectory(entry)) {
                    if (MANIFEST.matcher(name).matches()) {
                        files.add(entry);
                    }
                } else if (name.startsWith(".") || options.skippedNames().contains(name)) {
                    skipped.add(entry);
                } else {
                    collect(root, entry, options, visited);
                }
            }
        } catch (IOException failed) {
            unreadable.put(directory, failed);
        }
    }

    /** Whether the search found nothing to read, and no error explains that. */
    public boolean isEmpty() {
        return files.isEmpty() && sources.isEmpty() && repeated.isEmpty() && unreadable.isEmpty();
    }

    /** The Kubernetes objects. A document with neither {@code apiVersion} nor {@code kind}, such as the stack file, is not one. */
    public List<Yaml> objects() {
        unreadable.forEach((directory, cause) -> {
            throw new Problem("cannot list the directory " + directory, "Check its permissions.", cause);
        });
        var objects = KubeObjects.flatten(files.stream()
                .flatMap(file -> Yaml.readAll(file).stream())
                .filter(document -> document.has("kind") || document.has("apiVersion"))
                .toList());
        requireDistinct(objects);
        return objects;
    }

    /** Directories such as dev and prod hold alternatives, and the last one would silently win. */
    private static void requireDistinct(List<Yaml> objects) {
        var seen = new HashMap<List<String>, Yaml>();
        for (var object : objects) {
            var first = seen.putIfAbsent(
                    List.of(
                            object.textAt("apiVersion").orElse(""),
                            KubeObjects.kind(object),
                            KubeObjects.namespace(object),
                            KubeObjects.name(object)),
                    object);
            if (first != null
                    && !KubeObjects.name(object).isEmpty()
                    && !directory(first).equals(directory(object))
                    && !KubeObjects.areEqual(first, object)) {
                throw object.problem(
                        KubeObjects.title(object) + " is also defined at " + first.place(),
                        "Subdirectories are read too. Specify a directory that has only one of the definitions.");
            }
        }
    }

    private static Path directory(Yaml object) {
        return Path.of(object.file()).resolveSibling("");
    }
}
