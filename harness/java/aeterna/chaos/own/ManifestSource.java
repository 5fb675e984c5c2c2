package aeterna.chaos.own;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source of a stack's manifests: the {@code deploy} section of a stack file.
 *
 * @param path a file or directory of manifests, a Helm chart, or a directory with a {@code kustomization.yaml}; for a list, the
 *     directory of the stack file
 * @param values the values files of a chart
 * @param set the {@code KEY=VALUE} arguments of Helm's {@code --set}
 * @param place the position of the path in the stack file
 * @param steps the entries of a list, in order; empty for any other kind
 */
public record ManifestSource(
        Kind kind, Path path, List<Path> values, List<String> set, Yaml place, List<DeployStep> steps) {
    private static final Duration RENDER_TIMEOUT = Duration.ofMinutes(2);
    private static final int ERROR_LINES = 8;

    public ManifestSource {
        values = List.copyOf(values);
        set = List.copyOf(set);
        steps = List.copyOf(steps);
    }

    /** A single source. */
    public ManifestSource(Kind kind, Path path, List<Path> values, List<String> set, Yaml place) {
        this(kind, path, values, set, place, List.of());
    }

    /** A source without {@code --set} arguments. */
    public ManifestSource(Kind kind, Path path, List<Path> values, Yaml place) {
        this(kind, path, values, List.of(), place);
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

    /** The objects of a single source, read or rendered, with each {@code List} replaced by its items. */
    List<Yaml> objects(Programs programs, String name, String namespace) {
        var objects = kind == Kind.MANIFESTS
                ? ManifestFiles.in(path).objects()
                : apart(place.makes(rendered(programs, name, namespace))).stream()
                        .filter(object -> !object.isEmpty() && (kind != Kind.HELM || isInstalled(object)))
                        .toList();
        if (objects.isEmpty()) {
            throw place.problem(
                    path + " contains no Kubernetes manifests",
                    "Specify a file or directory of manifests, a Helm chart or a kustomization.");
        }
        return objects;
    }

    private String rendered(Programs programs, String name, String namespace) {
        try {
            return render(programs, kind, path, helmOptions(namespace, values, set), name);
        } catch (Problem failed) {
            throw place.problem(failed.getMessage(), failed.remedy());
        }
    }

    /**
     * Renders a Helm chart or a kustomization, and returns the output of the program.
     *
     * @param release the name of the Helm release
     * @param set {@code KEY=VALUE} arguments for Helm's {@code --set}
     * @throws Problem if the program is missing or fails, or if values are given for anything but a chart
     */
    public static String render(
            Programs programs, Path path, String release, String namespace, List<Path> values, List<String> set) {
        var kind = Kind.of(path);
        if (kind != Kind.HELM && !(values.isEmpty() && set.isEmpty())) {
            throw new Problem(path + " is not a Helm chart", "Remove --values and --set.");
        }
        return render(programs, kind, path, helmOptions(namespace, values, set), release);
    }

    private static List<String> helmOptions(String namespace, List<Path> values, List<String> set) {
        var options = new ArrayList<>(List.of("--namespace", namespace, "--include-crds"));
        values.forEach(file -> options.addAll(List.of("--values", file.toString())));
        set.forEach(pair -> options.addAll(List.of("--set", pair)));
        return options;
    }

    private static String render(Programs programs, Kind kind, Path path, List<String> helmOptions, String release) {
        // Helm takes a relative path such as charts/web for a chart in a repository.
        var source = path.toAbsolutePath().toString();
        var invocation = kind == Kind.HELM
                ? Invocation.of("helm", "template", release, source).and(helmOptions)
                : programs.find("kustomize").isPresent()
                        ? Invocation.of("kustomize", "build", source)
                        : Invocation.of("kubectl", "kustomize", source);
        var program = invocation.program();
        if (programs.find(program).isEmpty()) {
            throw new Problem(
                    "cannot render " + path + ": "
                            + (kind == Kind.HELM ? "helm is not" : "neither kustomize nor kubectl is") + " on the PATH",
                    "Install it, or render the manifests yourself and specify that file.");
        }
        var output = programs.capture(invocation.atMost(RENDER_TIMEOUT));
        if (output.exitCode() != 0) {
            throw new Problem(
                    program + " failed to render " + path + ": "
                            + output.err().lines().limit(ERROR_LINES).collect(Collectors.joining("\n    ")),
                    "To reproduce the error, run `" + invocation + "`.");
        }
        return output.out();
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
