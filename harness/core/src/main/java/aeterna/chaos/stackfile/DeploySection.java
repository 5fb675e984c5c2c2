package aeterna.chaos.stackfile;

import aeterna.chaos.extension.ValueType;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.stackfile.DeployStep.CommandStep;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parses the {@code deploy} key of a stack file.
 *
 * @param directory the base of relative paths
 */
record DeploySection(Path directory) {
    static final Set<String> KEYS = Set.of(
            "manifests",
            "helm",
            "kustomize",
            "gitops",
            "root",
            "variables",
            "run",
            "once",
            "repo",
            "version",
            "plainHttp",
            "apiVersions",
            "values",
            "set",
            "release",
            "namespace",
            "wait",
            "waitFor",
            "timeout");

    private static final List<String> ACTIONS = List.of("manifests", "helm", "kustomize", "gitops", "run");
    private static final int MAX_RELEASE = 53;

    /** A single local source with none of the keys of a list entry is applied all at once. Anything else is a list. */
    DeploySpec read(Yaml value) {
        var errors = new ValidationErrors();
        var steps = new ArrayList<DeployStep>();
        for (var entry : value.isList() ? value.list() : List.of(value)) {
            errors.attempt(() -> steps.addAll(entry.isText() ? List.of(detected(entry)) : entry(entry)));
        }
        errors.throwIfAny(value.file(), "has an invalid 'deploy' key", StackFile.REFERENCE);
        if (steps.isEmpty()) {
            throw value.problem(
                    "'deploy' has no source", "Add one, or omit 'deploy' if the stack is already deployed.");
        }
        var single = value.isMapping()
                && steps.size() == 1
                && steps.get(0) instanceof ApplyStep only
                && only.source().filter(source -> source.remote().isEmpty()).isPresent()
                && Stream.of("namespace", "release", "wait", "waitFor", "timeout")
                        .noneMatch(Section.of(value, KEYS)::has);
        return new DeploySpec(single ? steps.get(0).place() : value, List.copyOf(steps), !single, TestChanges.NONE);
    }

    private DeployStep detected(Yaml place) {
        var format = RemoteChart.isReference(place.text())
                ? SourceFormat.HELM
                : RemoteManifests.isUrl(place.text()) ? SourceFormat.MANIFESTS : SourceFormat.of(existing(place));
        var source = source(format, place, Section.empty(place));
        return new ApplyStep(place, source);
    }

    private List<DeployStep> entry(Yaml value) {
        var entry = Section.of(value, KEYS);
        var actions = ACTIONS.stream().filter(entry::has).toList();
        if (actions.size() != 1) {
            throw value.problem(
                    "'deploy' has " + (actions.isEmpty() ? "no source" : "more than one source") + " in one entry",
                    "Specify one of manifests: ./k8s, helm: ./chart, kustomize: ./overlay, gitops: ./apps and run: COMMAND."
                            + " Use a list for several sources. Omit 'deploy' if the stack is already deployed.");
        }
        var action = actions.get(0);
        if (!action.equals("helm")) {
            reject(
                    entry,
                    "applies only to a Helm chart",
                    "values",
                    "set",
                    "release",
                    "repo",
                    "version",
                    "plainHttp",
                    "apiVersions",
                    "wait");
        }
        if (!action.equals("run")) {
            reject(entry, "applies only to a command", "once");
        }
        var timeout = entry.find("timeout").map(StackFile::duration);
        var waitFor = entry.find("waitFor").map(DeploySection::conditions).orElse(Map.of());
        if (action.equals("gitops")) {
            reject(entry, "is set by the objects of a GitOps source", "namespace");
            return List.of(new DeployStep.GitOpsStep(
                    entry.get(action),
                    existing(entry.get(action)),
                    entry.find("root").map(this::existing).orElse(directory),
                    entry.find("variables").map(Yaml::textMap).orElse(Map.of()),
                    waitFor,
                    timeout));
        }
        reject(entry, "applies only to 'gitops'", "root", "variables");
        if (action.equals("run")) {
            reject(entry, "does not apply to a command", "namespace", "waitFor");
            var command = entry.get("run");
            if (!command.isText() || command.text().isBlank()) {
                throw command.problem("'run' must be a shell command", "Write it as one string: run: ./seed.sh.");
            }
            return List.of(
                    new CommandStep(command, directory, entry.find("once").map(ValueType.flag()::read), timeout));
        }
        var places = entry.list(action);
        if (places.isEmpty()) {
            throw entry.get(action).problem("'" + action + "' is an empty list", "Specify a path.");
        }
        if (places.size() > 1) {
            reject(entry, "applies only to a single path", "values", "set", "release", "version", "waitFor");
        }
        return places.stream()
                .<DeployStep>map(place -> new ApplyStep(
                        place,
                        source(SourceFormat.valueOf(action.toUpperCase(Locale.ROOT)), place, entry),
                        entry.find("namespace").map(name -> StackFileParser.name(name, StackFileParser.MAX_NAMESPACE)),
                        entry.find("release").map(name -> StackFileParser.name(name, MAX_RELEASE)),
                        waitFor,
                        entry.find("wait").map(ValueType.flag()::read).orElse(false),
                        timeout,
                        Optional.empty()))
                .toList();
    }

    private static void reject(Section entry, String reason, String... keys) {
        for (var key : keys) {
            if (!entry.list(key).isEmpty()) {
                throw entry.get(key).problem("'" + key + "' " + reason, "Remove it.");
            }
        }
    }

    private Optional<ManifestSource> source(SourceFormat kind, Yaml place, Section entry) {
        if (kind == SourceFormat.MANIFESTS && RemoteManifests.isUrl(place.text())) {
            return Optional.empty();
        }

        var remote = kind == SourceFormat.HELM ? remoteChart(place, entry) : Optional.<RemoteChart>empty();
        return Optional.of(new ManifestSource(
                kind,
                remote.isPresent() ? directory : existing(place),
                entry.list("values").stream().map(this::existing).toList(),
                entry.list("set").stream().map(DeploySection::assignment).toList(),
                remote,
                entry.read("apiVersions", ValueType.listOf(ValueType.text().map(ChartCapabilities::validApi)))
                        .orElse(List.of()),
                List.of(),
                place));
    }

    private static Optional<RemoteChart> remoteChart(Yaml place, Section entry) {
        if (!entry.has("repo") && !place.text().contains("://")) {
            reject(entry, "applies only to an oci:// chart or a chart with 'repo'", "version", "plainHttp");
            return Optional.empty();
        }
        var repo = entry.find("repo").map(Yaml::text);
        var version = entry.find("version").map(Yaml::text);
        boolean plainHttp = entry.find("plainHttp").map(ValueType.flag()::read).orElse(false);
        return Optional.of(ValueType.at(place, () -> new RemoteChart(place.text(), repo, version, plainHttp)));
    }

    private static Map<String, Yaml> conditions(Yaml waitFor) {
        if (!waitFor.isMapping()
                || waitFor.map().entrySet().stream()
                        .anyMatch(one -> !one.getKey().matches("\\w+/[^/\\s]+")
                                || !one.getValue().textAt().orElse("").matches("\\S+"))) {
            throw waitFor.problem(
                    "'waitFor' must map Kind/name to a condition", "Write it as waitFor: {Cluster/db: Ready}.");
        }
        return waitFor.map();
    }

    private static String assignment(Yaml value) {
        if (!value.isText() || value.text().indexOf('=') < 1) {
            throw value.problem(
                    "an entry of 'set' must have the form KEY=VALUE",
                    "Write it as for Helm's --set, such as set: [replicaCount=3].");
        }
        return value.text();
    }

    private Path existing(Yaml path) {
        if (path.text().isBlank()) {
            throw path.problem("the path is empty", "Specify an existing file or directory.");
        }
        if (path.text().matches("[a-z]+://.*")) {
            throw path.problem(
                    "this URL is not supported here",
                    "'manifests' accepts http and https, and 'helm' also oci. Download anything else, and specify its path.");
        }
        try {
            var found = directory.resolve(path.text()).normalize();
            if (Files.exists(found)) {
                return found;
            }
            throw path.problem(found + " does not exist", "Paths are relative to the directory of the stack file.");
        } catch (InvalidPathException invalid) {
            throw path.problem("invalid path: " + invalid.getReason(), "Specify an existing file or directory.");
        }
    }
}
