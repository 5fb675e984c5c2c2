package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The working tree of a GitOps repository. It stands for every git source, whatever that source's revision. */
public final class Checkout {
    private final Path root;
    private final Path start;
    private Map<Path, String> texts;
    private Map<Yaml, Set<Path>> built;

    /** @param start the file or directory that the user named */
    public Checkout(Path root, Path start) {
        this.root = root.toAbsolutePath().normalize();
        this.start = start.toAbsolutePath().normalize();
    }

    /** The repository that has this path. Outside git, the working directory if it contains the path, or else the path's own. */
    public static Checkout around(Path path, Path workingDirectory) {
        var start = path.toAbsolutePath().normalize();
        var own = Files.isDirectory(start) ? start : start.getParent();
        return new Checkout(
                Stream.iterate(own, Objects::nonNull, Path::getParent)
                        .filter(above -> Files.exists(above.resolve(".git")))
                        .findFirst()
                        .orElse(own.startsWith(workingDirectory.toAbsolutePath().normalize()) ? workingDirectory : own),
                start);
    }

    public Path root() {
        return root;
    }

    Path start() {
        return start;
    }

    /** A path that an object gives relative to its source, which is the root or a directory between the root and the start. */
    Optional<Path> find(String path) {
        var relative = path.replaceFirst("^/+", "");
        var between =
                Stream.iterate(start.getParent(), above -> above != null && above.startsWith(root), Path::getParent);
        return Stream.concat(Stream.of(root, start.resolveSibling(".")), between)
                .map(source -> source.resolve(relative).normalize())
                .filter(Files::exists)
                .findFirst();
    }

    Path resolve(Yaml owner, String path) {
        return find(path)
                .orElseThrow(() -> place(owner, path)
                        .problem(
                                KubeObjects.title(owner) + " names " + path + ", which is not in " + root,
                                "Specify it in a checkout of its own repository, or set 'root' in the stack file."));
    }

    /** The files and kustomizations that a Kustomization or an Application builds. */
    Set<Path> builtBy(Yaml owner) {
        var reached = new HashSet<Path>();
        for (var source : owner.has("spec", "path") ? List.of(owner.get("spec")) : ArgoSource.allOf(owner)) {
            source.textAt("path").flatMap(this::find).ifPresent(path -> {
                reach(path, reached);
                source.textListAt("components")
                        .forEach(one -> reach(path.resolve(one).normalize(), reached));
            });
        }
        return reached;
    }

    private static void reach(Path path, Set<Path> reached) {
        var kustomization = SourceFormat.kustomizationIn(path);
        if (kustomization.isEmpty()) {
            var found = ManifestFiles.in(path);
            reached.addAll(found.files());
            found.sources().stream()
                    .filter(inner -> SourceFormat.of(inner) == SourceFormat.KUSTOMIZE)
                    .forEach(inner -> reach(inner, reached));
        } else if (reached.add(path)) {
            reached.add(kustomization.get());
            // Kustomize reports a broken file, if the source needs it.
            new ValidationErrors().attempt(() -> {
                var own = Yaml.read(kustomization.get());
                Stream.of("resources", "bases", "components")
                        .flatMap(key -> own.textListAt(key).stream())
                        .forEach(entry -> reach(path.resolve(entry).normalize(), reached));
            });
        }
    }

    /** The nearest Flux Kustomization elsewhere that builds this path, or something in it. */
    Optional<Yaml> parentOf(Path path) {
        return built().keySet().stream()
                .filter(one -> !Path.of(one.file()).startsWith(path))
                .filter(one -> built.get(one).stream().anyMatch(inner -> inner.startsWith(path)))
                .findFirst();
    }

    /** The rules of the nearest Flux Kustomization that builds this file. */
    public SyncRules rulesFor(Path file) {
        return new SyncRules(built().keySet().stream()
                .filter(one -> built.get(one).contains(file))
                .limit(1)
                .toList());
    }

    private Map<Yaml, Set<Path>> built() {
        if (built == null) {
            built = new LinkedHashMap<>();
            objects("kustomize.toolkit.fluxcd.io/v")
                    .filter(GitOps::isKustomization)
                    .forEach(one -> built.put(one, builtBy(one)));
        }
        return built;
    }

    boolean mentions(String text) {
        return texts().values().stream().anyMatch(file -> file.contains(text));
    }

    /** The objects in the files that contain all those texts, the nearest to the start first. Templates and broken files are skipped. */
    Stream<Yaml> objects(String... contained) {
        return texts().entrySet().stream()
                .filter(file -> Stream.of(contained).allMatch(file.getValue()::contains))
                .flatMap(file -> {
                    try {
                        return KubeObjects.flatten(Yaml.parseAll(file.getKey().toString(), file.getValue())).stream();
                    } catch (Problem notYaml) {
                        return Stream.empty();
                    }
                });
    }

    /** The value with this text in the object's own file, because Kustomize's output has no line numbers. */
    Yaml place(Yaml object, String text) {
        var originals = object.isGenerated()
                ? objects(KubeObjects.kind(object), text)
                        .filter(other -> KubeObjects.id(other).equals(KubeObjects.id(object)))
                : Stream.of(object);
        return originals
                .flatMap(Checkout::scalars)
                .filter(value -> value.text().contains(text))
                .min(Comparator.comparing(value -> !value.is(text)))
                .orElse(object);
    }

    private static Stream<Yaml> scalars(Yaml value) {
        return value.isText()
                ? Stream.of(value)
                : (value.isList() ? value.list() : value.map().values())
                        .stream().flatMap(Checkout::scalars);
    }

    private Map<Path, String> texts() {
        if (texts == null) {
            texts = new LinkedHashMap<>();
            var unreadable = new ValidationErrors();
            ManifestFiles.search(root, ManifestFiles.SearchOptions.AUDIT, new HashMap<>()).files().stream()
                    .filter(file -> !file.toString().endsWith(".json"))
                    .sorted(Comparator.comparing(
                            file -> start.relativize(file).toString().lastIndexOf("..")))
                    .forEach(file -> unreadable.attempt(() -> texts.put(file, FileText.of(file))));
        }
        return texts;
    }

    /** A new private directory with these files. Helm reads values again for each deployment, so it lasts as long as the process. */
    static Path scratch(Map<String, String> files) {
        return scratch(List.of(), files);
    }

    /** A private directory that stands for one of the repository, with other files. Links keep its relative paths valid. */
    Path mirror(Path directory, Map<String, String> files) {
        var levels = new ArrayList<>(List.of(directory));
        while (!levels.get(0).equals(root) && levels.get(0).getParent() != null) {
            levels.add(0, levels.get(0).getParent());
        }
        return scratch(levels, files);
    }

    private static Path scratch(List<Path> levels, Map<String, String> files) {
        try {
            var directory = Files.createTempDirectory("aeterna-chaos-gitops").toRealPath();
            directory.toFile().deleteOnExit();
            var top = directory;
            for (var level : levels) {
                directory = Files.createDirectories(top.resolve(levels.get(0).relativize(level)));
                directory.toFile().deleteOnExit();
                for (var name : Objects.requireNonNullElse(level.toFile().list(), new String[0])) {
                    if (!levels.contains(level.resolve(name))) {
                        Files.createSymbolicLink(directory.resolve(name), level.resolve(name))
                                .toFile()
                                .deleteOnExit();
                    }
                }
            }
            for (var file : files.entrySet()) {
                // Writing through a link would change the repository.
                Files.deleteIfExists(directory.resolve(file.getKey()));
                Files.writeString(directory.resolve(file.getKey()), file.getValue())
                        .toFile()
                        .deleteOnExit();
            }
            return directory;
        } catch (IOException failed) {
            throw new Problem(
                    "cannot write a temporary file: " + failed.getMessage(), "Make its directory writable.", failed);
        }
    }

    static Path valuesFile(String text) {
        return scratch(Map.of("values.yaml", text)).resolve("values.yaml");
    }
}
