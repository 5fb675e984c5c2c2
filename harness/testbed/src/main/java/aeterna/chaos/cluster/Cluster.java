package aeterna.chaos.cluster;

import aeterna.chaos.cluster.state.Autoscaler;
import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.cluster.state.DesiredReplicas;
import aeterna.chaos.cluster.state.DisruptionBudget;
import aeterna.chaos.cluster.state.EndpointSliceStatus;
import aeterna.chaos.cluster.state.EndpointsStatus;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.LeaseStatus;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodImages;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodParts;
import aeterna.chaos.cluster.state.PodStartup;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.PodView;
import aeterna.chaos.cluster.state.RestartedPod;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.cluster.state.TimedLine;
import aeterna.chaos.model.AutoscalerReading;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Residue;
import aeterna.chaos.yaml.Yaml;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The Kubernetes API of a testbed. Thread-safe. */
public interface Cluster extends AutoCloseable {
    /** The owner of the fields that {@link #apply} sets. */
    String FIELD_MANAGER = "aeterna-chaos";

    /** The nodes as the API server sees them now, by name. */
    List<NodeStatus> nodes();

    /** The pods of all namespaces as the API server sees them now. */
    List<PodStatus> pods();

    /** The images of the pods with these labels, in all namespaces; none in an existing cluster. */
    default List<PodImages> podImages(Map<String, String> labels) {
        return List.of();
    }

    /** The startup progress of a namespace's pods; none in an existing cluster. */
    default List<PodStartup> startups(String namespace) {
        return List.of();
    }

    /** The restarted pods of all namespaces; none in an existing cluster. */
    default List<RestartedPod> restartedPods() {
        return List.of();
    }

    /** Whether a request that failed in this way may succeed later, as after a lost connection. A parse error is permanent. */
    default boolean isTransient(RuntimeException failure) {
        return failure instanceof UncheckedIOException;
    }

    /** One pod; empty when there is none of that name. */
    default Optional<PodStatus> pod(String namespace, String name) {
        return pods(namespace, Map.of()).stream()
                .filter(pod -> pod.name().equals(name))
                .findFirst();
    }

    /** The pods of a namespace with all these labels. This is much cheaper than {@link #pods()}. */
    default List<PodStatus> pods(String namespace, Map<String, String> labels) {
        return pods().stream()
                .filter(pod -> pod.namespace().equals(namespace)
                        && pod.labels().entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    /** The pods on these nodes. Polling {@link #pods()} instead would take CPU time from the failover that is being measured. */
    default List<PodStatus> podsOn(Set<String> nodes) {
        return pods().stream().filter(pod -> nodes.contains(pod.node())).toList();
    }

    /**
     * As {@link #pods(String, Map)}, but from the cache of an open {@linkplain #watchPods watch} if there is one. The result may be stale:
     * use it in observers that poll, never to choose targets or check health.
     */
    default List<PodStatus> recentPods(String namespace, Map<String, String> labels) {
        return pods(namespace, labels);
    }

    /** The APIServices that are registered but unavailable, such as {@code v1beta1.metrics.k8s.io}. */
    List<String> unavailableApis();

    /** Applies a manifest of one or more YAML documents with server-side apply. */
    void apply(String manifest);

    /** Dry-runs a manifest and returns the permanent errors; empty if the cluster does not support that. */
    default List<Refusal> dryRunErrors(String manifest) {
        return List.of();
    }

    /** The Service that uses each NodePort, as {@code namespace/name}; empty without access to all namespaces. */
    default Map<Integer, String> nodePorts() {
        return Map.of();
    }

    /** Deletes a manifest's objects and their dependents, without waiting. Missing objects are ignored. */
    void delete(String manifest);

    /** Restarts a Deployment like {@code kubectl rollout restart}, without waiting for the rollout. */
    void restart(String namespace, String deployment);

    /** As {@link #restart}, for a StatefulSet. */
    default void restartStatefulSet(String namespace, String statefulSet) {
        throw new Problem("StatefulSets cannot be restarted in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** As {@link #restart}, for a DaemonSet. */
    default void restartDaemonSet(String namespace, String daemonSet) {
        throw new Problem("DaemonSets cannot be restarted in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** Runs a command in a pod's first container and returns its output. Throws {@link aeterna.chaos.model.Problem} on failure. */
    String exec(String namespace, String pod, String... command);

    /**
     * Sends a GET to a pod through the API server's proxy. Use it for checks and evidence, never for measurements.
     *
     * @param path with its leading slash, and its query if any
     * @return the body of a 2xx response
     * @throws aeterna.chaos.model.Problem if the pod is unreachable or returns another status
     */
    String httpGet(String namespace, String pod, int port, String path);

    /** The rollout status of a namespace's Deployments and StatefulSets, sorted by name. */
    List<Rollout> rollouts(String namespace);

    /** The progress of one DaemonSet; empty if it does not exist. */
    default Optional<Rollout> daemonSet(String namespace, String name) {
        return manifest("apps/v1", "DaemonSet", namespace, name).map(set -> Rollout.ofDaemonSet(name, set));
    }

    /** The HorizontalPodAutoscalers of a namespace, by name. */
    List<Autoscaler> autoscalers(String namespace);

    /** The HorizontalPodAutoscaler of a Deployment or StatefulSet, with the load that it sees; empty if there is none. */
    default Optional<AutoscalerReading> autoscalerReading(String namespace, String workload) {
        throw new Problem("autoscalers cannot be read in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /**
     * An object of any kind, as JSON; empty when there is none, or no such kind.
     *
     * @param apiVersion such as {@code postgresql.cnpg.io/v1}
     */
    Optional<String> object(String apiVersion, String kind, String namespace, String name);

    /** Unrestricted access to objects; refused in an existing cluster. */
    default ClusterObjects objects() {
        throw new Problem("objects cannot be changed in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** As {@link #object}, parsed. */
    default Optional<Yaml> manifest(String apiVersion, String kind, String namespace, String name) {
        return object(apiVersion, kind, namespace, name).map(text -> Yaml.parse(kind + "/" + name, text));
    }

    /** The PodDisruptionBudgets of a namespace, by name. */
    List<DisruptionBudget> disruptionBudgets(String namespace);

    /** The NetworkPolicies of a namespace; none if the harness may not list them. */
    default List<Yaml> networkPolicies(String namespace) {
        return List.of();
    }

    /** Passes on the Secrets, ConfigMaps and pods that can hold a credential, and then each new version; none in an existing cluster. */
    default Subscription watchConfiguration(Consumer<Yaml> listener) {
        return () -> {};
    }

    /** The Services of a namespace; none in an existing cluster. */
    default List<Yaml> services(String namespace) {
        return List.of();
    }

    /** The cluster IP of a Service; empty if the Service does not exist. */
    Optional<String> serviceAddress(String namespace, String name);

    /** The annotations of a namespace; empty when there is no such namespace. */
    Optional<Map<String, String>> namespaceAnnotations(String name);

    /** Watches the pods of a namespace. Existing pods are reported first. */
    Subscription watchPods(String namespace, PodListener listener);

    /** A cached view of a namespace's pods, for frequent reads of large namespaces. */
    default PodView view(String namespace) {
        return new PodView() {
            @Override
            public Optional<List<PodStatus>> now() {
                return Optional.of(pods(namespace, Map.of()));
            }

            @Override
            public Subscription watchPods(PodListener listener) {
                return Cluster.this.watchPods(namespace, listener);
            }

            @Override
            public void close() {}
        };
    }

    /** Watches the Endpoints of a namespace. Existing objects are reported first. */
    Subscription watchEndpoints(String namespace, ChangeListener<EndpointsStatus> listener);

    /** Watches the EndpointSlices of a namespace; none in an existing cluster. A deleted one is reported without endpoints. */
    default Subscription watchEndpointSlices(String namespace, ChangeListener<EndpointSliceStatus> listener) {
        return () -> {};
    }

    /**
     * Watches the Deployments and StatefulSets of a namespace; none in an existing cluster. A deleted one is reported with no replicas.
     * Each kind calls the listener on its own thread.
     */
    default Subscription watchReplicas(String namespace, ChangeListener<DesiredReplicas> listener) {
        return () -> {};
    }

    /** Watches the Leases of a namespace. Existing objects are reported first. */
    Subscription watchLeases(String namespace, ChangeListener<LeaseStatus> listener);

    /** The events of a namespace that the API server still has, oldest first. */
    List<ClusterEvent> events(String namespace);

    /**
     * The last log lines of a pod's containers.
     *
     * @param previous as {@code kubectl logs --previous}
     * @return empty if there is no such pod or no previous container
     */
    String log(String namespace, String pod, boolean previous, int lines);

    /** The first lines that a pod's containers wrote since that time, also before their latest restart; none in an existing cluster. */
    default List<TimedLine> logSince(String namespace, String pod, Instant since) {
        return List.of();
    }

    /** As {@link #log}, for one container or init container; empty if the log cannot be read. */
    default String containerLog(String namespace, String pod, String container, boolean previous, int lines) {
        return log(namespace, pod, previous, lines);
    }

    /**
     * Follows the logs of a pod's containers, starting with their last {@code lines} lines.
     *
     * @param sink called on another thread and must not block; chunks of different containers may interleave
     */
    Subscription followLogs(String namespace, String pod, int lines, Consumer<byte[]> sink);

    /**
     * Deletes a pod without waiting for it to terminate.
     *
     * @param uid a precondition: nothing happens if the pod is gone or was replaced
     * @param grace overrides the pod's grace period; zero force-deletes it
     */
    void deletePod(String namespace, String pod, String uid, Optional<Duration> grace);

    /** The UID of the {@code kube-system} namespace, which identifies the cluster. */
    String uid();

    /** Residue in the API: cordons, taints that are not in the topology, and marked objects. */
    List<Residue> residue(Topology topology);

    /** Cordons or uncordons a node. Idempotent. */
    void cordon(String node, boolean cordoned);

    /** Adds or removes the harness's {@code NoSchedule} taint. Idempotent. */
    default void taint(String node, boolean tainted) {
        throw new Problem("nodes cannot be changed in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** Keeps the kubelet from starting the containers of a pod, and labels the pod with the tag. */
    default void failPod(PodStatus pod, String tag) {
        throw new Problem("pods cannot be changed in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** Reverts {@link #failPod} for the pods with that tag. Idempotent. */
    default void restorePods(String tag) {
        throw new Problem("pods cannot be changed in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** Writes a node's status unchanged, so that admission policies apply to it. An idle kubelet writes it only every five minutes. */
    default void resubmitNodeStatus(String node) {
        throw new Problem("nodes cannot be changed in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** Evicts a pod through the Eviction API, which respects PDBs. A replacement with another UID is not touched. */
    Eviction evict(String namespace, String pod, String uid);

    /** A dry run of {@link #evict}. */
    Eviction dryRunEvict(String namespace, String pod, String uid);

    /** A pod's containers and claims; empty if the pod does not exist. */
    Optional<PodParts> parts(String namespace, String pod);

    /** The UID of a PersistentVolumeClaim; empty if it does not exist. */
    Optional<String> claimUid(String namespace, String claim);

    /** Deletes the PersistentVolumeClaim with that UID. Its data is deleted once no pod uses it. */
    void deleteClaim(String namespace, String claim, String uid);

    /** Removes a namespace and waits until it is gone. */
    void deleteNamespace(String namespace);

    @Override
    void close();
}
