package aeterna.chaos.audit.kubernetes.admission;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for resource requests and pod priorities. */
public final class ResourceRules {
    private ResourceRules() {}

    /** Pods without any CPU or memory request. */
    public static final Rule NO_RESOURCE_REQUESTS = new Rule(
            "nothing-requested",
            Severity.WARNING,
            "These pods are evicted first when a node runs out of memory, for example after another node fails.",
            "Set resources.requests for CPU and memory.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/#besteffort",
            "LoadUnderFailureScenario",
            WorkloadCheck.includingDaemonSets(ResourceRules::noResourceRequests));

    private static void noResourceRequests(PodController pods, Manifests manifests, Findings findings) {
        if (!hasDefaultRequests(pods, manifests) && !pods.containers().isEmpty() && requestsNothing(pods)) {
            findings.at(pods.containers().get(0), pods.id(), "no container requests CPU or memory");
        }
    }

    private static boolean requestsNothing(PodController pods) {
        return pods.containers().stream()
                .noneMatch(container -> Stream.of("requests", "limits")
                        .anyMatch(kind -> !container.textsAt("resources", kind).isEmpty()));
    }

    /** Whether the pod as a whole has resources, or a LimitRange can supply them. */
    public static boolean hasDefaultRequests(PodController pods, Manifests manifests) {
        return !pods.pod().textsAt("resources", "requests").isEmpty()
                || !pods.pod().textsAt("resources", "limits").isEmpty()
                || manifests.hasKind("LimitRange", KubeObjects.namespace(pods.object()));
    }

    /** A container without a memory request, in a pod that requests other resources. */
    public static final Rule NO_MEMORY_REQUEST = new Rule(
            "no-memory-request",
            Severity.INFO,
            "Under memory pressure, the kubelet first evicts the pods that use more memory than they request.",
            "Set resources.requests.memory for every container.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#pod-selection-for-kubelet-eviction",
            "LoadUnderFailureScenario",
            WorkloadCheck.includingDaemonSets(ResourceRules::noMemoryRequest));

    private static void noMemoryRequest(PodController pods, Manifests manifests, Findings findings) {
        var without = pods.containers().stream()
                .filter(container ->
                        Stream.of("requests", "limits").allMatch(kind -> !container.has("resources", kind, "memory")))
                .toList();
        if (!without.isEmpty() && !requestsNothing(pods) && !hasDefaultRequests(pods, manifests)) {
            findings.at(
                    without.get(0),
                    pods.id(),
                    "container " + without.stream().map(Backends::name).collect(Collectors.joining(", "))
                            + " requests no memory");
        }
    }

    /** A priorityClassName that is not among the PriorityClasses of the manifests. */
    public static final Rule NO_SUCH_PRIORITY = new Rule(
            "no-such-priority",
            Severity.WARNING,
            "Unless the cluster already has this PriorityClass, the API server refuses every pod.",
            "Use the name of an existing PriorityClass.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#pod-priority",
            WorkloadCheck.of(ResourceRules::noSuchPriority));

    private static void noSuchPriority(PodController pods, Manifests manifests, Findings findings) {
        var classes = manifests.ofKind("PriorityClass");
        pods.pod()
                .scalarAt("priorityClassName")
                // Without any PriorityClass in the input, they are in other files.
                .filter(name -> !classes.isEmpty()
                        && !name.text().startsWith("system-")
                        && manifests.named("PriorityClass", name.text(), "").isEmpty())
                .ifPresent(name ->
                        findings.at(name, pods.id(), "the manifests define PriorityClasses, but not " + name.text()));
    }

    /** Pods with persistent data that have a lower priority than stateless pods in their namespace. */
    public static final Rule LOW_STORE_PRIORITY = new Rule(
            "outranked-data",
            Severity.WARNING,
            "When capacity is short, for example during a zone outage, the data store can be preempted by its own clients.",
            "Give the data store a PriorityClass with at least the value of its clients' class.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#preemption",
            "ZoneOutageScenario",
            ResourceRules::lowStorePriority);

    private static void lowStorePriority(Manifests manifests, Findings findings) {
        var byDefault = manifests.ofKind("PriorityClass").stream()
                .filter(there -> there.isTrue("globalDefault"))
                .flatMap(there -> there.numberAt("value").stream())
                .findFirst()
                .orElse(0);
        var order = Comparator.comparing(
                (PodController pods) -> priority(pods, manifests).orElse(byDefault));
        var highest = new HashMap<String, Optional<PodController>>();
        WorkloadCheck.written(manifests)
                .filter(PodClaims::has)
                .filter(pods -> hasKnownPriority(pods, manifests))
                .forEach(pods -> highest.computeIfAbsent(
                                KubeObjects.namespace(pods.object()),
                                any -> manifests
                                        .podControllersInNamespaceOf(pods.object())
                                        .filter(other -> other.isLongRunning()
                                                && !PodClaims.has(other)
                                                && hasKnownPriority(other, manifests))
                                        .max(order))
                        .filter(other -> order.compare(other, pods) > 0)
                        .ifPresent(other -> findings.at(
                                pods.pod().at("priorityClassName").orElse(pods.object()),
                                pods.id(),
                                "it stores data, and " + other.id() + " has a higher priority")));
    }

    private static boolean hasKnownPriority(PodController pods, Manifests manifests) {
        return pods.pod().textAt("priorityClassName").orElse("").isEmpty()
                || priority(pods, manifests).isPresent();
    }

    private static Optional<Integer> priority(PodController pods, Manifests manifests) {
        return pods.pod()
                .textAt("priorityClassName")
                .flatMap(name -> name.startsWith("system-")
                        ? Optional.of(Integer.MAX_VALUE)
                        : manifests.named("PriorityClass", name, "").flatMap(there -> there.numberAt("value")));
    }
}
