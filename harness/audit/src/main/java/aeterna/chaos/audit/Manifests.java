package aeterna.chaos.audit;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.OperatorResources;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects that are audited together, the objects that operators create for them, and the nodes and zones that they run on. */
public final class Manifests {

    private final AuditInput input;
    private final Topology topology;
    private final boolean topologyAssumed;
    private final Set<Yaml> declared;
    private final Set<String> groups;
    /** By {@link #type}; includes the objects that operators create. */
    private final Map<String, List<Yaml>> byType = new HashMap<>();
    /** The same objects by type, and by type and name. */
    private final NamespaceIndex<Yaml> index = new NamespaceIndex<>();

    private final Map<String, NavigableMap<Integer, Yaml>> byPlace = new HashMap<>();
    private final UnknownControllers controllers;
    private final List<PodController> podControllers;
    private final PodIndex pods;
    private final Set<String> requestedKinds = new HashSet<>();
    private final Set<Yaml> examined = new HashSet<>();
    private final Map<String, Map<PodController, List<Yaml>>> selecting = new HashMap<>();
    private final Map<Class<?>, Object> derived = new HashMap<>();

    /** @param topologyAssumed true if the topology is a default and not the user's cluster */
    Manifests(AuditInput input, Topology topology, boolean topologyAssumed) {
        this.input = input;
        this.topology = topology;
        this.topologyAssumed = topologyAssumed;
        declared = Set.copyOf(input.objects());
        groups = declared.stream().map(KubeObjects::group).collect(Collectors.toUnmodifiableSet());
        var custom = new ArrayList<Yaml>();
        for (var object : input.objects()) {
            byPlace.computeIfAbsent(object.file(), any -> new TreeMap<>()).putIfAbsent(object.line(), object);
            add(object);
            if (!KubeObjects.isKubernetes(object)) {
                var created = OperatorResources.of(object);
                created.forEach(this::add);
                if (created.isEmpty()) {
                    custom.add(object);
                } else {
                    examined.add(object);
                }
            }
        }
        controllers = new UnknownControllers(input.objects());
        podControllers = new Workloads(index, ofKind("HorizontalPodAutoscaler"), controllers, topology)
                .of(
                        PodTemplates.KINDS.stream()
                                .flatMap(kind -> ofKind(kind).stream())
                                .toList(),
                        custom);
        podControllers.forEach(workload -> examined.add(workload.object()));
        pods = new PodIndex(podControllers);
    }

    private void add(Yaml object) {
        var type = type(object);
        byType.computeIfAbsent(type, any -> new ArrayList<>()).add(object);
        index.add(type, object, object);
        index.add(type + "/" + KubeObjects.displayName(object), object, object);
    }

    /** The kind of Kubernetes' own objects; group and kind of custom resources. */
    private static String type(Yaml object) {
        return KubeObjects.isKubernetes(object)
                ? KubeObjects.kind(object)
                : KubeObjects.group(object) + " " + KubeObjects.kind(object);
    }

    /** Objects that run together on a cluster with this topology. */
    public static Manifests of(List<Yaml> objects, Topology topology) {
        return new Manifests(AuditInput.of(objects), topology, false);
    }

    /** The objects of the input, of every kind. */
    public List<Yaml> objects() {
        return input.objects();
    }

    /** Whether an object is part of the input, and not created by an operator. */
    public boolean isDeclared(Yaml object) {
        return declared.contains(object);
    }

    /** The API groups of the input. */
    public Set<String> groups() {
        return groups;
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

    /** The object of the input that defines a workload: its own, or the resource for which an operator creates it. */
    public Yaml definition(PodController workload) {
        var object = workload.object();
        return isDeclared(object) ? object : enclosingObject(object).orElse(object);
    }

    /** The objects that no rule has examined so far: their schema is unknown, and no rule has requested their kind. */
    List<Yaml> unknown() {
        return objects().stream()
                .filter(object ->
                        !fields().knows(object) && !examined.contains(object) && !requestedKinds.contains(type(object)))
                .toList();
    }

    /** Kubernetes' own objects of a kind, such as {@code Service}. Those that an operator creates have the position of their resource. */
    public List<Yaml> ofKind(String kind) {
        requestedKinds.add(kind);
        return Collections.unmodifiableList(byType.getOrDefault(kind, List.of()));
    }

    /** The name of an operator's kind for {@link #named} and {@link #hasKind}. */
    public static String type(OperatorKind kind) {
        return kind.group() + " " + kind.kind();
    }

    /** The custom resources of a well-known operator, in any version. */
    public List<Yaml> ofKind(OperatorKind kind) {
        return ofKind(type(kind));
    }

    /** Other custom resources, in any version. */
    public List<Yaml> ofKind(String group, String kind) {
        return ofKind(group + " " + kind);
    }

    /** Whether a namespace has an object of a kind. The kind of a custom resource is its group, a space and its kind. */
    public boolean hasKind(String kind, String namespace) {
        requestedKinds.add(kind);
        return index.size(kind, namespace) > 0;
    }

    /** The object of a kind with this name in a namespace; in any namespace if that is empty. */
    public Optional<Yaml> named(String kind, String name, String namespace) {
        requestedKinds.add(kind);
        return index.get(kind + "/" + name, namespace).findFirst();
    }

    /** All workloads. */
    public List<PodController> podControllers() {
        return podControllers;
    }

    /** The workloads in the namespace of an object. */
    public Stream<PodController> podControllersInNamespaceOf(Yaml object) {
        return pods.all(KubeObjects.namespace(object));
    }

    /** The workloads with this name in a namespace; in any namespace if that is empty. */
    public Stream<PodController> podControllersNamed(String name, String namespace) {
        return pods.named(name, namespace);
    }

    /** The workloads in an object's namespace whose pods match a selector. */
    public List<PodController> selected(Yaml object, Selector selector) {
        return pods.selected(selector, KubeObjects.namespace(object)).toList();
    }

    /** The workloads in any namespace whose pods match a selector. */
    public Stream<PodController> selectedAnywhere(Selector selector) {
        return pods.selected(selector, "");
    }

    /** The workloads that match an object's own selector; none if it has no selector. */
    public List<PodController> selected(Yaml object) {
        return Selector.in(object).map(selector -> selected(object, selector)).orElse(List.of());
    }

    /** The objects of a kind, such as Services or PodDisruptionBudgets, that select a workload's pods. */
    public List<Yaml> selecting(String kind, PodController podController) {
        return selecting.computeIfAbsent(kind, this::selecting).getOrDefault(podController, List.of());
    }

    private Map<PodController, List<Yaml>> selecting(String kind) {
        var found = new IdentityHashMap<PodController, List<Yaml>>();
        ofKind(kind)
                .forEach(object -> selected(object)
                        .forEach(podController -> found.computeIfAbsent(podController, any -> new ArrayList<>())
                                .add(object)));
        return found;
    }

    /** Why an object's namespace may contain pods, pod labels or Services that the manifests do not show; empty if nothing suggests it. */
    public Optional<String> unknownController(Yaml object) {
        return controllers.beside(object);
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
