package aeterna.chaos.audit;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ConfigMaps and Secrets that a pod mounts or takes variables from.
 *
 * @param texts the values of those that are in the manifests
 * @param missing one whose content the audit cannot read, such as {@code ConfigMap/app}
 */
public record PodConfig(List<Yaml> texts, Optional<String> missing) {
    static PodConfig of(Yaml workload, Yaml pod, NamespaceIndex<Yaml> byId) {
        var texts = new ArrayList<Yaml>();
        var missing = new ArrayList<String>();
        references(pod).distinct().forEach(id -> {
            var found = byId.get(id, workload).findFirst();
            found.ifPresent(object -> texts(object).forEach(texts::add));
            // The data of a Secret is encoded.
            if (found.filter(object ->
                            id.startsWith("ConfigMap/") || object.at("data").isEmpty())
                    .isEmpty()) {
                missing.add(id);
            }
        });
        return new PodConfig(List.copyOf(texts), missing.stream().findFirst());
    }

    private static Stream<String> references(Yaml pod) {
        var volumes = pod.listAt("volumes").stream()
                .flatMap(volume -> Stream.concat(Stream.of(volume), volume.listAt("projected", "sources").stream()));
        var variables = Stream.of("containers", "initContainers")
                .flatMap(key -> pod.listAt(key).stream())
                .flatMap(container -> Stream.concat(
                        container.listAt("envFrom").stream(),
                        container.listAt("env").stream().flatMap(variable -> variable.at("valueFrom").stream())));
        return Stream.concat(volumes, variables)
                .flatMap(source -> Stream.concat(
                        Stream.of("configMap", "configMapRef", "configMapKeyRef")
                                .flatMap(key -> source.textAt(key, "name").stream())
                                .map(name -> "ConfigMap/" + name),
                        source
                                .textAt("secret", "secretName")
                                .or(() -> source.textAt("secret", "name"))
                                .or(() -> source.textAt("secretRef", "name"))
                                .map(name -> "Secret/" + name)
                                .stream()));
    }

    /** The values of a ConfigMap or Secret. */
    public static Stream<Yaml> texts(Yaml object) {
        return Stream.of("data", "stringData")
                .flatMap(where -> object.at(where).filter(Yaml::isMapping).stream())
                .flatMap(texts -> texts.map().values().stream())
                .filter(text -> text.textAt().isPresent());
    }

    /** Whether one of the texts contains the pattern. */
    public boolean contains(Pattern pattern) {
        return texts.stream().anyMatch(text -> pattern.matcher(text.text()).find());
    }

    /** Why a setting that the audit did not find may exist nevertheless. */
    public Optional<String> doubt() {
        return missing.map(id -> "the audit cannot read " + id + ", which may contain the setting");
    }
}
