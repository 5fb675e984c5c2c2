package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ConfigMaps and Secrets that a pod mounts or takes variables from.
 *
 * @param objects those that are in the manifests, by kind and name
 * @param texts their values
 * @param missing one whose content the audit cannot read, such as {@code ConfigMap/app}
 */
public record PodConfig(Yaml pod, Map<String, Yaml> objects, List<Yaml> texts, Optional<String> missing) {
    static PodConfig of(Yaml workload, Yaml pod, NamespaceIndex<Yaml> byId) {
        var objects = new LinkedHashMap<String, Yaml>();
        var missing = new ArrayList<String>();
        references(pod).distinct().forEach(id -> {
            var found = byId.get(id, workload).findFirst();
            found.ifPresent(object -> objects.put(id, object));
            // The data of a Secret is encoded.
            if (found.filter(object -> id.startsWith("ConfigMap/") || !object.has("data"))
                    .isEmpty()) {
                missing.add(id);
            }
        });
        var texts = objects.values().stream().flatMap(object -> texts(object)).toList();
        return new PodConfig(pod, objects, texts, missing.stream().findFirst());
    }

    /** A single key of a Secret is usually a password, and hides no setting. */
    private static Stream<String> references(Yaml pod) {
        return ConfigReference.in(pod)
                .filter(reference -> !reference.field().equals("secretKeyRef"))
                .map(ConfigReference::id);
    }

    /** The variables of the pod's containers, without its init containers. */
    public Stream<ContainerVariable> variables() {
        return pod.listAt("containers").stream().flatMap(container -> variables(container).stream());
    }

    /** The variables of one container. As in Kubernetes, a later definition replaces an earlier one. */
    public List<ContainerVariable> variables(Yaml container) {
        var byName = new LinkedHashMap<String, ContainerVariable>();
        definitions(container).forEach(variable -> byName.put(variable.name(), variable));
        return List.copyOf(byName.values());
    }

    /** The same in Kubernetes' order, with the replaced definitions, to which {@code $(NAME)} can still refer. */
    public Stream<ContainerVariable> definitions(Yaml container) {
        return Stream.concat(
                container.listAt("envFrom").stream().flatMap(this::allKeys),
                container.listAt("env").stream().map(this::variable));
    }

    private Stream<ContainerVariable> allKeys(Yaml entry) {
        var prefix = entry.textAt("prefix").orElse("");
        return ConfigReference.read(entry, false)
                .flatMap(source -> entries(source.id()).entrySet().stream()
                        .map(data -> sourced(
                                prefix + data.getKey(), entry, source, data.getKey(), Optional.of(data.getValue()))));
    }

    private ContainerVariable variable(Yaml entry) {
        var name = entry.textAt("name").orElse("");
        return ConfigReference.read(entry.atOrSelf("valueFrom"), false)
                .findFirst()
                .map(source -> {
                    var key = entry.textAt("valueFrom", source.field(), "key").orElse("");
                    var value = Optional.ofNullable(objects.get(source.id()))
                            .flatMap(object -> object.scalarAt("data", key));
                    return sourced(name, entry, source, key, value);
                })
                .orElseGet(() -> new ContainerVariable(name, entry, entry.scalarAt("value"), Optional.empty(), ""));
    }

    private static ContainerVariable sourced(
            String name, Yaml entry, ConfigReference source, String key, Optional<Yaml> value) {
        return new ContainerVariable(
                name, entry, value.filter(any -> source.kind().equals("ConfigMap")), Optional.of(source), key);
    }

    /** The values of an object such as {@code ConfigMap/app} by key; none if the manifests lack it. */
    public Map<String, Yaml> entries(String id) {
        return objects.containsKey(id) ? entriesOf(objects.get(id)) : Map.of();
    }

    private static Map<String, Yaml> entriesOf(Yaml object) {
        var entries = new LinkedHashMap<String, Yaml>();
        Stream.of("data", "stringData")
                .flatMap(where -> object.at(where).filter(Yaml::isMapping).stream())
                .forEach(data -> entries.putAll(data.map()));
        entries.values().removeIf(value -> value.textAt().isEmpty());
        return entries;
    }

    /** The values of a ConfigMap or Secret. */
    public static Stream<Yaml> texts(Yaml object) {
        return entriesOf(object).values().stream();
    }

    /** The variables that come from ConfigMaps, as {@code NAME=value}. */
    Stream<String> settings() {
        return variables()
                .filter(variable -> variable.source().isPresent())
                .flatMap(variable -> variable.value().stream().map(value -> variable.name() + "=" + value.text()));
    }

    /** Whether one of the texts or {@link #settings} contains the pattern. */
    public boolean contains(Pattern pattern) {
        return Stream.concat(texts.stream().map(Yaml::text), settings()).anyMatch(pattern.asPredicate());
    }

    /** Why a setting that the audit did not find may exist nevertheless. */
    public Optional<String> doubt() {
        return missing.map(id -> "the audit cannot read " + id + ", which may contain the setting");
    }
}
