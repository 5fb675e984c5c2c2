package aeterna.chaos.audit;

import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Whatever makes pods in a manifest: a Deployment, StatefulSet, DaemonSet, ReplicaSet, Job or CronJob, or what an operator makes; or a
 * Pod by itself.
 *
 * @param labels of its pods; those that a controller sets later have the value {@link #ANY}
 * @param replicas how many there shall be at least; of a DaemonSet one for each worker
 * @param pod the specification of its pods; an empty mapping when there is none
 * @param needsMajority what needs a majority of its pods, in its manifest's words; empty when nothing does
 * @param autoscalers those that change how many pods there are
 */
public record PodController(
        Yaml object,
        String name,
        Map<String, String> labels,
        int replicas,
        Yaml pod,
        Optional<String> needsMajority,
        List<Yaml> autoscalers) {
    /** Of labels of which only the running pod knows the value. */
    static final String ANY = "*";

    /** The label of a StatefulSet's pods that holds each one's name. */
    static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    /** The kinds of objects that are one. */
    static final List<String> KINDS =
            List.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob", "Pod");

    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final String SET_LATER = "aeterna.chaos/labels-set-later";
    private static final String INSTRUMENT = "aeterna.chaos/instrument";
    private static final String MAJORITY = "aeterna.chaos/needs-majority";
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    static PodController of(Yaml object, List<Yaml> autoscalers, Topology topology) {
        var kind = Manifests.kind(object);
        var template =
                switch (kind) {
                    case "Pod" -> Optional.of(object);
                    case "CronJob" -> object.at("spec", "jobTemplate", "spec", "template");
                    default -> object.at("spec", "template");
                };
        var labels = new TreeMap<>(
                template.map(there -> there.textsAt("metadata", "labels")).orElse(Map.of()));
        annotation(object, SET_LATER)
                .ifPresent(keys -> Arrays.stream(keys.split(", *", -1)).forEach(key -> labels.put(key, ANY)));
        if (kind.equals("StatefulSet")) {
            labels.put(POD_NAME, ANY);
        }
        return new PodController(
                object,
                Manifests.name(object),
                labels,
                kind.equals("DaemonSet") ? topology.workers().size() : least(object, autoscalers),
                template.flatMap(there -> there.at("spec"))
                        .orElseGet(() -> object.makes("{}").get(0)),
                annotation(object, MAJORITY),
                autoscalers);
    }

    /** Whether a Service finds these pods by a label that their operator sets, such as the primary's. */
    public boolean isRoutedByOperator(Yaml service) {
        return annotation(object, SET_LATER).stream()
                .flatMap(keys -> Arrays.stream(keys.split(", *", -1)))
                .anyMatch(service.textsAt("spec", "selector")::containsKey);
    }

    private static int least(Yaml object, List<Yaml> autoscalers) {
        return autoscalers.stream()
                .findFirst()
                .map(autoscaler -> autoscaler.numberAt("spec", "minReplicas"))
                .orElseGet(() -> object.numberAt("spec", "replicas"))
                .orElse(1);
    }

    private static Optional<String> annotation(Yaml object, String key) {
        return object.textAt("metadata", "annotations", key);
    }

    /** Such as {@code Deployment}. */
    public String kind() {
        return Manifests.kind(object);
    }

    /** Kind and name, such as {@code Deployment/api}. */
    public String id() {
        return Manifests.id(object);
    }

    /** True for what only looks: it says so, or stands beside the zones, where the control plane is. */
    public boolean isInstrument() {
        return annotation(object, INSTRUMENT).isPresent() || toleratesTheControlPlane();
    }

    private boolean toleratesTheControlPlane() {
        return pod.listAt("tolerations").stream()
                .flatMap(toleration -> toleration.textAt("key").stream())
                .anyMatch("node-role.kubernetes.io/control-plane"::equals);
    }

    /** How many of its pods there is room for beside each other: one in each domain that it must not share with itself. */
    public int places(Topology topology) {
        var places = Integer.MAX_VALUE;
        if (apart(HOSTNAME)) {
            places = Math.min(places, topology.workers().size());
        }
        if (apart(Zone.LABEL)) {
            places = Math.min(places, topology.zones().size());
        }
        return places;
    }

    /** How many of its pods one zone may hold. */
    public int mostInOneZone(Topology topology) {
        var there = Math.min(replicas, places(topology));
        var zones = Math.max(1, topology.zones().size());
        if (apart(Zone.LABEL)) {
            return 1;
        }
        if (spread(Zone.LABEL)) {
            return (there + zones - 1) / zones;
        }
        var largest = topology.zones().stream()
                .mapToInt(zone -> topology.nodesIn(zone).size())
                .max()
                .orElse(there);
        // One to a node; with an even spread, as many as the fullest node has.
        var nodes = Math.max(1, topology.workers().size());
        var fullest = apart(HOSTNAME) ? 1 : spread(HOSTNAME) ? (there + nodes - 1) / nodes : there;
        return Math.min(there, largest * fullest);
    }

    /** Whether two of its pods may never be in the same domain, such as {@code kubernetes.io/hostname}. */
    public boolean apart(String topologyKey) {
        return terms(REQUIRED, "podAntiAffinity")
                .anyMatch(term ->
                        term.textAt("topologyKey").filter(topologyKey::equals).isPresent()
                                && term.at("labelSelector")
                                        .filter(selector ->
                                                Selector.of(selector).selects(this))
                                        .isPresent());
    }

    /** Whether its pods must be spread evenly over the domains. */
    public boolean spread(String topologyKey) {
        return pod.listAt("topologySpreadConstraints").stream()
                .anyMatch(constraint -> constraint
                        .textsAt()
                        .entrySet()
                        .containsAll(Map.of(
                                        "topologyKey", topologyKey,
                                        "whenUnsatisfiable", "DoNotSchedule",
                                        "maxSkew", "1")
                                .entrySet()));
    }

    private Stream<Yaml> terms(String strength, String affinity) {
        return pod.listAt("affinity", affinity, strength).stream()
                .map(term -> term.at("podAffinityTerm").orElse(term));
    }

    /** Every selector by which its pods seek or avoid others; of namespaces that are named, the pods may be in other files. */
    public List<Selector> neighbours() {
        return Stream.of("podAffinity", "podAntiAffinity")
                .flatMap(affinity -> Stream.of(REQUIRED, PREFERRED).flatMap(strength -> terms(strength, affinity)))
                .filter(term -> term.at("namespaces").isEmpty()
                        && term.at("namespaceSelector").isEmpty())
                .flatMap(term -> term.at("labelSelector").stream())
                .map(Selector::of)
                .toList();
    }

    /** Its containers, without those that end before these start. */
    public List<Yaml> containers() {
        return pod.listAt("containers");
    }

    /** The ports that its containers say they listen on, by number and by name. */
    public List<String> ports() {
        return containers().stream()
                .flatMap(container -> container.listAt("ports").stream())
                .flatMap(port -> Stream.of(port.textAt("containerPort"), port.textAt("name")))
                .flatMap(Optional::stream)
                .toList();
    }
}
