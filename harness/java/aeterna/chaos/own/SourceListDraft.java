package aeterna.chaos.own;

import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Generates a stack file from sources that are deployed in the given order.
 *
 * @param sources paths or URLs
 * @param values the values files of the last chart
 * @param set the {@code --set} arguments of the last chart
 * @param directory the directory that the file will be in
 */
public record SourceListDraft(String name, List<String> sources, List<Path> values, List<String> set, Path directory) {
    /** Whether a source is a Helm chart. */
    public static boolean isChart(String source) {
        return !RemoteManifests.isUrl(source) && ManifestSource.Kind.of(Path.of(source)) == ManifestSource.Kind.HELM;
    }

    /** The text of the file. A single source is written as a list only if its Jobs or hooks need the order. */
    public String verifiedText(String schema, Programs programs) {
        var entries = entries();
        if (entries.size() == 1 && !RemoteManifests.isUrl(sources.get(0))) {
            var manifests = OwnManifests.of(StackFile.source(entries.get(0), directory), name, programs);
            if (manifests.objects().stream()
                    .noneMatch(object -> RenderedSource.isTask(object) || HelmHooks.isHook(object))) {
                return new StackDraft(name, Optional.of(entries.get(0)), manifests)
                        .verifiedText(directory, schema, programs);
            }
        }
        var list = "[" + String.join(", ", entries) + "]";
        var rendered = StackFile.source(list, directory).steps().stream()
                .map(step ->
                        RenderedSource.of((DeployStep.ApplyStep) step, name, name, programs, RemoteManifests::download))
                .toList();
        return new StackDraft(name, Optional.of(list), application(rendered))
                        .verifiedText(directory, schema, programs)
                        .replace(
                                "\ndeploy: " + list + "\n",
                                entries.stream().collect(Collectors.joining("\n  - ", "\ndeploy:\n  - ", "\n")))
                + skipped(rendered);
    }

    private List<String> entries() {
        var entries = new ArrayList<String>();
        for (var i = 0; i < sources.size(); i++) {
            var source = sources.get(i);
            if (RemoteManifests.isUrl(source)) {
                entries.add("{manifests: " + DraftClient.scalar(source) + "}");
                continue;
            }
            var path = Path.of(source).toAbsolutePath().normalize();
            var lastChart = isChart(source)
                    && sources.subList(i + 1, sources.size()).stream().noneMatch(SourceListDraft::isChart);
            var entry =
                    StackDraft.deployKey(path, lastChart ? values : List.of(), lastChart ? set : List.of(), directory);
            // Two charts with one release name may give their objects the same names.
            entries.add(
                    isChart(source) && !lastChart
                            ? entry.substring(0, entry.length() - 1) + ", release: "
                                    + DraftClient.scalar(StackDraft.validName(baseName(path))) + "}"
                            : entry);
        }
        return entries;
    }

    /** The name of a directory, or of a packaged chart without its version. */
    public static String baseName(Path path) {
        return String.valueOf(path.getFileName()).replaceFirst("(-v?\\d.*)?\\.tgz$", "");
    }

    /** An earlier source with CRDs is an operator. Its namespace is not the stack's, and its Services get no clients. */
    private static OwnManifests application(List<RenderedSource> rendered) {
        var objects = new ArrayList<Yaml>();
        for (var i = 0; i < rendered.size(); i++) {
            var all = rendered.get(i).objects();
            var definitions = new OwnManifests(all).ofKind("CustomResourceDefinition");
            objects.addAll(definitions.isEmpty() || i == rendered.size() - 1 ? all : definitions);
        }
        return new OwnManifests(objects);
    }

    private String skipped(List<RenderedSource> rendered) {
        var listed = rendered.stream()
                .flatMap(source -> source.step().source().stream())
                .toList();
        return listed.stream()
                .filter(source -> source.kind() == ManifestSource.Kind.MANIFESTS)
                .flatMap(source -> ManifestFiles.in(source.path()).skipped().stream())
                .filter(path ->
                        listed.stream().noneMatch(source -> source.path().equals(path)))
                .map(path -> "# Not deployed: "
                        + DraftClient.scalar(directory.relativize(path).toString())
                        + " is a chart or a kustomization.\n")
                .collect(Collectors.joining());
    }
}
