package aeterna.chaos.stack.adapt;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Supplies what a stack's objects expect from a production cluster, and withdraws what only an earlier stack needed. */
public final class TestbedAdapter {
    /** The settings of the testbed's default StorageClass. */
    private static final String LOCAL_VOLUMES = """
          annotations: {defaultVolumeType: local}
        provisioner: rancher.io/local-path
        volumeBindingMode: WaitForFirstConsumer
        """;

    private final Cluster cluster;

    /** Refuses an existing cluster. */
    public TestbedAdapter(Testbed testbed) {
        testbed.requireDisposable();
        cluster = testbed.cluster();
    }

    /** Whether these objects may depend on an adaptation. */
    public boolean concerns(List<Yaml> objects) {
        var classes = new NamedClasses(objects);
        return !classes.storage().isEmpty()
                || classes.sharesVolumes()
                || !classes.priority().isEmpty()
                || !classes.withoutDriver().isEmpty()
                || NodeSelection.in(objects).stream().anyMatch(NodeSelection::namesLabels)
                || !fit(objects);
    }

    /** Adapts the testbed to all objects of a stack. The adaptations are in force once nothing is {@link #pending}. */
    public Adaptations adaptTo(List<Yaml> objects) {
        var before = Adaptations.of(cluster);
        var classes = new NamedClasses(objects);
        var local = classes.withoutDriver();
        before.localClasses().stream()
                .filter(name -> storageClass(name).exists(cluster))
                .forEach(local::add);
        var created = lacking(classes.storage(), before.storageClasses(), TestbedAdapter::storageClass);
        var after = new Adaptations(
                created,
                List.copyOf(local),
                lacking(classes.priority(), before.priorityClasses(), TestbedAdapter::priorityClass),
                new NodeLabelPlan(ownLabels(before), NodeSelection.in(objects)).added(),
                // The pods of an earlier stack would otherwise leave no room.
                !fit(objects) || (before.allocatable() && !fit(runningPods())),
                classes.sharesVolumes()
                        ? Adaptations.withOwnClasses(created, local).stream()
                                .filter(name -> !classes.provides(name))
                                .toList()
                        : List.of());
        // In this order, the record covers everything that an interruption can leave.
        if (!after.equals(before)) {
            withdraw(before, after);
            after.save(cluster);
        }
        supply(after);
        return after;
    }

    private List<String> lacking(Set<String> named, List<String> supplied, Function<String, ObjectId> id) {
        return named.stream()
                .filter(name -> supplied.contains(name) || !id.apply(name).exists(cluster))
                .toList();
    }

    private Map<String, Map<String, String>> ownLabels(Adaptations supplied) {
        var nodes = new HashMap<String, Map<String, String>>();
        for (var node : cluster.nodes()) {
            var labels = new HashMap<>(node.labels());
            labels.keySet()
                    .removeAll(supplied.nodeLabels()
                            .getOrDefault(node.name(), Map.of())
                            .keySet());
            nodes.put(node.name(), labels);
        }
        return nodes;
    }

    /** All nodes have the capacity of the one machine. */
    private boolean fit(List<Yaml> objects) {
        var capacity = new TreeMap<String, String>();
        readyNodes().findFirst().ifPresent(node -> capacity.putAll(node.textsAt("status", "capacity")));
        capacity.keySet().retainAll(Set.of("cpu", "memory", "ephemeral-storage"));
        return new ResourceRequests(objects).fitOn(capacity);
    }

    private Stream<Yaml> readyNodes() {
        return cluster.nodes().stream()
                .filter(NodeStatus::ready)
                .flatMap(node -> node(node.name()).read(cluster).stream());
    }

    private List<Yaml> runningPods() {
        return cluster.pods().stream()
                .filter(pod -> !pod.namespace().equals("kube-system")
                        && !Set.of("Succeeded", "Failed").contains(pod.phase()))
                .flatMap(pod -> cluster.manifest("v1", "Pod", pod.namespace(), pod.name()).stream())
                .toList();
    }

    private void withdraw(Adaptations before, Adaptations after) {
        without(before.storageClasses(), after.storageClasses())
                .forEach(name -> cluster.delete(storageClass(name).manifest()));
        without(before.priorityClasses(), after.priorityClasses())
                .forEach(name -> cluster.delete(priorityClass(name).manifest()));
        before.nodeLabels().forEach((node, labels) -> {
            if (!labels.equals(after.nodeLabels().get(node))) {
                label(node, Map.of());
            }
        });
        if (!before.localClasses().isEmpty() && after.localClasses().isEmpty()) {
            MutatingPolicy.localVolumes(before.localClasses()).delete(cluster);
        }
        if (!before.sharedClasses().isEmpty() && after.sharedClasses().isEmpty()) {
            sharedVolumes(before).delete(cluster);
        }
        if (before.allocatable() && !after.allocatable()) {
            MutatingPolicy.allocatable().delete(cluster);
        }
    }

    private static Stream<String> without(Collection<String> names, Collection<String> kept) {
        return names.stream().filter(name -> !kept.contains(name));
    }

    private void supply(Adaptations wanted) {
        if (wanted.allocatable()) {
            MutatingPolicy.allocatable().apply(cluster);
        }
        if (!wanted.localClasses().isEmpty()) {
            MutatingPolicy.localVolumes(Stream.concat(wanted.localClasses().stream(), Stream.of(probe(wanted)))
                            .toList())
                    .apply(cluster);
        }
        if (!wanted.sharedClasses().isEmpty()) {
            sharedVolumes(wanted).apply(cluster);
        }
        wanted.storageClasses().forEach(name -> cluster.apply(storageClass(name).manifest() + LOCAL_VOLUMES));
        // The real values are unknown, so no pod may preempt another.
        wanted.priorityClasses()
                .forEach(name -> cluster.apply(priorityClass(name).manifest() + "value: 0\n"));
        wanted.nodeLabels().forEach(this::label);
    }

    /** Server-side apply removes the labels that the previous call set. */
    private void label(String node, Map<String, String> labels) {
        cluster.apply(node(node).manifest() + "  labels: " + YamlText.of(labels) + "\n");
    }

    /** The adaptation that is not in force yet. The API server loads a policy with a delay. */
    public Optional<String> pending(Adaptations wanted) {
        // A class without a provisioner is invalid until the policy adds one.
        if (!wanted.localClasses().isEmpty()
                && !cluster.dryRunErrors(storageClass(probe(wanted)).manifest()).isEmpty()) {
            return Optional.of("the policy for StorageClasses is not loaded");
        }
        var claim = new ObjectId("v1", "PersistentVolumeClaim", "kube-system", probe(wanted)).manifest()
                + "spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Mi}}, volumeMode: "
                + probe(wanted) + "}\n";
        if (!wanted.sharedClasses().isEmpty() && !cluster.dryRunErrors(claim).isEmpty()) {
            return Optional.of("the policy for ReadWriteMany claims is not loaded");
        }
        return wanted.allocatable() ? unraisedNode() : Optional.empty();
    }

    private Optional<String> unraisedNode() {
        cluster.nodes().forEach(node -> cluster.resubmitNodeStatus(node.name()));
        return readyNodes()
                .filter(node -> !node.is(MutatingPolicy.CPUS, "status", "allocatable", "cpu"))
                .findFirst()
                .map(any -> "the policy for allocatable resources is not loaded");
    }

    private static MutatingPolicy sharedVolumes(Adaptations wanted) {
        return MutatingPolicy.sharedVolumes(wanted.sharedClasses(), probe(wanted));
    }

    /** A name that only the policy for exactly these classes matches. */
    private static String probe(Adaptations wanted) {
        return "aeterna-chaos-probe-"
                + Integer.toHexString(
                        List.of(wanted.localClasses(), wanted.sharedClasses()).hashCode());
    }

    private static ObjectId storageClass(String name) {
        return new ObjectId("storage.k8s.io/v1", "StorageClass", "", name);
    }

    private static ObjectId priorityClass(String name) {
        return new ObjectId("scheduling.k8s.io/v1", "PriorityClass", "", name);
    }

    private static ObjectId node(String name) {
        return new ObjectId("v1", "Node", "", name);
    }
}
