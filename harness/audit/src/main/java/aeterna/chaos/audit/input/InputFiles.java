package aeterna.chaos.audit.input;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.manifest.gitops.Checkout;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Sorts the paths of a command line, and everything below them, into plain files, Helm charts and Kustomize overlays. */
public final class InputFiles {

    private final Path directory;
    private final boolean standardInput;

    /** Each with whether the command line names it. */
    private final Map<Path, Boolean> files = new LinkedHashMap<>();

    private final List<InputChart> charts = new ArrayList<>();
    private final Map<Path, Kustomization> overlays = new TreeMap<>();
    private final Map<Path, Path> visited = new HashMap<>();
    private final Map<Path, Checkout> checkouts = new HashMap<>();
    private final List<String> skipped = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    private InputFiles(Path directory, boolean standardInput) {
        this.directory = directory.toAbsolutePath().normalize();
        this.standardInput = standardInput;
    }

    /**
     * Searches the paths.
     *
     * @param directory where relative paths start
     * @param given paths, or {@link InputReader#STANDARD_INPUT}
     * @param remoteCharts those of the arguments that name a chart to download
     */
    public static InputFiles of(Path directory, List<String> given, Set<String> remoteCharts) {
        var found = new InputFiles(directory, given.contains(InputReader.STANDARD_INPUT));
        given.stream()
                .filter(name -> !name.equals(InputReader.STANDARD_INPUT))
                .distinct()
                .forEach(name -> {
                    if (remoteCharts.contains(name)) {
                        found.charts.add(new InputChart(name, Optional.empty()));
                    } else {
                        found.add(name);
                    }
                });
        found.leaveToKustomize();
        return found;
    }

    /** The plain manifests that a stack file deploys from a file or directory. */
    public static InputFiles deployed(Path directory, Path source) {
        var found = new InputFiles(directory, false);
        var manifests = ManifestFiles.in(source);
        manifests.files().forEach(file -> found.files.put(file, false));
        found.addUnreadable(manifests);
        return found;
    }

    /** The charts in the order of the arguments, and by path within a directory. */
    public List<InputChart> charts() {
        return charts.stream().distinct().toList();
    }

    /** Whether the search has read that directory. */
    boolean covers(Path path) {
        return visited.values().stream().anyMatch(path::startsWith);
    }

    /** The file with that {@link #name}. */
    Path named(String name) {
        return directory.resolve(name);
    }

    /** The repository of a file. Each is searched only once. */
    Checkout checkout(Path file) {
        var checkout = Checkout.around(file, directory);
        return checkouts.computeIfAbsent(checkout.root(), root -> checkout);
    }

    boolean hasStandardInput() {
        return standardInput;
    }

    Map<Path, Boolean> files() {
        return files;
    }

    /** The kustomizations that no other one includes, by whether they share a base with another. */
    Map<Boolean, List<Kustomization>> overlays() {
        var users = overlays.values().stream()
                .flatMap(overlay -> overlay.parts().stream())
                .collect(Collectors.groupingBy(part -> part, Collectors.counting()));
        return overlays.values().stream()
                .collect(Collectors.partitioningBy(
                        overlay -> overlay.parts().stream().anyMatch(part -> users.get(part) > 1)));
    }

    List<String> skipped() {
        return skipped;
    }

    /** The paths that could not be searched. */
    public List<Problem> problems() {
        return problems;
    }

    /** The name of a file in messages: relative to the working directory, or absolute if it is outside. */
    String name(Path file) {
        var there = file.toAbsolutePath().normalize();
        var name = (there.startsWith(directory) ? directory.relativize(there) : there).toString();
        return name.isEmpty() ? "." : name.replace('\\', '/');
    }

    private void add(String name) {
        var path = directory.resolve(name).normalize();
        if (name.isEmpty()) {
            // An unset shell variable must not stand for the working directory.
            problems.add(new Problem("a path argument is empty", "Specify a file or directory."));
        } else if (Files.isDirectory(path)) {
            search(path);
        } else if (!Files.exists(path)) {
            problems.add(missing(name, path));
        } else if (path.endsWith(SourceFormat.CHART)) {
            addChart(path.getParent());
        } else if (name.endsWith(".tgz")) {
            charts.add(new InputChart(name(path), Optional.of(path)));
        } else if (SourceFormat.KUSTOMIZATIONS.contains(path.getFileName().toString())) {
            overlays.put(path.getParent(), Kustomization.read(path));
        } else {
            files.put(path, true);
        }
    }

    private Problem missing(String name, Path file) {
        var parent = file.getParent();
        if (!Files.isDirectory(parent)) {
            return new Problem("no such directory: " + name(parent), "Check the path.");
        }
        try (var beside = Files.list(parent)) {
            var names = beside.map(other -> other.getFileName().toString())
                    .filter(other -> !other.startsWith("."))
                    .toList();
            return new Problem(
                    "no such file or directory: " + name,
                    Nearest.remedy(file.getFileName().toString(), names));
        } catch (IOException unreadable) {
            return new Problem("no such file or directory: " + name, "Check the path.", unreadable);
        }
    }

    private void addChart(Path chart) {
        try {
            if (Yaml.read(chart.resolve(SourceFormat.CHART)).textAt("type").equals(Optional.of("library"))) {
                skipped.add(name(chart) + ": a library chart has no manifests of its own");
            } else {
                charts.add(new InputChart(name(chart), Optional.of(chart)));
            }
        } catch (Problem malformed) {
            problems.add(malformed);
        }
    }

    private void search(Path top) {
        var found = ManifestFiles.search(top, ManifestFiles.SearchOptions.AUDIT, visited);
        addUnreadable(found);
        found.skipped().stream()
                .filter(path -> !path.endsWith(".git"))
                .forEach(path ->
                        skipped.add(name(path) + ": hidden and dependency directories are read only if you name them"));
        for (var source : new TreeSet<>(found.sources())) {
            if (SourceFormat.of(source) == SourceFormat.HELM) {
                addChart(source);
            } else {
                SourceFormat.kustomizationIn(source).ifPresent(file -> overlays.put(source, Kustomization.read(file)));
            }
        }
        found.files().stream()
                .filter(file -> SourceFormat.KUSTOMIZATIONS.stream().noneMatch(file::endsWith))
                .sorted()
                .forEach(file -> files.putIfAbsent(file, false));
        if (found.isEmpty()) {
            problems.add(new Problem(
                    name(top) + " contains no .yaml, .yml or .json file",
                    "Specify the directory of the manifests. Markdown files are read only if you name them."));
        }
    }

    private void addUnreadable(ManifestFiles found) {
        found.unreadable()
                .forEach((path, cause) ->
                        problems.add(new Problem("cannot read " + name(path), "Check its permissions.", cause)));
    }

    /** Bases, resources and patches are audited as part of the overlay that uses them, and not a second time. */
    private void leaveToKustomize() {
        var parts = overlays.values().stream()
                .flatMap(overlay -> overlay.parts().stream())
                .collect(Collectors.toSet());
        files.keySet().removeAll(parts);
        files.entrySet().removeIf(file -> !file.getValue() && isUnusedByKustomize(file.getKey()));
        var included = new HashSet<>(parts);
        included.retainAll(overlays.keySet());
        // In a cycle every kustomization is included by another. Kustomize reports that when it builds one.
        included.removeIf(base -> overlays.get(base).parts().stream()
                .map(overlays::get)
                .anyMatch(other -> other != null && other.parts().contains(base)));
        overlays.keySet().removeAll(included);
        overlays.values().stream()
                .filter(Kustomization::isComponent)
                .forEach(unused -> skipped.add(name(unused.file()) + ": no overlay includes this component"));
        overlays.values().removeIf(Kustomization::isComponent);
    }

    private boolean isUnusedByKustomize(Path file) {
        for (var above = file.getParent(); above != null; above = above.getParent()) {
            if (overlays.containsKey(above)) {
                skipped.add(name(file) + ": " + name(overlays.get(above).file()) + " does not refer to this file");
                return true;
            }
        }
        return false;
    }
}
