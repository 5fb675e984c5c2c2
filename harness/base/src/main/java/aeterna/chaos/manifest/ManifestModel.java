package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What some objects mean together: their workloads, the objects that operators create for them, and which of them select or name each
 * other. Every command reads manifests through it. An object without a namespace can be applied to any, so it matches all of them.
 */
public class ManifestModel {
    /** Without a topology, a DaemonSet counts as replicated. */
    private static final int ASSUMED_WORKERS = 2;

    private final List<Yaml> objects;
    private final Set<String> groups;

    /** By type, and by type and name. It includes the objects that operators create. */
    private final NamespaceIndex<Yaml> index = new NamespaceIndex<>();

    /** For each object, the object of the input that defines it. */
    private final Map<Yaml, Yaml> definitions = new HashMap<>();

    private final Set<Yaml> operated = new HashSet<>();
    private final Map<Yaml, PodController> byDefinition = new HashMap<>();
    private final UnknownControllers controllers;
    private final Workloads reader;
    private final List<PodController> podControllers;
    private final PodIndex pods;
    private final Set<String> requestedKinds = new HashSet<>();
    private final Map<String, Map<PodController, List<Yaml>>> selecting = new HashMap<>();

    public ManifestModel(List<Yaml> objects) {
        this(objects, ASSUMED_WORKERS);
    }

    protected ManifestModel(List<Yaml> objects, int workers) {
        this.objects = List.copyOf(objects);
        groups = objects.stream().map(KubeObjects::group).collect(Collectors.toUnmodifiableSet());
        for (var object : objects) {
            add(object, object);
            for (var created : OperatorResources.of(object)) {
                add(created, object);
                operated.add(object);
            }
        }
        controllers = new UnknownControllers(objects);
        reader = new Workloads(index, definitions, controllers, workers);
        podControllers = reader.of(Stream.concat(
                PodTemplates.KINDS.stream().flatMap(kind -> index.get(kind, "")),
                objects.stream().filter(object -> !KubeObjects.isKubernetes(object) && !operated.contains(object))));
        for (var workload : podControllers) {
            byDefinition.putIfAbsent(definitions.get(workload.object()), workload);
        }
        pods = new PodIndex(podControllers);
    }

    private void add(Yaml object, Yaml definition) {
        var type = type(object);
        definitions.put(object, definition);
        index.add(type, object, object);
        index.add(type + "/" + KubeObjects.displayName(object), object, object);
        index.add(type + " of " + object.textAt("spec", "cluster", "name").orElse(""), object, object);
    }

    /** The objects of the input, of every kind. */
    public List<Yaml> objects() {
        return objects;
    }

    /** The kind of Kubernetes' own objects; group and kind of custom resources. */
    private static String type(Yaml object) {
        return KubeObjects.isKubernetes(object)
                ? KubeObjects.kind(object)
                : KubeObjects.group(object) + " " + KubeObjects.kind(object);
    }

    /** Whether an object is part of the input, and not created by an operator. */
    public boolean isDeclared(Yaml object) {
        return object.equals(definitions.get(object));
    }

    /** The kind and name of an object, with its namespace if another object has both. */
    public String uniqueId(Yaml object) {
        var namespace = KubeObjects.namespace(object);
        var unique = index.size(type(object) + "/" + KubeObjects.displayName(object), "") < 2;
        return KubeObjects.id(object) + (unique || namespace.isEmpty() ? "" : " in " + namespace);
    }

    /** The API groups of the input. */
    public Set<String> groups() {
        return groups;
    }

    /** Kubernetes' own objects of a kind, such as {@code Service}. Those that an operator creates have the position of their resource. */
    public List<Yaml> ofKind(String kind) {
        requestedKinds.add(kind);
        return index.all(kind);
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

    /** The workloads that get a Service's requests, on any port. */
    public List<PodController> behind(Yaml service) {
        var ports = service.listAt("spec", "ports");
        return selectedByService(service).stream()
                .filter(workload ->
                        ports.isEmpty() || ports.stream().anyMatch(port -> Backends.isEndpoint(this, workload, port)))
                .toList();
    }

    /** The workloads that a Service selects, even if they lack its ports. */
    public List<PodController> selectedByService(Yaml service) {
        return Selector.in(service)
                .filter(any -> Backends.hasPods(service))
                .map(selector -> selectedWithRoles(service, selector))
                .orElse(List.of());
    }

    /** The workloads that match a selector, or else those that match it once their pods have role labels. */
    public List<PodController> selectedWithRoles(Yaml object, Selector selector) {
        var exact = selected(object, selector);
        return !exact.isEmpty()
                ? exact
                : selector.withoutRoles().stream()
                        .flatMap(rest -> selected(object, rest).stream())
                        .filter(workload -> selector.selectsByRole(workload.labels()))
                        .toList();
    }

    /** The Poolers or backups that refer to a CloudNativePG Cluster. */
    public Stream<Yaml> usersOf(Yaml cluster, OperatorKind kind) {
        return index.get(type(kind) + " of " + KubeObjects.displayName(cluster), cluster);
    }

    /** The object of the input that defines a workload: its own, or the resource for which an operator creates it. */
    public Yaml definition(PodController workload) {
        return definitionOf(workload.object());
    }

    /** The same for any object of the model. */
    public Yaml definitionOf(Yaml object) {
        return definitions.get(object);
    }

    /** The first workload that an object defines. An object outside the input, such as a changed copy, is read as if it were in it. */
    public Optional<PodController> workload(Yaml object) {
        return isDeclared(object)
                ? Optional.ofNullable(byDefinition.get(object))
                : reader.of(Stream.concat(OperatorResources.of(object).stream(), Stream.of(object))).stream()
                        .findFirst();
    }

    /** The minimum number of pods of an object's {@link #workload}; one if that is unknown. */
    public int replicas(Yaml object) {
        return workload(object).map(PodController::replicas).orElse(1);
    }

    /** Whether the model understands an object, or a caller has requested its kind. */
    protected boolean isExamined(Yaml object) {
        return operated.contains(object) || byDefinition.containsKey(object) || requestedKinds.contains(type(object));
    }
}
