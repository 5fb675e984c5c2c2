package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Permission;
import aeterna.chaos.cluster.state.Autoscaler;
import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.cluster.state.DisruptionBudget;
import aeterna.chaos.cluster.state.EndpointsStatus;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.LeaseStatus;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodParts;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.AutoscalerReading;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Residue;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Restricts access to an existing cluster. It allows reads in the stack's and the harness's namespaces, Jobs and Secrets in the harness's,
 * and deleting, evicting and killing the stack's pods under {@link TargetPolicy}. Any other request is refused before it is sent.
 * Thread-safe.
 */
public final class GuardedCluster implements Cluster {
    private static final Set<String> MADE = Set.of("Job", "Secret");

    private final ExistingClusterApi api;
    private final Cluster cluster;
    private final TargetPolicy rules;
    private final PodCache pods;
    private final String context;

    /** @param namespace the only one whose pods may be hit */
    public GuardedCluster(ExistingClusterApi api, String namespace) {
        this.api = api;
        cluster = api.cluster();
        context = api.context();
        rules = new TargetPolicy(api, namespace);
        pods = new PodCache(cluster, namespace);
    }

    private Problem refused(String what) {
        return new Problem(
                "the context " + context + " is an existing cluster: the harness does not " + what + " there",
                "Use a testbed created by `./chaos up` instead.");
    }

    private String seen(String namespace) {
        if (!namespace.equals(rules.namespace()) && !namespace.equals(Mark.NAMESPACE)) {
            throw refused("read the namespace " + namespace);
        }
        return namespace;
    }

    // Pod disruptions

    @Override
    public void deletePod(String namespace, String pod, String uid, Optional<Duration> grace) {
        if (grace.isPresent()) {
            throw refused("override the grace period of pods");
        }
        rules.victim(namespace, pod, uid).ifPresent(victim -> {
            requireDisruptionAllowed(victim);
            cluster.deletePod(namespace, pod, uid, grace);
            pods.taken(uid);
        });
    }

    /**
     * Kills all processes of a pod with Chaos Mesh, and deletes the pod.
     *
     * @throws Problem if the pod is not an allowed target or was not killed; it is then not deleted
     */
    void killPod(PodStatus victim, Timekeeper time) throws InterruptedException {
        var there = rules.victim(victim.namespace(), victim.name(), victim.uid())
                .orElseThrow(() -> new Problem(
                        victim.id() + " no longer exists", "Run the command again when the stack is steady."));
        requireDisruptionAllowed(there);
        new AbruptKill(api, there).carryOut(time);
        // No force deletion: the kubelet may have restarted the containers, and two pods must not run under one name.
        deletePod(victim.namespace(), victim.name(), victim.uid(), Optional.empty());
    }

    private void requireDisruptionAllowed(PodStatus victim) {
        rules.tooMany(victim).ifPresent(why -> {
            throw new Problem(
                    victim.id() + " was not deleted: " + why, "Run the command again when the stack is healthy.");
        });
    }

    /** If too many pods are unavailable, the eviction is refused temporarily, as by a PDB. */
    @Override
    public Eviction evict(String namespace, String pod, String uid) {
        var victim = rules.victim(namespace, pod, uid);
        if (victim.isEmpty()) {
            return new Eviction(Eviction.Decision.GONE, "");
        }
        return rules.tooMany(victim.get())
                .map(why -> new Eviction(Eviction.Decision.NOT_NOW, why))
                .orElseGet(() -> {
                    var answer = cluster.evict(namespace, pod, uid);
                    if (answer.accepted()) {
                        pods.taken(uid);
                    }
                    return answer;
                });
    }

    /** A dry run changes nothing, so the cached pod is sufficient. */
    @Override
    public Eviction dryRunEvict(String namespace, String pod, String uid) {
        return rules.victim(namespace, pod, uid, () -> pods.find(pod)).isEmpty()
                ? new Eviction(Eviction.Decision.GONE, "")
                : cluster.dryRunEvict(namespace, pod, uid);
    }

    // The harness's objects

    @Override
    public void apply(String manifest) {
        cluster.apply(own(manifest, "create or change"));
    }

    @Override
    public void delete(String manifest) {
        cluster.delete(own(manifest, "delete"));
    }

    private String own(String manifest, String act) {
        for (var object : Yaml.parseAll("manifest", manifest)) {
            var kind = object.textAt("kind").orElse("object without a kind");
            var where = object.textAt("metadata", "namespace").orElse("");
            if (!MADE.contains(kind) || !where.equals(Mark.NAMESPACE)) {
                throw refused(act + " a " + kind + (where.isEmpty() ? "" : " in " + where));
            }
        }
        return manifest;
    }

    @Override
    public String httpGet(String namespace, String pod, int port, String path) {
        if (!namespace.equals(Mark.NAMESPACE)) {
            throw refused("proxy requests to pods that it does not own");
        }
        return cluster.httpGet(namespace, pod, port, path);
    }

    // Forbidden operations

    @Override
    public void restart(String namespace, String deployment) {
        throw refused("restart workloads");
    }

    @Override
    public String exec(String namespace, String pod, String... command) {
        throw refused("run commands in pods");
    }

    @Override
    public void cordon(String node, boolean cordoned) {
        throw refused("change nodes");
    }

    @Override
    public void deleteClaim(String namespace, String claim, String uid) {
        throw refused("delete PersistentVolumeClaims");
    }

    @Override
    public boolean isTransient(RuntimeException failure) {
        return cluster.isTransient(failure);
    }

    @Override
    public void deleteNamespace(String namespace) {
        throw refused("delete namespaces");
    }

    // Reads

    @Override
    public String uid() {
        return cluster.uid();
    }

    @Override
    public List<NodeStatus> nodes() {
        return cluster.nodes();
    }

    /** Only the pods in the stack's and the harness's namespaces. */
    @Override
    public List<PodStatus> pods() {
        return Stream.concat(pods.now().stream(), cluster.pods(Mark.NAMESPACE, Map.of()).stream())
                .toList();
    }

    @Override
    public List<PodStatus> pods(String namespace, Map<String, String> labels) {
        return seen(namespace).equals(Mark.NAMESPACE)
                ? cluster.pods(namespace, labels)
                : pods.now().stream()
                        .filter(pod -> pod.labels().entrySet().containsAll(labels.entrySet()))
                        .toList();
    }

    @Override
    public List<Rollout> rollouts(String namespace) {
        return cluster.rollouts(seen(namespace));
    }

    @Override
    public List<Autoscaler> autoscalers(String namespace) {
        return cluster.autoscalers(seen(namespace));
    }

    @Override
    public Optional<AutoscalerReading> autoscalerReading(String namespace, String workload) {
        return cluster.autoscalerReading(seen(namespace), workload);
    }

    @Override
    public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
        return cluster.object(apiVersion, kind, seen(namespace), name);
    }

    @Override
    public List<DisruptionBudget> disruptionBudgets(String namespace) {
        return cluster.disruptionBudgets(seen(namespace));
    }

    /** This permission is optional, because the policies only explain a failure. */
    @Override
    public List<Yaml> networkPolicies(String namespace) {
        var list = new Permission(
                seen(namespace), "networking.k8s.io", "networkpolicies", "", "list", "explaining blocked clients");
        return api.access().permits(list) ? cluster.networkPolicies(namespace) : List.of();
    }

    @Override
    public Optional<String> serviceAddress(String namespace, String name) {
        return cluster.serviceAddress(seen(namespace), name);
    }

    @Override
    public Optional<Map<String, String>> namespaceAnnotations(String name) {
        return cluster.namespaceAnnotations(seen(name));
    }

    @Override
    public Subscription watchPods(String namespace, PodListener listener) {
        return seen(namespace).equals(Mark.NAMESPACE) ? cluster.watchPods(namespace, listener) : pods.listen(listener);
    }

    @Override
    public Subscription watchEndpoints(String namespace, ChangeListener<EndpointsStatus> listener) {
        return cluster.watchEndpoints(seen(namespace), listener);
    }

    @Override
    public Subscription watchLeases(String namespace, ChangeListener<LeaseStatus> listener) {
        return cluster.watchLeases(seen(namespace), listener);
    }

    @Override
    public List<ClusterEvent> events(String namespace) {
        return cluster.events(seen(namespace));
    }

    /** The stack's logs may be confidential, so only the harness's pods are read. */
    @Override
    public String log(String namespace, String pod, boolean previous, int lines) {
        return namespace.equals(Mark.NAMESPACE) ? cluster.log(namespace, pod, previous, lines) : "";
    }

    @Override
    public Subscription followLogs(String namespace, String pod, int lines, Consumer<byte[]> sink) {
        return namespace.equals(Mark.NAMESPACE) ? cluster.followLogs(namespace, pod, lines, sink) : () -> {};
    }

    @Override
    public Optional<PodParts> parts(String namespace, String pod) {
        return cluster.parts(seen(namespace), pod);
    }

    @Override
    public Optional<String> claimUid(String namespace, String claim) {
        return cluster.claimUid(seen(namespace), claim);
    }

    @Override
    public List<String> unavailableApis() {
        throw refused("query API availability");
    }

    /** Controllers replace deleted pods, and nothing else is changed. */
    @Override
    public List<Residue> residue(Topology topology) {
        return List.of();
    }

    @Override
    public void close() {
        pods.close();
        cluster.close();
    }
}
