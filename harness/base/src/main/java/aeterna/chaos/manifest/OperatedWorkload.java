package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the workload that an operator creates for a custom resource, with the fields that the rules read. */
final class OperatedWorkload {
    private final Yaml resource;
    private final String kind;
    private final String name;
    private final Map<String, String> annotations = new TreeMap<>();
    private final Map<String, String> labels = new TreeMap<>();
    private final Map<String, String> spec = new TreeMap<>();
    private final Map<String, String> pod = new TreeMap<>();
    private String budget = "";

    OperatedWorkload(Yaml resource, String kind, String name) {
        this.resource = resource;
        this.kind = kind;
        this.name = name;
    }

    /** Copies a field of the resource, such as the replica count, into the workload's spec. */
    OperatedWorkload spec(String key, Optional<Yaml> value) {
        value.ifPresent(there -> spec.put(key, block(there)));
        return this;
    }

    /** Copies a field of the resource into the pod spec. */
    OperatedWorkload pod(String key, Optional<Yaml> value) {
        value.ifPresent(there -> pod.put(key, block(there)));
        return this;
    }

    /** Sets a field of the pod spec to a value in flow style. */
    OperatedWorkload pod(String key, String value) {
        pod.put(key, " " + value);
        return this;
    }

    /** Copies the fields that decide where the pods run from a mapping with the keys of a pod spec. */
    OperatedWorkload placedBy(Optional<Yaml> fields) {
        Stream.of("affinity", "topologySpreadConstraints", "nodeSelector")
                .forEach(key -> pod(key, fields.flatMap(there -> there.at(key))));
        return this;
    }

    OperatedWorkload container(String container, Map<String, Integer> ports) {
        return pod(
                "containers",
                new TreeMap<>(ports)
                        .entrySet().stream()
                                .map(port -> "{name: " + YamlText.of(port.getKey()) + ", containerPort: "
                                        + port.getValue() + "}")
                                .collect(Collectors.joining(", ", "[{name: " + container + ", ports: [", "]}]")));
    }

    OperatedWorkload labels(Map<String, String> more) {
        labels.putAll(more);
        return this;
    }

    OperatedWorkload label(String key, String value) {
        return labels(Map.of(key, value));
    }

    /** Labels whose values the operator sets at run time. */
    OperatedWorkload labelsSetLater(String... keys) {
        annotations.put(OperatorResources.LABELS_SET_LATER, String.join(", ", keys));
        return this;
    }

    /** Marks the pods as voters. Workloads with the same group form one quorum. */
    OperatedWorkload voters(boolean vote, String system, String group) {
        if (vote) {
            annotations.put(OperatorResources.NEEDS_MAJORITY, system);
            annotations.put(OperatorResources.QUORUM_GROUP, group);
        }
        return this;
    }

    /** Adds the operator's PodDisruptionBudget, which allows one eviction among the pods with these labels. */
    OperatedWorkload budget(boolean created, Map<String, String> selector) {
        budget =
                !created ? "" : """
                ---
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: %s
                spec: {maxUnavailable: 1, selector: {matchLabels: %s}}
                """.formatted(metadata(resource, name, Map.of()), YamlText.of(new TreeMap<>(selector)));
        return this;
    }

    List<Yaml> objects() {
        return resource.parseGenerated(
                "apiVersion: apps/v1\nkind: " + kind + "\nmetadata: " + metadata(resource, name, annotations)
                        + "\nspec:\n" + fields(spec).indent(2)
                        + "  template:\n    metadata: {labels: " + YamlText.of(labels) + "}\n    spec:\n"
                        + fields(pod).indent(6)
                        + budget);
    }

    /** The metadata of an object in the namespace of a resource. */
    static String metadata(Yaml resource, String name, Map<String, String> annotations) {
        return "{name: " + YamlText.of(name) + ", namespace: " + YamlText.of(KubeObjects.namespace(resource))
                + ", annotations: " + YamlText.of(annotations) + "}";
    }

    private static String fields(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> YamlText.of(field.getKey()) + ":" + field.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static String block(Yaml value) {
        return value.isText()
                ? " " + YamlText.of(value.text())
                : "\n" + value.document().indent(2).stripTrailing();
    }
}
