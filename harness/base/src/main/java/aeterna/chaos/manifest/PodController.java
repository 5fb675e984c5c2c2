package aeterna.chaos.manifest;

import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A workload: an object with a pod template, the workload that an operator creates for a custom resource, or a bare Pod.
 *
 * @param kind such as {@code Deployment}
 * @param labels the labels of its pods; those that a controller sets at run time have the value {@code Selector.ANY}
 * @param replicas the minimum number of pods; for a DaemonSet, one per worker node
 * @param replicasDoubt why the real number may differ
 * @param pod the pod spec; an empty mapping if there is none
 * @param quorum present if its pods vote
 * @param autoscalers the HorizontalPodAutoscalers that scale it, including those that KEDA creates
 */
public record PodController(
        Yaml object,
        String kind,
        String name,
        Map<String, String> labels,
        int replicas,
        Optional<String> replicasDoubt,
        Yaml pod,
        PodConfig config,
        Optional<Quorum> quorum,
        List<Yaml> autoscalers) {

    public static final String HOSTNAME = "kubernetes.io/hostname";
    private static final String INSTRUMENT = "aeterna.chaos/instrument";
    public static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    public static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    PodController withQuorum(Optional<Quorum> other) {
        return new PodController(object, kind, name, labels, replicas, replicasDoubt, pod, config, other, autoscalers);
    }

    static Stream<String> labelsSetLater(Yaml object) {
        return object.textAt("metadata", "annotations", OperatorResources.LABELS_SET_LATER).stream()
                .flatMap(keys -> Arrays.stream(keys.split(", *", -1)));
    }

    /** Whether a Service selects these pods by a label that their operator sets, such as the primary's role. */
    public boolean isRoutedByOperator(Yaml service) {
        return labelsSetLater(object).anyMatch(service.textsAt("spec", "selector")::containsKey);
    }

    /** Whether it is a custom resource with a pod template, such as an Argo Rollout. */
    public boolean isCustom() {
        return !KubeObjects.isKubernetes(object);
    }

    /** Whether its pods run to completion. */
    public boolean isJob() {
        return kind().endsWith("Job")
                || (!PodTemplates.KINDS.contains(kind)
                        && !pod.textAt("restartPolicy").orElse("Always").equals("Always"));
    }

    /** Whether its pods keep running, and a controller replaces a lost one on another node. */
    public boolean isLongRunning() {
        return !isJob() && !kind().equals("Pod") && !kind().endsWith("DaemonSet");
    }

    /** Whether one of its pods can match the selector. */
    public boolean matches(Selector selector) {
        var pods = selector.values().get(PodTemplates.POD_NAME);
        return (pods == null
                        || pods.stream()
                                .anyMatch(one -> one.replaceFirst("-\\d+$", "").equals(name)))
                && selector.matches(labels);
    }

    /** Its settings as a controller of other resources. */
    public ControllerSettings controller() {
        return new ControllerSettings(name, containers(), config::contains);
    }

    /** The voters of its quorum, including those in other workloads. */
    public int voters() {
        return replicas + quorum.map(Quorum::otherVoters).orElse(0);
    }

    /** The same for all workloads that vote together; empty if it votes alone or not at all. */
    public Optional<List<String>> quorumGroup() {
        return quorum.filter(votes -> !votes.group().isEmpty() && isLongRunning())
                .map(votes -> List.of(KubeObjects.namespace(object), votes.name(), votes.group()));
    }

    /** Kind and name, such as {@code Deployment/api}. */
    public String id() {
        return kind + "/" + name;
    }

    /** Whether it only observes the stack: it has the annotation, or tolerates the control plane. */
    public boolean isInstrument() {
        return object.textAt("metadata", "annotations", INSTRUMENT).isPresent()
                || pod.listAt("tolerations").stream()
                        .anyMatch(one -> one.is("node-role.kubernetes.io/control-plane", "key"));
    }

    /** How many of its pods can be scheduled, given its required anti-affinity to itself. */
    public int maxSchedulable(Topology topology) {
        var limit = Integer.MAX_VALUE;
        if (hasAntiAffinity(HOSTNAME)) {
            limit = Math.min(limit, topology.workers().size());
        }
        if (hasAntiAffinity(Zone.LABEL)) {
            limit = Math.min(limit, topology.zones().size());
        }
        return limit;
    }

    /** How many of its replicas can be scheduled. */
    public int schedulable(Topology topology) {
        return Math.min(replicas, maxSchedulable(topology));
    }

    /** How many of its pods one zone can hold in the worst case. */
    public int maxPodsPerZone(Topology topology) {
        var schedulable = schedulable(topology);
        var zones = Math.max(1, topology.zones().size());
        if (hasAntiAffinity(Zone.LABEL)) {
            return 1;
        }
        if (hasStrictSpread(Zone.LABEL)) {
            return (schedulable + zones - 1) / zones;
        }
        var largestZone = topology.zones().stream()
                .mapToInt(zone -> topology.nodesIn(zone).size())
                .max()
                .orElse(schedulable);
        // Anti-affinity allows one pod per node. An even spread allows the rounded-up average.
        var nodes = Math.max(1, topology.workers().size());
        var maxPerNode = hasAntiAffinity(HOSTNAME)
                ? 1
                : hasStrictSpread(HOSTNAME) ? (schedulable + nodes - 1) / nodes : schedulable;
        return Math.min(schedulable, largestZone * maxPerNode);
    }

    /** Whether two of its pods may never be in the same domain, such as {@code kubernetes.io/hostname}. */
    public boolean hasAntiAffinity(String topologyKey) {
        return avoids(this, REQUIRED, topologyKey);
    }

    /** Whether a required or preferred anti-affinity keeps its pods out of the domains of a workload's pods. */
    public boolean avoids(PodController other, String strength, String topologyKey) {
        return terms("podAntiAffinity", strength)
                .anyMatch(term -> term.is(topologyKey, "topologyKey") && other.isSelectedBy(term));
    }

    /** Whether an affinity term or a spread constraint selects its pods. Without a selector, it selects none. */
    public boolean isSelectedBy(Yaml term) {
        return term.at("labelSelector").map(Selector::of).filter(this::matches).isPresent();
    }

    /** Whether its pods must be spread evenly over the domains. */
    public boolean hasStrictSpread(String topologyKey) {
        return pod.listAt("topologySpreadConstraints").stream()
                .anyMatch(constraint -> constraint.is(topologyKey, "topologyKey")
                        && constraint.is("DoNotSchedule", "whenUnsatisfiable")
                        && constraint.is("1", "maxSkew"));
    }

    /** The required or preferred terms of {@code podAffinity} or {@code podAntiAffinity}. */
    public Stream<Yaml> terms(String affinity, String strength) {
        return pod.listAt("affinity", affinity, strength).stream().map(term -> term.atOrSelf("podAffinityTerm"));
    }

    /** The selectors of its pod affinities and anti-affinities, except those for other namespaces. */
    public List<Selector> affinitySelectors() {
        return Stream.of("podAffinity", "podAntiAffinity")
                .flatMap(affinity -> Stream.of(REQUIRED, PREFERRED).flatMap(strength -> terms(affinity, strength)))
                .filter(term -> !term.has("namespaces") && !term.has("namespaceSelector"))
                .flatMap(term -> term.at("labelSelector").stream())
                .map(Selector::of)
                .toList();
    }

    /** Its containers, without init containers. */
    public List<Yaml> containers() {
        return pod.listAt("containers");
    }

    /** The seconds that its pods get to stop. */
    public int gracePeriod() {
        return pod.numberAt("terminationGracePeriodSeconds").orElse(30);
    }

    /** The same workload with another number of pods. */
    public PodController withReplicas(int count) {
        return new PodController(object, kind, name, labels, count, replicasDoubt, pod, config, quorum, autoscalers);
    }

    /** Whether it is scaled to zero. An autoscaler's minimum of zero does not count. */
    public boolean isStopped() {
        return replicas == 0 && object.is("0", "spec", "replicas");
    }

    /** The variable of the first container that has it. */
    public Optional<ContainerVariable> variable(String variable) {
        return config.variables().filter(one -> one.name().equals(variable)).findFirst();
    }

    /** The number of pods that its autoscalers can reach. KEDA's default maximum is 100. */
    public int mostReplicas() {
        return autoscalers.stream()
                .map(one -> one.numberAt("spec", "maxReplicas").orElse(100))
                .reduce(replicas, Math::max);
    }
}
