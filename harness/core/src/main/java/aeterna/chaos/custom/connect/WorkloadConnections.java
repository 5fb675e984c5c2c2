package aeterna.chaos.custom.connect;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.TrackedConnection;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns connections between addresses into connections between workloads. */
final class WorkloadConnections {
    private static final String SYSTEM = "kube-system";
    private static final int API_PORT = 6443;
    private static final Set<String> APPS = Set.of("Deployment", "StatefulSet", "DaemonSet");

    private final Cluster cluster;
    private final List<PodStatus> pods;
    private final String entryNode;
    private final Map<String, String> nodeAddresses;
    private final Map<String, Set<String>> byAddress;

    /** @param entryNode the control-plane node, on which containers and the relay run */
    WorkloadConnections(Cluster cluster, List<PodStatus> pods, String entryNode) {
        this.cluster = cluster;
        this.pods = pods;
        this.entryNode = entryNode;
        nodeAddresses = cluster.nodes().stream().collect(Collectors.toMap(NodeStatus::name, NodeStatus::address));
        // A pod on the host network counts for all connections of its node, including the kubelet's probes. For
        // kube-proxy, that would connect everything.
        byAddress = pods.stream()
                .filter(pod -> !pod.namespace().equals(SYSTEM) || !nodeAddresses.containsValue(pod.address()))
                .collect(Collectors.groupingBy(
                        PodStatus::address, Collectors.mapping(PodStatus::workload, Collectors.toSet())));
    }

    /** The workloads whose pods a Service selects. */
    static Set<String> behind(Yaml service, String namespace, List<PodStatus> pods) {
        var selector = new ServiceRouting(service).selector().entrySet();
        return pods.stream()
                .filter(pod -> !selector.isEmpty()
                        && pod.namespace().equals(namespace)
                        && pod.labels().entrySet().containsAll(selector))
                .map(PodStatus::workload)
                .collect(Collectors.toSet());
    }

    /**
     * @param behindServices the workloads behind the clients' Services
     * @param direct whether containers or the relay connect from the entry node. Otherwise its connections are the API server's
     */
    RunEvent.ConnectionsSeen seen(
            long at, List<TrackedConnection> tracked, Set<String> behindServices, boolean direct) {
        var entered = new HashSet<>(behindServices);
        var calls = new HashMap<String, Set<String>>();
        var called = new HashSet<String>();
        var apiClients = new HashSet<String>();
        for (var connection : tracked) {
            var from = at(connection.from());
            if (connection.port() == API_PORT && connection.to().equals(nodeAddresses.get(entryNode))) {
                apiClients.addAll(from);
                continue;
            }
            var to = at(connection.to());
            called.addAll(to);
            if (direct && openedOnEntryNode(connection)) {
                entered.addAll(to);
            }
            // A pod that connects to itself is not one of a group of peers.
            if (!to.isEmpty() && !connection.from().equals(connection.to())) {
                from.forEach(caller ->
                        calls.computeIfAbsent(caller, any -> new HashSet<>()).addAll(to));
            }
        }
        var groups = new ArrayList<>(sharingServices());
        var operated = operated(called);
        if (!operated.isEmpty()) {
            apiClients.addAll(operated);
            groups.add(apiClients);
        }
        // Tables that lack the clients' own connections prove the absence of no others.
        return new RunEvent.ConnectionsSeen(at, entered.stream().anyMatch(called::contains), entered, calls, groups);
    }

    /**
     * The addresses with a connection from a client, or from another workload that the clients reach. Scrapes and probes do not count.
     *
     * @param reached the workloads that the clients reach
     */
    Set<String> inUse(List<TrackedConnection> tracked, Set<String> reached) {
        return tracked.stream()
                .filter(connection -> openedOnEntryNode(connection)
                        || at(connection.from()).stream()
                                .anyMatch(caller -> reached.contains(caller)
                                        && !at(connection.to()).contains(caller)))
                .map(TrackedConnection::to)
                .collect(Collectors.toSet());
    }

    /** The Ready pods that are not {@linkplain #inUse in use}, of the workloads that have a pod that is. */
    List<String> unused(List<TrackedConnection> tracked, Set<String> reached) {
        var used = inUse(tracked, reached);
        var workloads = used.stream().flatMap(address -> at(address).stream()).collect(Collectors.toSet());
        return pods.stream()
                .filter(pod -> pod.ready() && workloads.contains(pod.workload()) && !used.contains(pod.address()))
                .map(PodStatus::id)
                .sorted()
                .toList();
    }

    private Set<String> at(String address) {
        return byAddress.getOrDefault(address, Set.of());
    }

    private boolean openedOnEntryNode(TrackedConnection connection) {
        return connection.from().equals(nodeAddresses.get(entryNode))
                || (connection.node().equals(entryNode) && at(connection.from()).isEmpty());
    }

    /** A caller may be connected to only one of the workloads behind a Service, and use another one next. */
    private List<Set<String>> sharingServices() {
        return pods.stream()
                .filter(pod -> !pod.namespace().equals(SYSTEM))
                .collect(Collectors.groupingBy(PodStatus::namespace))
                .entrySet()
                .stream()
                .flatMap(namespace -> cluster.services(namespace.getKey()).stream()
                        .map(service -> behind(service, namespace.getKey(), namespace.getValue())))
                .filter(workloads -> workloads.size() > 1)
                .distinct()
                .toList();
    }

    /** Those of the workloads that belong to a custom resource. Their operator may act on them only through the API server. */
    private Set<String> operated(Set<String> workloads) {
        return pods.stream()
                .filter(pod -> !pod.namespace().equals(SYSTEM) && workloads.contains(pod.workload()))
                .collect(Collectors.toMap(PodStatus::workload, pod -> pod, (one, other) -> one))
                .values()
                .stream()
                .filter(this::hasOperator)
                .map(PodStatus::workload)
                .collect(Collectors.toSet());
    }

    private boolean hasOperator(PodStatus pod) {
        return APPS.contains(pod.controllerKind())
                ? cluster.manifest("apps/v1", pod.controllerKind(), pod.namespace(), pod.controller())
                        .filter(owned ->
                                !owned.listAt("metadata", "ownerReferences").isEmpty())
                        .isPresent()
                : pod.isReschedulable();
    }
}
