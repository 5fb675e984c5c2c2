package aeterna.chaos.topology;

import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a node's labels from a kind configuration: from {@code labels}, and from kubeadm patches that set {@code node-labels}. */
final class NodeLabels {
    /** The kubeadm configuration kind that applies to the first control plane node only. */
    static final String FIRST = "InitConfiguration";

    /** The kubeadm configuration kind that applies to every other node. */
    static final String JOINING = "JoinConfiguration";

    private static final String FLAG = "node-labels";
    private static final List<String> ARGUMENTS = List.of("nodeRegistration", "kubeletExtraArgs");

    /** A label's value, and where it is written. */
    record Label(String value, Yaml where) {}

    private NodeLabels() {}

    /**
     * The labels by key.
     *
     * @param cluster the configuration, whose patches come first
     * @param node one of its nodes
     * @param part {@link #FIRST} or {@link #JOINING}
     */
    static Map<String, Label> of(Yaml cluster, Yaml node, String part) {
        var labels = new LinkedHashMap<String, Label>();
        node.find("labels")
                .ifPresent(own -> own.map().forEach((key, value) -> labels.put(key, new Label(value.text(), value))));
        patches(cluster, node, part)
                .reduce(Yaml::patched)
                .flatMap(patched -> patched.find(ARGUMENTS.get(0)))
                .flatMap(registration -> registration.find(ARGUMENTS.get(1)))
                .flatMap(NodeLabels::flag)
                .ifPresent(flag -> labels.putAll(split(flag)));
        return labels;
    }

    /** The settings in the patches of a cluster or a node that are not read, such as {@code taints}. */
    static Stream<String> otherSettings(Yaml level) {
        var merged = items(level, "kubeadmConfigPatches").flatMap(text -> text.documents().stream());
        var operations = items(level, "kubeadmConfigPatchesJSON6902")
                .flatMap(patch -> patch.get("patch").documents().stream())
                .flatMap(list -> list.list().stream())
                .flatMap(operation -> merging(operation).stream());
        return Stream.concat(merged, operations)
                .flatMap(NodeLabels::settings)
                .filter(name -> !Set.of("kind", "apiVersion", "metadata", FLAG).contains(name));
    }

    private static Stream<String> settings(Yaml part) {
        if (part.has("name") && part.has("value")) {
            return part.textAt("name").stream();
        }
        return part.isMapping()
                ? part.map().entrySet().stream()
                        // A JSON Patch addresses an item of a list by its index.
                        .flatMap(entry -> ARGUMENTS.contains(entry.getKey())
                                        || entry.getKey().matches("-|\\d+")
                                ? settings(entry.getValue())
                                : Stream.of(entry.getKey()))
                : part.listAt().stream().flatMap(NodeLabels::settings);
    }

    /** All patches as merge patches, in the order in which kind applies them. */
    private static Stream<Yaml> patches(Yaml cluster, Yaml node, String part) {
        return Stream.of(cluster, node)
                .flatMap(level -> Stream.concat(
                        items(level, "kubeadmConfigPatches")
                                .flatMap(text -> text.documents().stream())
                                .filter(patch -> isFor(part, patch)),
                        items(level, "kubeadmConfigPatchesJSON6902")
                                .filter(patch -> isFor(part, patch))
                                .flatMap(patch -> patch.get("patch").documents().stream())
                                .flatMap(operations -> operations.list().stream())
                                .flatMap(operation -> merging(operation).stream())));
    }

    /** The items of an optional list. */
    static Stream<Yaml> items(Yaml level, String key) {
        return level.find(key).filter(list -> !list.isEmpty()).stream().flatMap(list -> list.list().stream());
    }

    private static boolean isFor(String part, Yaml patch) {
        return patch.find("kind").filter(kind -> kind.text().equals(part)).isPresent();
    }

    /** Converts a JSON Patch operation to a merge patch; empty if it sets no value. */
    private static Optional<Yaml> merging(Yaml operation) {
        var path = operation.get("path").text();
        return operation
                .find("value")
                .map(value -> value.under(path.replaceFirst("^/", "").split("/", -1)));
    }

    /** Finds {@code node-labels} in the kubelet's arguments, which newer kubeadm versions write as a list of names and values. */
    private static Optional<Yaml> flag(Yaml arguments) {
        var items = arguments.isList() ? arguments.list() : arguments.map().values();
        return items.stream()
                .filter(Yaml::isMapping)
                .filter(item -> item.find("name")
                        .filter(name -> name.text().equals(FLAG))
                        .isPresent())
                .map(item -> item.get("value"))
                .reduce((earlier, later) -> later)
                .or(() -> arguments.isList() ? Optional.empty() : arguments.find(FLAG));
    }

    private static Map<String, Label> split(Yaml flag) {
        var labels = new LinkedHashMap<String, Label>();
        for (var pair : flag.text().split(",", -1)) {
            var parts = (pair + "=").split("=", 3);
            if (!pair.isBlank()) {
                labels.put(parts[0].strip(), new Label(parts[1].strip(), flag));
            }
        }
        return labels;
    }
}
