package aeterna.chaos.manifest;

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
            if (found.filter(object -> id.startsWith("ConfigMap/") || !object.has("data"))
                    .isEmpty()) {
                missing.add(id);
            }
        });
        return new PodConfig(List.copyOf(texts), missing.stream().findFirst());
    }

    /** A single key of a Secret is usually a password, and hides no setting. */
    private static Stream<String> references(Yaml pod) {
        return ConfigReference.in(pod)
                .filter(reference -> !reference.field().equals("secretKeyRef"))
                .map(reference -> reference.kind() + "/" + reference.name().text());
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
