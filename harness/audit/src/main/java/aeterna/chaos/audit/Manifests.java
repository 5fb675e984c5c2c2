package aeterna.chaos.audit;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The model of the objects that are audited together, with the rest of the input and the nodes and zones that they run on. */
public final class Manifests extends ManifestModel {

    private final AuditInput input;
    private final Topology topology;
    private final boolean topologyAssumed;

    private final Map<String, NavigableMap<Integer, Yaml>> byPlace = new HashMap<>();

    private final Map<Class<?>, Object> derived = new HashMap<>();

    /** @param topologyAssumed true if the topology is a default and not the user's cluster */
    Manifests(AuditInput input, Topology topology, boolean topologyAssumed) {
        super(input.objects(), topology.workers().size());
        this.input = input;
        this.topology = topology;
        this.topologyAssumed = topologyAssumed;

        for (var object : input.objects()) {
            byPlace.computeIfAbsent(object.file(), any -> new TreeMap<>()).putIfAbsent(object.line(), object);
        }
    }

    /** Objects that run together on a cluster with this topology. */
    public static Manifests of(List<Yaml> objects, Topology topology) {
        return new Manifests(AuditInput.of(objects), topology, false);
    }

    /** The same, with what is known of their next upgrade. */
    public static Manifests of(List<Yaml> objects, NextUpgrade nextUpgrade, Topology topology) {
        return new Manifests(AuditInput.of(objects, nextUpgrade), topology, false);
    }

    /** What the next upgrade does to the objects. */
    public NextUpgrade nextUpgrade() {
        return input.nextUpgrade();
    }

    /** Documents that are not objects, such as the values of a Helm chart. */
    public List<Yaml> settings() {
        return input.settings();
    }

    /** The values that the user gave to the rendered chart of that name. */
    public List<Yaml> chartValues(String chart) {
        return input.chartValues().getOrDefault(chart, List.of());
    }

    /** The commands in Markdown pages. */
    public List<Command> commands() {
        return input.commands();
    }

    /** The findings that the authors of the files accept. */
    public List<Allowance> allowances() {
        return input.allowances();
    }

    /** The object that contains a value. */
    public Optional<Yaml> enclosingObject(Yaml place) {
        return Optional.ofNullable(byPlace.get(place.file()))
                .map(objectsOfFile -> objectsOfFile.floorEntry(place.line()))
                .map(Map.Entry::getValue);
    }

    /** The objects that no rule has examined so far: their schema is unknown, and no rule has requested their kind. */
    List<Yaml> unknown() {
        return objects().stream()
                .filter(object -> !fields().knows(object) && !isExamined(object))
                .toList();
    }

    /** A value that is computed once per audit, such as an index that several rules use. */
    public <T> T once(Class<T> type, Function<Manifests, T> compute) {
        if (!derived.containsKey(type)) {
            derived.put(type, compute.apply(this));
        }
        return type.cast(derived.get(type));
    }

    /** The schema of Kubernetes' API. */
    public KubernetesFields fields() {
        return once(KubernetesFields.class, any -> KubernetesFields.ofRelease());
    }

    /** The nodes and zones of the cluster. */
    public Topology topology() {
        return topology;
    }

    boolean isTopologyAssumed() {
        return topologyAssumed;
    }

    /** Whether two objects can be in the same namespace. An object without a namespace can be in any. */
    public static boolean shareNamespace(Yaml one, Yaml other) {
        var namespaceOfOne = KubeObjects.namespace(one);
        var namespaceOfOther = KubeObjects.namespace(other);
        return namespaceOfOne.isEmpty() || namespaceOfOther.isEmpty() || namespaceOfOne.equals(namespaceOfOther);
    }

    /** Whether an object was read from a cluster, which has validated it and filled in defaults. */
    public static boolean isLive(Yaml object) {
        return object.has("metadata", "uid");
    }
}
