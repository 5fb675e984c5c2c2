package aeterna.chaos.draft;

import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.manifest.ConfigReference;
import aeterna.chaos.manifest.PlainCredentials;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of some workloads: their variables, traced to the Secrets and ConfigMaps that they come from, arguments and files. */
final class DraftEnvironment {
    /** The name of a variable or a key that holds a password. */
    static final Pattern PASSWORD = Pattern.compile("(?i)(?!.*(EMPTY|RANDOM))(.*PASS(WORD)?(_SUPERUSER)?|(.*_)?AUTH)");

    /** The value of a variable such as {@code USE_PASSWORD}. */
    private static final Pattern SWITCH_OR_FILE = Pattern.compile("(?i)true|false|yes|no|on|off|0|1|/.*/.*");

    private static final Pattern ALIAS = Pattern.compile("\\$\\((\\w+)\\)");

    private final ManifestIndex manifests;
    private final Map<String, Variable> variables = new LinkedHashMap<>();
    private final Map<String, Variable> secretFiles = new LinkedHashMap<>();
    private final List<String> lines = new ArrayList<>();
    private final List<Variable> plain = new ArrayList<>();

    DraftEnvironment(ManifestIndex manifests, List<PodController> workloads) {
        this.manifests = manifests;
        workloads.forEach(this::readPod);
    }

    Map<String, Variable> variables() {
        return variables;
    }

    /**
     * The first variable whose name matches a pattern, in the order of the patterns. Failing that, a key of a mounted Secret counts as a
     * variable: {@code root-password} as {@code ROOT_PASSWORD}.
     */
    Optional<Variable> variable(String... patterns) {
        return find(variables, patterns).or(() -> find(secretFiles, patterns));
    }

    static Optional<Variable> find(Map<String, Variable> variables, String... patterns) {
        return Stream.of(patterns)
                .map(Pattern::compile)
                .flatMap(pattern -> variables.keySet().stream().filter(pattern.asMatchPredicate()))
                .findFirst()
                .map(variables::get);
    }

    /** The matches in the containers' commands and mounted files, except in comments. */
    Stream<MatchResult> configured(Pattern pattern) {
        return lines.stream().flatMap(line -> pattern.matcher(line).results());
    }

    /** The commands, the mounted files without their comments, and the variables as {@code NAME=value}. */
    String settings() {
        var defined = variables.entrySet().stream()
                .map(variable ->
                        variable.getKey() + "=" + variable.getValue().text().orElse(""));
        return Stream.concat(lines.stream(), defined).collect(Collectors.joining("\n"));
    }

    /** A value that the manifests spell out, traced to a Secret with that value, preferably the pods' own, or else to its workload. */
    Variable literal(String text) {
        return Stream.concat(variables.values().stream(), secretFiles.values().stream())
                .filter(variable ->
                        variable.secret().isPresent() && variable.text().equals(Optional.of(text)))
                .findFirst()
                .or(() -> manifests.holding(text))
                .or(() -> inWorkload("requirepass", text))
                .orElse(unstored(Optional.of(text)));
    }

    private static Variable unstored(Optional<String> text) {
        return new Variable(Optional.empty(), Optional.empty(), "", text);
    }

    private void readPod(PodController workload) {
        var pod = workload.pod();
        if (manifests.offersPlainCredentials() && WorkloadKinds.ALL.contains(workload.kind())) {
            PlainCredentials.of(workload.object(), name -> manifests.data("ConfigMap", name))
                    .forEach((name, text) -> plain.add(new Variable(
                            Optional.empty(), Optional.empty(), Optional.of(workload.id()), name, Optional.of(text))));
        }
        var texts = new ArrayList<String>();
        PodTemplates.allContainers(pod).forEach(container -> {
            read(container, workload);
            texts.add(String.join(" ", container.textListAt("command")) + " "
                    + String.join(" ", container.textListAt("args")));
        });
        ConfigReference.in(pod)
                .filter(reference -> !reference.field().endsWith("Ref"))
                .forEach(volume -> manifests
                        .data(volume.kind(), volume.name().text())
                        .forEach((key, text) -> {
                            texts.add(text);
                            if (volume.kind().equals("Secret")) {
                                secretFiles.putIfAbsent(
                                        key.toUpperCase(Locale.ROOT).replaceAll("\\W", "_"),
                                        entry("Secret", volume.name().text(), key));
                            }
                        }));
        texts.stream()
                .flatMap(String::lines)
                .filter(line -> !line.strip().startsWith("#"))
                .forEach(lines::add);
    }

    /** The variable, or the origin of its value if it is a password in plain text. */
    private Variable traced(String name, Variable variable) {
        return variable.text()
                .filter(text -> !variable.stored() && PASSWORD.matcher(name).matches())
                .filter(text -> !SWITCH_OR_FILE.matcher(text).matches())
                .flatMap(text -> manifests.holding(text).or(() -> inWorkload(name, text)))
                .orElse(variable);
    }

    /** The plain setting that has this value, preferably the one with this name. */
    private Optional<Variable> inWorkload(String name, String text) {
        return plain.stream()
                .filter(variable -> variable.text().equals(Optional.of(text)))
                .min(Comparator.comparing(variable -> !variable.key().equals(name)));
    }

    private void read(Yaml container, PodController workload) {
        var volumes = workload.pod().listAt("volumes");
        var own = new LinkedHashMap<String, Variable>();
        workload.config().definitions(container).forEach(variable -> {
            var literal = variable.value().map(Yaml::text);
            own.put(
                    variable.name(),
                    variable.source()
                            .map(source -> entry(source.kind(), source.name().text(), variable.key()))
                            .or(() -> literal.map(ALIAS::matcher)
                                    .filter(alias -> alias.matches())
                                    .map(alias -> own.get(alias.group(1))))
                            .orElse(unstored(literal.filter(text -> !text.contains("$(")))));
        });
        own.forEach((name, variable) -> {
            if (name.endsWith("_FILE")) {
                variable.text()
                        .flatMap(path -> mounted(path, container, volumes))
                        .ifPresent(found -> variables.putIfAbsent(name.replaceFirst("_+FILE$", ""), found));
            } else if (!variable.text().equals(Optional.of(""))) {
                // Images treat an empty variable as unset.
                variables.putIfAbsent(name, traced(name, variable));
            }
        });
        // A client needs a password even if the server accepts any.
        var method = "POSTGRES_HOST_AUTH_METHOD";
        Optional.ofNullable(own.get(method))
                .filter(variable -> variable.text().equals(Optional.of("trust")))
                .flatMap(variable -> variable.stored() ? Optional.of(variable) : inWorkload(method, "trust"))
                .ifPresent(any -> variables.putIfAbsent("POSTGRES_PASSWORD", any));
    }

    /** The Secret key behind a file, for variables such as {@code POSTGRES_PASSWORD_FILE}. */
    private Optional<Variable> mounted(String path, Yaml container, List<Yaml> volumes) {
        return container.listAt("volumeMounts").stream()
                .flatMap(mount -> fileIn(mount, path).stream()
                        .flatMap(file -> volumes.stream()
                                .filter(volume -> volume.textAt("name").equals(mount.textAt("name")))
                                .flatMap(volume -> Stream.concat(
                                        Stream.of(volume), volume.listAt("projected", "sources").stream()))
                                .flatMap(source -> source.at("secret").stream())
                                .flatMap(secret -> keyOf(file, secret).stream())))
                .findFirst();
    }

    /** The path of a file within a mounted volume. */
    private static Optional<String> fileIn(Yaml mount, String path) {
        var directory = mount.textAt("mountPath").orElse("").replaceFirst("/?$", "/");
        return (path + "/").startsWith(directory)
                ? Optional.of((mount.textAt("subPath").orElse("") + path.substring(directory.length() - 1))
                        .replaceFirst("^/+", ""))
                : Optional.empty();
    }

    /** Empty if the file comes from another source of a projected volume. */
    private Optional<Variable> keyOf(String file, Yaml secretVolume) {
        var name = secretVolume
                .textAt("secretName")
                .or(() -> secretVolume.textAt("name"))
                .orElse("");
        var keys = manifests.data("Secret", name).keySet();
        var key = secretVolume.listAt("items").isEmpty()
                ? Optional.of(file).filter(text -> text.matches("[\\w.-]+") && (keys.isEmpty() || keys.contains(text)))
                : secretVolume.listAt("items").stream()
                        .filter(item -> item.is(file, "path"))
                        .flatMap(item -> item.textAt("key").stream())
                        .findFirst();
        return key.map(found -> entry("Secret", name, found));
    }

    private Variable entry(String kind, String name, String key) {
        return new Variable(
                Optional.of(name).filter(secret -> kind.equals("Secret")),
                Optional.of(name).filter(configMap -> kind.equals("ConfigMap")),
                key,
                Optional.ofNullable(manifests.data(kind, name).get(key)));
    }
}
