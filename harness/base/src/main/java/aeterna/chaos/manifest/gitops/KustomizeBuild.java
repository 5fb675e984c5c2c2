package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.RenderCommand;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds directories as Flux and Argo CD do.
 *
 * @param place where errors in the output point to
 * @param options further options of Kustomize
 */
record KustomizeBuild(Checkout checkout, Programs programs, Yaml place, List<String> options) {
    private static final List<String> COPIED = List.of(
            "namePrefix",
            "nameSuffix",
            "namespace",
            "targetNamespace",
            "commonLabels",
            "commonAnnotations",
            "buildMetadata");
    private static final Pattern IMAGE = Pattern.compile("(?:([^=]+)=)?(.+?)(?::([\\w.*-]+))?(?:@(.+))?");

    /** A plain directory includes the kustomizations below it. */
    List<Yaml> read(Path path, Predicate<Path> skipped) {
        if (SourceFormat.kustomizationIn(path).isPresent()) {
            var all = Stream.concat(Stream.of("--load-restrictor=LoadRestrictionsNone"), options.stream());
            var text = RenderCommand.kustomize(programs, path, all.toArray(String[]::new));
            return KubeObjects.flatten(place.parseGenerated(text)).stream()
                    .filter(Yaml::isMapping)
                    .toList();
        }
        var found = ManifestFiles.in(path);
        found.files().removeIf(skipped);
        found.sources()
                .removeIf(
                        skipped.or(inner -> SourceFormat.kustomizationIn(inner).isEmpty()));
        var objects = new ArrayList<>(found.objects());
        found.sources().forEach(inner -> objects.addAll(read(inner, skipped)));
        return objects;
    }

    /** The objects as Kustomize writes them, after those patches. */
    List<Yaml> patched(List<Yaml> objects, List<Yaml> patches) {
        var kustomization =
                "resources: [all.yaml]\n" + list("patches", patches.stream().map(Yaml::document));
        return read(
                Checkout.scratch(Map.of("kustomization.yaml", kustomization, "all.yaml", joined(objects))),
                any -> false);
    }

    /** Both controllers write their settings into the directory's own kustomization. An overlay would apply them in another order. */
    List<Yaml> edited(Path path, Yaml settings) {
        var file = SourceFormat.kustomizationIn(path);
        var own = file.map(Yaml::read)
                .orElse(Yaml.parse("generated", "resources: [.all.yaml]"))
                .expanded();
        var edits = edits(path, own, settings);
        Predicate<Path> skipped = inner -> inner.toString().endsWith(".json");
        // Kustomize removes the quotes around a variable, which decides the type of its value.
        if (edits.isEmpty() && !settings.has("postBuild")) {
            return read(path, skipped);
        }
        var files = Map.of(
                file.orElse(Path.of("kustomization.yaml")).getFileName().toString(),
                Yaml.parseAll("settings", edits).stream()
                        .reduce(own, Yaml::patched)
                        .document(),
                ".all.yaml",
                file.isPresent() ? "" : joined(read(path, skipped)));
        var mirror = checkout.mirror(path, files);
        try {
            return read(mirror, skipped);
        } catch (Problem failed) {
            var said = failed.getMessage().replace(mirror.toString(), path.toString());
            throw place.problem(said, failed.remedy().replace(mirror.toString(), path.toString()));
        }
    }

    private static String edits(Path path, Yaml own, Yaml settings) {
        var edits = new StringBuilder();
        for (var key : COPIED) {
            var value = settings.at(key).filter(found -> !found.isEmpty());
            value.ifPresent(found -> edits.append(found.under(key.equals("targetNamespace") ? "namespace" : key)
                    .document()));
        }
        var components = settings.listAt("components").stream()
                .filter(one -> !own.textListAt("components").contains(one.text()))
                .filter(one -> !settings.isTrue("ignoreMissingComponents") || Files.exists(path.resolve(one.text())));
        // Argo CD also accepts a count in quotes.
        var replicas = settings.listAt("replicas").stream()
                .map(one -> one.get("name").under("name").document() + "count: "
                        + one.get("count").text());
        return edits
                + list("replicas", replicas)
                + appended(own, "components", components.toList())
                + appended(own, "patches", settings.listAt("patches"))
                + list("images", settings.listAt("images").stream().map(KustomizeBuild::image));
    }

    private static String appended(Yaml own, String key, List<Yaml> more) {
        var all = Stream.concat(own.listAt(key).stream(), more.stream());
        return more.isEmpty() ? "" : list(key, all.map(Yaml::document));
    }

    private static String list(String key, Stream<String> documents) {
        var items = documents.map(item -> "-\n" + item.indent(2)).collect(Collectors.joining());
        return items.isEmpty() ? "" : key + ":\n" + items;
    }

    private static String joined(List<Yaml> objects) {
        return objects.stream().map(Yaml::document).collect(Collectors.joining("---\n"));
    }

    /** Argo CD writes an image as {@code [OLD=]NAME[:TAG][@DIGEST]}, where a star keeps the kustomization's value. */
    private static String image(Yaml image) {
        var fields = new LinkedHashMap<>(image.textsAt());
        if (image.has("newTag") || image.has("digest")) {
            List.of("newTag", "digest").forEach(key -> fields.putIfAbsent(key, ""));
        }
        image.textAt().map(IMAGE::matcher).filter(Matcher::matches).ifPresent(found -> {
            fields.put("name", Objects.requireNonNullElse(found.group(1), found.group(2)));
            fields.put("newName", found.group(2));
            fields.put("newTag", Objects.toString(found.group(3), ""));
            fields.put("digest", Objects.toString(found.group(4), ""));
        });
        fields.values().removeIf("*"::equals);
        return YamlText.of(fields);
    }
}
