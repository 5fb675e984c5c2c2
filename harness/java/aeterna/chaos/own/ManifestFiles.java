package aeterna.chaos.own;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The plain manifests in a file, or in a directory and its subdirectories.
 *
 * @param files the YAML and JSON files, sorted by name within each directory
 * @param skipped the subdirectories that are charts or kustomizations, whose files cannot be applied as they are
 */
record ManifestFiles(List<Path> files, List<Path> skipped) {
    static ManifestFiles in(Path path) {
        if (!Files.isDirectory(path)) {
            return new ManifestFiles(List.of(path), List.of());
        }
        var found = new ManifestFiles(new ArrayList<>(), new ArrayList<>());
        found.collect(path, new HashSet<>());
        return found;
    }

    /** @param visited the real paths seen so far, because symbolic links can form a cycle */
    private void collect(Path directory, Set<Path> visited) {
        try (var entries = Files.list(directory)) {
            if (!visited.add(directory.toRealPath())) {
                return;
            }
            for (var entry : entries.sorted().toList()) {
                var name = entry.getFileName().toString();
                if (name.startsWith(".") || name.equals("node_modules")) {
                    continue;
                }
                if (!Files.isDirectory(entry)) {
                    if (name.matches("(?i).*\\.(ya?ml|json)")) {
                        files.add(entry);
                    }
                } else if (ManifestSource.Kind.of(entry) == ManifestSource.Kind.MANIFESTS) {
                    collect(entry, visited);
                } else {
                    skipped.add(entry);
                }
            }
        } catch (IOException unreadable) {
            throw new Problem("cannot list the directory " + directory, "Check its permissions.", unreadable);
        }
    }

    /** The Kubernetes objects. A document with neither {@code apiVersion} nor {@code kind}, such as the stack file, is not one. */
    List<Yaml> objects() {
        var objects = ManifestSource.apart(files.stream()
                .flatMap(file -> Yaml.readAll(file).stream())
                .filter(document -> document.at("kind").isPresent()
                        || document.at("apiVersion").isPresent())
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
                            OwnManifests.kind(object),
                            object.textAt("metadata", "namespace").orElse(""),
                            OwnManifests.name(object)),
                    object);
            if (first != null
                    && !OwnManifests.name(object).isEmpty()
                    && !directory(first).equals(directory(object))
                    && !first.document().equals(object.document())) {
                throw object.problem(
                        OwnManifests.title(object) + " is also defined at " + first.place(),
                        "Subdirectories are read too. Specify a directory that has only one of the definitions.");
            }
        }
    }

    private static Path directory(Yaml object) {
        return Path.of(object.file()).resolveSibling("");
    }
}
