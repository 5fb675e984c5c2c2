package aeterna.chaos.own;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The source of a stack's manifests: the {@code deploy} section of a stack file.
 *
 * @param path a file or directory of manifests, a Helm chart, or a directory with a {@code kustomization.yaml}; for a list or a
 *     remote chart, the directory of the stack file
 * @param values the values files of a chart
 * @param set the {@code KEY=VALUE} arguments of Helm's {@code --set}
 * @param remote the chart, if Helm downloads it
 * @param apiVersions APIs that a chart must see although no earlier source defines them
 * @param place the position of the path in the stack file
 * @param steps the entries of a list, in order; empty for any other kind
 */
public record ManifestSource(
        Kind kind,
        Path path,
        List<Path> values,
        List<String> set,
        Optional<RemoteChart> remote,
        List<String> apiVersions,
        Yaml place,
        List<DeployStep> steps) {

    public ManifestSource {
        values = List.copyOf(values);
        set = List.copyOf(set);
        apiVersions = List.copyOf(apiVersions);
        steps = List.copyOf(steps);
    }

    /** A source without Helm's options. */
    ManifestSource(Kind kind, Path path, Optional<RemoteChart> remote, Yaml place, List<DeployStep> steps) {
        this(kind, path, List.of(), List.of(), remote, List.of(), place, steps);
    }

    /** The format of the source. */
    public enum Kind {
        MANIFESTS,
        HELM,
        KUSTOMIZE,
        /** Sources and commands that are deployed one after the other. */
        LIST;

        /** Detects the format of a file or directory. */
        public static Kind of(Path path) {
            if (Files.exists(path.resolve("Chart.yaml")) || path.toString().endsWith(".tgz")) {
                return HELM;
            }
            return Stream.of("kustomization.yaml", "kustomization.yml", "Kustomization")
                            .anyMatch(name -> Files.exists(path.resolve(name)))
                    ? KUSTOMIZE
                    : MANIFESTS;
        }

        /** The key in the stack file. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static ManifestSource read(Yaml value, Path directory) {
        return new DeploySection(directory).read(value);
    }

    /**
     * The objects of a single source, read or rendered, with each {@code List} replaced by its items.
     *
     * @param earlier the objects that are deployed before it
     */
    List<Yaml> objects(Programs programs, String name, String namespace, List<Yaml> earlier) {
        var objects = kind == Kind.MANIFESTS
                ? ManifestFiles.in(path).objects()
                : apart(place.makes(rendered(programs, name, namespace, earlier))).stream()
                        .filter(object -> !object.isEmpty() && (kind != Kind.HELM || isInstalled(object)))
                        .toList();
        if (objects.isEmpty()) {
            throw place.problem(
                    remote.map(RemoteChart::toString).orElse(path.toString()) + " contains no Kubernetes manifests",
                    "Specify a file or directory of manifests, a Helm chart or a kustomization.");
        }
        return objects;
    }

    private String rendered(Programs programs, String name, String namespace, List<Yaml> earlier) {
        try {
            if (kind == Kind.KUSTOMIZE) {
                return RenderCommand.kustomize(programs, path);
            }
            var capabilities = ChartCapabilities.ofTestbed().after(earlier).with(apiVersions);
            var helm = new HelmTemplate(programs, name, namespace, values, set, capabilities);
            return remote.map(helm::render).orElseGet(() -> helm.render(path));
        } catch (Problem failed) {
            throw place.problem(failed.getMessage(), failed.remedy());
        }
    }

    /** Whether {@code helm install} creates an object. {@code helm template} also prints tests, and upgrade and delete hooks. */
    public static boolean isInstalled(Yaml object) {
        return object.textAt("metadata", "annotations", "helm.sh/hook")
                .map(hooks -> hooks.contains("-install"))
                .orElse(true);
    }

    /** Replaces each {@code List} by its items. */
    static List<Yaml> apart(List<Yaml> objects) {
        return objects.stream().flatMap(ManifestSource::apart).toList();
    }

    private static Stream<Yaml> apart(Yaml object) {
        return object.textAt("kind").orElse("").toLowerCase(Locale.ROOT).endsWith("list")
                        && object.at("items").isPresent()
                ? object.listAt("items").stream()
                : Stream.of(object);
    }
}
