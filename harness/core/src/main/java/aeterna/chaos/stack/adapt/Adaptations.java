package aeterna.chaos.stack.adapt;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a testbed supplies at present. The testbed keeps this record, so a result also states what an earlier stack has left.
 *
 * @param storageClasses those that the harness created
 * @param localClasses StorageClasses of the manifests whose provisioner is replaced
 * @param nodeLabels the added labels, by node
 * @param allocatable whether the nodes' allocatable resources are raised
 * @param sharedClasses the StorageClasses whose ReadWriteMany claims get a shared volume
 */
public record Adaptations(
        List<String> storageClasses,
        List<String> localClasses,
        List<String> priorityClasses,
        Map<String, Map<String, String>> nodeLabels,
        boolean allocatable,
        List<String> sharedClasses) {
    private static final ObjectId RECORD = new ObjectId("v1", "ConfigMap", "kube-system", "aeterna-chaos-adaptations");

    /** The StorageClasses whose volumes stand in for those of a production cluster. */
    public List<String> substituteClasses() {
        return withOwnClasses(storageClasses, localClasses);
    }

    /** Adds the default class, and the one that kind defines. */
    static List<String> withOwnClasses(Collection<String> created, Collection<String> replaced) {
        return Stream.of(List.of("local-path", "standard"), created, replaced)
                .flatMap(Collection::stream)
                .distinct()
                .toList();
    }

    /** Reads a testbed's record. */
    public static Adaptations of(Cluster testbed) {
        return RECORD.read(testbed)
                .flatMap(stored -> stored.textAt("data", "json"))
                .map(json -> JsonMapper.shared().readValue(json, Adaptations.class))
                .orElseGet(() -> new Adaptations(List.of(), List.of(), List.of(), Map.of(), false, List.of()));
    }

    void save(Cluster testbed) {
        testbed.apply(RECORD.manifest() + "data: "
                + YamlText.of(Map.of("json", JsonMapper.shared().writeValueAsString(this))) + "\n");
    }

    /** What production must have too, as {@code productionHas} names it. */
    public Stream<String> assumptions() {
        var labels = nodeLabels.values().stream()
                .flatMap(ofNode -> ofNode.entrySet().stream())
                .map(label -> label.getKey() + "=" + label.getValue());
        var capacity = allocatable ? Stream.of("capacity") : Stream.<String>empty();
        return Stream.of(storageClasses.stream(), priorityClasses.stream(), labels, capacity)
                .flatMap(names -> names)
                .distinct()
                .sorted();
    }

    /** One phrase for each adaptation. */
    public List<String> statements() {
        var statements = new ArrayList<String>();
        storageClasses.forEach(name -> statements.add("StorageClass " + name + " (node-local volumes)"));
        localClasses.forEach(
                name -> statements.add("StorageClass " + name + " (node-local volumes in place of its provisioner's)"));
        if (!sharedClasses.isEmpty()) {
            statements.add("ReadWriteMany volumes (a directory that all nodes share, and that never fails)");
        }
        priorityClasses.forEach(name -> statements.add("PriorityClass " + name + " (value 0)"));
        var labelled = new TreeMap<String, List<String>>();
        new TreeMap<>(nodeLabels)
                .forEach((node, labels) -> labels.forEach(
                        (key, value) -> labelled.computeIfAbsent(key + "=" + value, any -> new ArrayList<>())
                                .add(node)));
        labelled.forEach((label, nodes) ->
                statements.add("node label " + label + nodes.stream().collect(Collectors.joining(", ", " (", ")"))));
        if (allocatable) {
            statements.add(MutatingPolicy.CPUS + " CPUs and " + MutatingPolicy.MEMORY
                    + " allocatable on each node (capacity is not tested)");
        }
        return statements;
    }
}
