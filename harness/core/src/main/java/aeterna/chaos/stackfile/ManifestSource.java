package aeterna.chaos.stackfile;

import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.RenderCommand;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manifests, a chart or a kustomization under the {@code deploy} key.
 *
 * @param path the file or directory; for a remote chart, the directory of the stack file
 * @param values the values files of a chart
 * @param set the {@code KEY=VALUE} arguments of Helm's {@code --set}
 * @param remote the chart, if Helm downloads it
 * @param apiVersions APIs that a chart must see although no earlier source defines them
 * @param options further options of Helm, which a GitOps controller would set
 * @param place the position of the path in the stack file
 */
public record ManifestSource(
        SourceFormat kind,
        Path path,
        List<Path> values,
        List<String> set,
        Optional<RemoteChart> remote,
        List<String> apiVersions,
        List<String> options,
        Yaml place) {
    /**
     * The objects, read or rendered, with each {@code List} replaced by its items.
     *
     * @param earlier the objects that are deployed before it
     */
    public List<Yaml> objects(Programs programs, String name, String namespace, List<Yaml> earlier) {
        return withAllHooks(programs, name, namespace, earlier).stream()
                .filter(HelmHooks::isInstalled)
                .toList();
    }

    /** The same with the hooks that an installation does not run. */
    public List<Yaml> withAllHooks(Programs programs, String name, String namespace, List<Yaml> earlier) {
        var objects = kind == SourceFormat.MANIFESTS
                ? ManifestFiles.in(path).objects()
                : KubeObjects.flatten(place.parseGenerated(rendered(programs, name, namespace, earlier, List.of())))
                        .stream()
                        .filter(object -> !object.isEmpty())
                        .toList();
        if (objects.stream().noneMatch(HelmHooks::isInstalled)) {
            throw place.problem(
                    remote.map(RemoteChart::toString).orElse(path.toString()) + " contains no Kubernetes manifests",
                    "Specify a file or directory of manifests, a Helm chart or a kustomization.");
        }
        return objects;
    }

    /** The objects that an upgrade to this chart is expected to have, with its hooks. */
    public List<Yaml> upgraded(Programs programs, String name, String namespace, List<Yaml> earlier) {
        String text;
        try {
            text = rendered(programs, name, namespace, earlier, List.of("--is-upgrade"));
        } catch (Problem withoutCluster) {
            // Some charts refuse an upgrade unless `lookup` finds their passwords.
            text = rendered(programs, name, namespace, earlier, List.of());
        }
        return KubeObjects.flatten(place.parseGenerated(text)).stream()
                .filter(object -> !object.isEmpty() && HelmHooks.isUpgraded(object))
                .toList();
    }

    /** The objects of a chart, by the file that has them. */
    public Map<String, List<Yaml>> byFile(Programs programs, String name, String namespace, List<Yaml> earlier) {
        return HelmTemplate.byFile(rendered(programs, name, namespace, earlier, List.of()));
    }

    /** The same chart with other options. */
    public ManifestSource withOptions(List<String> others) {
        return new ManifestSource(kind, path, values, set, remote, apiVersions, others, place);
    }

    /** How messages name a file of this chart. */
    public String file(String relative) {
        return remote.map(chart -> relative + " of " + chart)
                .orElseGet(() -> path.resolve(relative).normalize().toString());
    }

    /** Helm's arguments that locate the chart. */
    public List<String> location() {
        return remote.map(RemoteChart::arguments)
                .orElseGet(() -> List.of(path.toAbsolutePath().toString()));
    }

    /** Helm's arguments for the chart and its values. */
    public List<String> arguments() {
        return Stream.of(location(), HelmTemplate.values(values, set), options)
                .flatMap(List::stream)
                .toList();
    }

    private String rendered(Programs programs, String name, String namespace, List<Yaml> earlier, List<String> more) {
        try {
            if (kind == SourceFormat.KUSTOMIZE) {
                return RenderCommand.kustomize(programs, path);
            }
            var capabilities = ChartCapabilities.ofTestbed().after(earlier).with(apiVersions);
            var all = Stream.of(HelmTemplate.values(values, set), options, more).flatMap(List::stream);
            var helm = new HelmTemplate(programs, name, namespace, all.toList(), capabilities);
            return remote.map(helm::render).orElseGet(() -> helm.render(path));
        } catch (Problem failed) {
            throw place.problem(failed.getMessage(), failed.remedy());
        }
    }
}
