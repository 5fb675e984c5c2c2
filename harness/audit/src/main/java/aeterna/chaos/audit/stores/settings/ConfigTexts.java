package aeterna.chaos.audit.stores.settings;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.PodConfig;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The configuration files in ConfigMaps and Secrets. */
public final class ConfigTexts {
    private ConfigTexts() {}

    /** All of them. */
    public static List<Yaml> of(Manifests manifests) {
        return Stream.of("ConfigMap", "Secret")
                .flatMap(kind -> manifests.ofKind(kind).stream())
                .flatMap(PodConfig::texts)
                .toList();
    }

    /** The text that a reference with {@code name} and {@code key} means; empty when it is not among the manifests. */
    static Optional<Yaml> referenced(Manifests manifests, String kind, Yaml reference, String namespace) {
        var key = reference.textAt("key").orElse("");
        return manifests.named(kind, reference.textAt("name").orElse(""), namespace).stream()
                .flatMap(object -> Stream.of(object.at("data", key), object.at("stringData", key)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Alertmanager's configurations in a text. */
    public static List<Yaml> ofAlertmanager(Yaml text) {
        return documents(text, "receivers:").stream()
                .filter(file -> file.has("route"))
                .toList();
    }

    /** The documents of a text that contains the word; none if it is not YAML. */
    public static List<Yaml> documents(Yaml text, String word) {
        var content = text.textAt().orElse("");
        if (!content.contains(word)) {
            return List.of();
        }
        try {
            return text.parseGenerated(content);
        } catch (Problem noYaml) {
            return List.of();
        }
    }
}
