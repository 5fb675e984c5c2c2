package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.manifest.gitops.GitOpsPart.NamedChart;
import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** One source of an Argo CD Application. */
record ArgoSource(Checkout checkout, Yaml application, Yaml source) {
    private static final Map<String, String> HELM_FLAGS =
            Map.of("skipCrds", "--skip-crds", "skipSchemaValidation", "--skip-schema-validation");

    static List<Yaml> allOf(Yaml application) {
        var sources = application.listAt("spec", "sources");
        return sources.isEmpty() ? application.at("spec", "source").stream().toList() : sources;
    }

    Path path() {
        return checkout.resolve(application, source.textAt("path").orElse("."));
    }

    /** This source with the overrides that tools such as the Image Updater commit to its directory. */
    ArgoSource withOverrides() {
        var merged = Stream.of("", "-" + KubeObjects.name(application))
                .map(suffix -> path().resolve(".argocd-source" + suffix + ".yaml"))
                .filter(file -> source.has("path") && Files.isRegularFile(file))
                .flatMap(file -> Yaml.readAll(file).stream())
                .map(patch -> patch.patched(
                        Yaml.parse("fixed", "{chart: null, path: null, repoURL: null, targetRevision: null}")))
                .reduce(
                        source,
                        (base, patch) -> base.patched(Yaml.parse("lists", listsRemoved(patch)))
                                .patched(patch));
        ControllerFields.check(application, "source", merged);
        return new ArgoSource(checkout, application, merged);
    }

    /** A JSON merge patch replaces each list that it has. */
    private static String listsRemoved(Yaml patch) {
        return !patch.isMapping()
                ? "null"
                : patch.map().entrySet().stream()
                        .map(entry -> YamlText.of(entry.getKey()) + ": " + listsRemoved(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
    }

    /** A tool's settings select it. Without any, a kustomization comes before a chart. */
    boolean isKustomization() {
        return !hasSettings("helm")
                && !hasSettings("directory")
                && SourceFormat.kustomizationIn(path()).isPresent();
    }

    private boolean hasSettings(String tool) {
        return source.at(tool)
                .filter(all -> !all.scalarText().matches("(\\s|false)*+"))
                .isPresent();
    }

    ChartCapabilities capabilities(String tool, ChartCapabilities cluster) {
        var apis = source.textListAt(tool, "apiVersions");
        var version = source.textAt(tool, "kubeVersion").orElse(cluster.kubeVersion());
        return new ChartCapabilities(version, apis.isEmpty() ? cluster.apiVersions() : apis);
    }

    Yaml kustomizeSettings() {
        var settings = source.atOrSelf("kustomize");
        Stream.of("images", "commonLabels")
                .forEach(key -> settings.at(key).ifPresent(all -> literal(key, all.scalarText())));
        return settings;
    }

    /** Argo CD replaces variables with its build environment, which has the revision. */
    private String literal(String field, String text) {
        if (text.replace("$$", "").matches("(?s).*\\$[{\\w].*")) {
            throw ControllerFields.refusal(
                    application, checkout.place(application, text), "a variable in '" + field + "'");
        }
        return text.replace("$$", "$");
    }

    /** Empty for manifests and kustomizations. */
    Optional<NamedChart> chart() {
        var url = source.textAt("repoURL").orElse("");
        var version = source.textAt("targetRevision");
        var remote = RemoteChart.isOci(url)
                ? Optional.of(new RemoteChart(url, Optional.empty(), version, false))
                : source.textAt("chart")
                        .map(name -> url.contains("://")
                                ? new RemoteChart(name, Optional.of(url), version, false)
                                : new RemoteChart("oci://" + url + "/" + name, Optional.empty(), version, false));
        if (remote.isEmpty()
                && (SourceFormat.of(path()) != SourceFormat.HELM || isKustomization() || hasSettings("directory"))) {
            return Optional.empty();
        }
        var values = new ArrayList<Path>();
        source.textListAt("helm", "valueFiles").stream()
                .dropWhile(file -> remote.isPresent() && file.equals("values.yaml"))
                .map(file -> inRepository(file, remote.isPresent()))
                .filter(file -> !source.isTrue("helm", "ignoreMissingValueFiles")
                        || checkout.find(file).isPresent())
                .forEach(file -> values.add(checkout.resolve(application, file)));
        source.at("helm", "valuesObject")
                .map(Yaml::document)
                .or(() -> source.textAt("helm", "values"))
                .map(Checkout::valuesFile)
                .ifPresent(values::add);
        var options = NamedChart.flags(source.atOrSelf("helm"), HELM_FLAGS);
        for (var parameter : source.listAt("helm", "parameters")) {
            var value = literal("parameters", parameter.textAt("value").orElse(""));
            options.addAll(NamedChart.set(
                    parameter.get("name").text(),
                    value.matches("(?s)\\{.*}") ? value : NamedChart.withEscapedCommas(value),
                    parameter.isTrue("forceString") || parameter.isTrue("forcestring")));
        }
        var release = source.textAt("helm", "releaseName").orElse(KubeObjects.name(application));
        return Optional.of(new NamedChart(path(), remote, release, values, options));
    }

    /** A file is relative to the chart, unless it starts with a slash or with the {@code $ref} of another source. */
    private String inRepository(String file, boolean remote) {
        var referred = file.startsWith("$");
        if (file.matches(".*(://|[*?\\[]|.\\$|ARGOCD_).*") || (remote && !referred)) {
            throw ControllerFields.refusal(application, checkout.place(application, file), file + " in 'valueFiles'");
        }
        return referred || file.startsWith("/")
                ? file.replaceFirst("^[^/]*/", "")
                : source.textAt("path").orElse(".") + "/" + file;
    }

    /** The objects of a plain directory. */
    List<Yaml> manifests() {
        var directory = path();
        var extensions = new String[] {"yaml", "yml", "json", "jsonnet"};
        var objects = new ArrayList<Yaml>();
        for (var found : new TreeSet<>(
                FileUtils.listFiles(directory.toFile(), extensions, source.isTrue("directory", "recurse")))) {
            var file = directory.relativize(found.toPath());
            if (matches("include", file).orElse(true)
                    && !matches("exclude", file).orElse(false)
                    && !FileText.of(found.toPath()).contains("+argocd:skip-file-rendering")) {
                if (found.getName().endsWith(".jsonnet")) {
                    throw ControllerFields.refusal(application, source, "the Jsonnet file " + file);
                }
                objects.addAll(ManifestFiles.in(found.toPath()).objects());
            }
        }
        objects.removeIf(object -> !object.has("kind"));
        return objects;
    }

    /** In Argo's patterns, a star also matches a slash. */
    private Optional<Boolean> matches(String key, Path file) {
        return source.textAt("directory", key)
                .filter(glob -> !glob.isEmpty())
                .map(glob -> file.getFileSystem()
                        .getPathMatcher("glob:" + glob.replaceAll("\\*+", "**"))
                        .matches(file));
    }
}
