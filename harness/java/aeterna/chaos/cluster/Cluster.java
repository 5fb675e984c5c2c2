package aeterna.chaos.cluster;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Residue;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The Kubernetes API of a testbed. Thread-safe. */
public interface Cluster extends AutoCloseable {
    /** The nodes as the API server sees them now, by name. */
    List<NodeStatus> nodes();

    /** The pods of all namespaces as the API server sees them now. */
    List<PodStatus> pods();

    /** The images of the pods with these labels, in all namespaces; none in an existing cluster. */
    default List<PodImages> podImages(Map<String, String> labels) {
        return List.of();
    }

    /** One pod; empty when there is none of that name. */
    default Optional<PodStatus> pod(String namespace, String name) {
        return pods(namespace, Map.of()).stream()
                .filter(pod -> pod.name().equals(name))
                .findFirst();
    }

    /** The pods of a namespace that carry all of these labels: a small part of what {@link #pods()} costs the API server and us. */
    default List<PodStatus> pods(String namespace, Map<String, String> labels) {
        return pods().stream()
                .filter(pod -> pod.namespace().equals(namespace)
                        && pod.labels().entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    /**
     * The same from the watch that is open while somebody {@linkplain #listen listens} to the namespace, and from the API server otherwise.
     * It may lag, so it is for observers that poll, and not for choosing targets or for health checks.
     */
    default List<PodStatus> recentPods(String namespace, Map<String, String> labels) {
        return pods(namespace, labels);
    }

    /** The API groups that are announced but not served now, such as {@code v1beta1.metrics.k8s.io}. */
    List<String> unavailableApis();

    /**
     * Creates or updates what a manifest holds, by server-side apply.
     *
     * @param manifest YAML, several documents allowed
     */
    void apply(String manifest);

    /**
     * What the API server has against a manifest that is not applied yet, as far as that will not change by itself; nothing is changed.
     * None where it cannot be asked.
     */
    default List<Refusal> refusals(String manifest) {
        return List.of();
    }

    /** Which Service has a port of the nodes, as {@code namespace/name}; none where nobody may look into all namespaces. */
    default Map<Integer, String> nodePorts() {
        return Map.of();
    }

    /** Deletes what a manifest holds, as far as it is there, and what belongs to it; does not wait until it is gone. */
    void delete(String manifest);

    /** Gives a Deployment a new revision, as {@code kubectl rollout restart} does; returns when the API server has accepted that. */
    void restart(String namespace, String deployment);

    /** As {@link #restart}, for a StatefulSet. */
    default void restartStatefulSet(String namespace, String statefulSet) {
        throw new Problem("StatefulSets cannot be restarted in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** As {@link #restart}, for a DaemonSet. */
    default void restartDaemonSet(String namespace, String daemonSet) {
        throw new Problem("DaemonSets cannot be restarted in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** What a command printed, run in a pod's first container; throws {@link aeterna.chaos.model.Problem} when it fails. */
    String exec(String namespace, String pod, String... command);

    /**
     * What one pod answers, asked through the API server; for looks and evidence, never for measuring.
     *
     * @param path with its leading slash, and its query if any
     * @return the body of a 2xx answer
     * @throws aeterna.chaos.model.Problem when the pod is not reached or answers anything else
     */
    String httpGet(String namespace, String pod, int port, String path);

    /** How far the Deployments and StatefulSets of a namespace are, by name. */
    List<Rollout> rollouts(String namespace);

    /** The progress of one DaemonSet; empty if it does not exist. */
    default Optional<Rollout> daemonSet(String namespace, String name) {
        return manifest("apps/v1", "DaemonSet", namespace, name).map(set -> Rollout.ofDaemonSet(name, set));
    }

    /** The HorizontalPodAutoscalers of a namespace, by name. */
    List<Autoscaler> autoscalers(String namespace);

    /**
     * An object of any kind, as JSON; empty when there is none, or no such kind.
     *
     * @param apiVersion such as {@code postgresql.cnpg.io/v1}
     */
    Optional<String> object(String apiVersion, String kind, String namespace, String name);

    /** The same, to look into as into a manifest. */
    default Optional<Yaml> manifest(String apiVersion, String kind, String namespace, String name) {
        return object(apiVersion, kind, namespace, name).map(text -> Yaml.parse(kind + "/" + name, text));
    }

    /** The PodDisruptionBudgets of a namespace, by name. */
    List<DisruptionBudget> budgets(String namespace);

    /** The NetworkPolicies of a namespace; none if the harness may not list them. */
    default List<Yaml> networkPolicies(String namespace) {
        return List.of();
    }

    /** The address of a Service inside the cluster; empty when there is no such Service. */
    Optional<String> serviceAddress(String namespace, String name);

    /** The annotations of a namespace; empty when there is no such namespace. */
    Optional<Map<String, String>> namespaceAnnotations(String name);

    /** Hears of every pod of a namespace, those that are there already first, until closed. */
    Subscription listen(String namespace, PodListener listener);

    /** Keeps the pods of a namespace in sight until closed: for many looks where there are thousands. */
    default PodView view(String namespace) {
        return new PodView() {
            @Override
            public Optional<List<PodStatus>> now() {
                return Optional.of(pods(namespace, Map.of()));
            }

            @Override
            public Subscription listen(PodListener listener) {
                return Cluster.this.listen(namespace, listener);
            }

            @Override
            public void close() {}
        };
    }

    /** Hears of every Endpoints object of a namespace, those that are there already first, until closed. */
    Subscription listenEndpoints(String namespace, ChangeListener<EndpointsStatus> listener);

    /** Hears of every Lease of a namespace, those that are there already first, until closed. */
    Subscription listenLeases(String namespace, ChangeListener<LeaseStatus> listener);

    /** The events of a namespace that the API server still has, oldest first. */
    List<ClusterEvent> events(String namespace);

    /**
     * The last lines that a pod's containers printed.
     *
     * @param previous true for what the containers printed before they were last restarted
     * @return empty when there is no such pod, or nothing before
     */
    String log(String namespace, String pod, boolean previous, int lines);

    /**
     * Hears what a running pod's containers print, their last lines of before included, until they end or it is closed.
     *
     * @param sink told on some other thread, which must not be held up; pieces of several containers may come in between
     */
    Subscription follow(String namespace, String pod, int lines, Consumer<byte[]> sink);

    /**
     * Asks for the deletion of a pod; returns when the API server has accepted that, not when the pod is gone.
     *
     * @param uid which incarnation: one that is gone already is not a failure, another of the same name is not touched
     * @param grace how long its processes may take; the pod's own time when empty; zero removes it from the API at once
     */
    void deletePod(String namespace, String pod, String uid, Optional<Duration> grace);

    /** What no other cluster has: the uid of its namespace {@code kube-system}. */
    String uid();

    /** What faults left in the API: cordons, taints that the topology does not give, marked objects. */
    List<Residue> traces(Topology topology);

    /** Keeps new pods off a node, or lets them on it again; what is so already stays so. */
    void cordon(String node, boolean cordoned);

    /**
     * Asks for a pod to be evicted, as a drain does: disruption budgets have a say.
     *
     * @param uid which incarnation: another one of the same name is not touched
     */
    Eviction evict(String namespace, String pod, String uid);

    /** What the answer to {@link #evict} would be at this moment; no pod is evicted. */
    Eviction wouldEvict(String namespace, String pod, String uid);

    /** What a pod is made of; empty when there is no such pod. */
    Optional<PodParts> parts(String namespace, String pod);

    /** The uid of a claim on a volume; empty when there is no such claim. */
    Optional<String> claim(String namespace, String claim);

    /** Asks for the deletion of a claim; its data goes with it once no pod uses it. One of another uid is not touched. */
    void deleteClaim(String namespace, String claim, String uid);

    /** Removes a namespace and waits until it is gone. */
    void deleteNamespace(String namespace);

    @Override
    void close();
}
