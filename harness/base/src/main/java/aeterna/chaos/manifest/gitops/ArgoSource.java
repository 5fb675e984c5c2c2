package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.manifest.gitops.GitOpsPart.NamedChart;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One source of an Argo CD Application. */
record ArgoSource(Checkout checkout, Yaml application, Yaml source) {
    Path path() {
        return checkout.resolve(application, source.textAt("path").orElse("."));
    }

    /** This source with the overrides that tools such as the Image Updater commit to its directory. */
    ArgoSource withOverrides() {
        return new ArgoSource(
                checkout,
                application,
                Stream.of("", "-" + KubeObjects.name(application))
                        .map(suffix -> path().resolve(".argocd-source" + suffix + ".yaml"))
                        .filter(Files::isRegularFile)
                        .flatMap(file -> Yaml.readAll(file).stream())
                        .reduce(source, Yaml::patched));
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
        if (remote.isEmpty() && SourceFormat.of(path()) != SourceFormat.HELM) {
            return Optional.empty();
        }
        source.at("helm").ifPresent(helm -> GitOps.refuse(application, helm, "fileParameters"));
        var values = new ArrayList<Path>();
        source.textListAt("helm", "valueFiles").stream()
                .filter(file -> remote.isEmpty() || !file.equals("values.yaml"))
                .map(file -> file.matches("[$/].*")
                        ? file.replaceFirst("^[^/]*/", "")
                        : source.textAt("path").orElse(".") + "/" + file)
                .filter(file -> !source.isTrue("helm", "ignoreMissingValueFiles")
                        || Files.exists(checkout.root().resolve(file)))
                .forEach(file -> values.add(checkout.resolve(application, file)));
        source.at("helm", "valuesObject")
                .map(Yaml::document)
                .or(() -> source.textAt("helm", "values"))
                .map(Checkout::valuesFile)
                .ifPresent(values::add);
        var set = new ArrayList<String>();
        for (var parameter : source.listAt("helm", "parameters")) {
            var name = parameter.get("name").text();
            var value = parameter.textAt("value").orElse("");
            if ((parameter.isTrue("forceString") || parameter.isTrue("forcestring")) && name.matches("[\\w.-]+")) {
                values.add(Checkout.valuesFile(Yaml.parse(name, YamlText.of(value))
                        .under(name.split("\\.", -1))
                        .document()));
            } else {
                set.add(name + "=" + (value.startsWith("{") ? value : value.replaceAll("(?<!\\\\),", "\\\\,")));
            }
        }
        return Optional.of(new NamedChart(
                path(),
                remote,
                source.textAt("helm", "releaseName").orElse(KubeObjects.name(application)),
                values,
                set,
                false));
    }

    /** The objects of a plain directory. */
    List<Yaml> manifests() {
        var directory = path();
        return ManifestFiles.in(directory).files().stream()
                .map(directory::relativize)
                .filter(file -> source.isTrue("directory", "recurse") || file.getNameCount() == 1)
                .filter(file -> matches("include", file).orElse(true)
                        && !matches("exclude", file).orElse(false))
                .flatMap(file -> ManifestFiles.in(directory.resolve(file)).objects().stream())
                .toList();
    }

    /** In Argo's patterns, a star also matches a slash. */
    private Optional<Boolean> matches(String key, Path file) {
        return source.textAt("directory", key)
                .map(glob -> file.getFileSystem()
                        .getPathMatcher("glob:" + glob.replaceAll("\\*+", "**"))
                        .matches(file));
    }
}
