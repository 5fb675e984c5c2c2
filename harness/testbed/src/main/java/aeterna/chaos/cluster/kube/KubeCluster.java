package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.Access;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.Refusal;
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
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.AutoscalerReading;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Residue;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** {@link Cluster} over one HTTPS connection pool. Thread-safe. */
public final class KubeCluster implements Cluster {
    /** A testbed's API server on the same machine answers in milliseconds; one that does not in this time is gone or frozen. */
    private static final Duration REQUEST = Duration.ofSeconds(10);

    private static final Duration CONNECT = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final ManifestJson json = new ManifestJson(KubernetesFields.ofRelease());
    private final Timekeeper time;
    private final SharedPods shared = new SharedPods(this::view);

    KubeCluster(KubernetesClient client, Timekeeper time) {
        this.client = client;
        this.time = time;
    }

    /**
     * Connects lazily: nothing is sent before the first call.
     *
     * @param kubeconfig the text of a kubeconfig
     */
    public static KubeCluster connect(String kubeconfig, Timekeeper time) {
        return new KubeCluster(
                KubeContext.client(Config.fromKubeconfig(kubeconfig), CONNECT, REQUEST)
                        .build(),
                time);
    }

    public Access access() {
        return new KubeAccess(client);
    }

    @Override
    public List<NodeStatus> nodes() {
        return Parts.of(client.nodes())
                .map(KubeCluster::status)
                .sorted(Comparator.comparing(NodeStatus::name))
                .toList();
    }

    private static NodeStatus status(Node node) {
        var ready = node.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst();
        return new NodeStatus(
                node.getMetadata().getName(),
                ready.filter(condition -> condition.getStatus().equals("True")).isPresent(),
                ready.map(condition -> Objects.requireNonNullElse(condition.getReason(), ""))
                        .orElse("NoCondition"),
                node.getStatus().getAddresses().stream()
                        .filter(address -> address.getType().equals("InternalIP"))
                        .map(NodeAddress::getAddress)
                        .findFirst()
                        .orElse(""),
                node.getMetadata().getUid(),
                node.getMetadata().getLabels(),
                Boolean.TRUE.equals(node.getSpec().getUnschedulable()),
                Objects.requireNonNullElse(node.getSpec().getPodCIDR(), ""));
    }

    @Override
    public List<PodStatus> pods() {
        return Parts.of(client.pods().inAnyNamespace()).map(PodReader::status).toList();
    }

    @Override
    public List<PodStatus> pods(String namespace, Map<String, String> labels) {
        return Parts.of(client.pods().inNamespace(namespace).withLabels(labels))
                .map(PodReader::status)
                .toList();
    }

    @Override
    public List<PodStatus> podsOn(Set<String> nodes) {
        return nodes.stream()
                .flatMap(node -> Parts.of(client.pods().inAnyNamespace().withField("spec.nodeName", node)))
                .map(PodReader::status)
                .toList();
    }

    @Override
    public List<PodStartup> startups(String namespace) {
        return Parts.of(client.pods().inNamespace(namespace))
                .map(StartupReader::read)
                .toList();
    }

    @Override
    public List<RestartedPod> restartedPods() {
        return Parts.of(client.pods().inAnyNamespace())
                .flatMap(pod -> RestartReader.read(pod).stream())
                .toList();
    }

    @Override
    public boolean isTransient(RuntimeException failure) {
        return TransientErrors.includes(failure);
    }

    @Override
    public String containerLog(String namespace, String pod, String container, boolean previous, int lines) {
        return new PodLogs(client).ofContainer(namespace, pod, container, previous, lines);
    }

    @Override
    public List<PodImages> podImages(Map<String, String> labels) {
        return PodReader.images(client, labels);
    }

    @Override
    public List<PodStatus> recentPods(String namespace, Map<String, String> labels) {
        return shared.matching(namespace, labels).orElseGet(() -> pods(namespace, labels));
    }

    @Override
    public Optional<PodStatus> pod(String namespace, String name) {
        return PodReader.find(client, namespace, name).map(PodReader::status);
    }

    @Override
    public List<String> unavailableApis() {
        return client.apiServices().list().getItems().stream()
                .filter(api -> api.getStatus().getConditions().stream()
                        .noneMatch(condition -> condition.getType().equals("Available")
                                && condition.getStatus().equals("True")))
                .map(api -> api.getMetadata().getName())
                .toList();
    }

    @Override
    public List<Rollout> rollouts(String namespace) {
        var deployments = client.apps().deployments().inNamespace(namespace).list().getItems().stream()
                .map(Rollout::of);
        var sets = client.apps().statefulSets().inNamespace(namespace).list().getItems().stream()
                .map(Rollout::of);
        return Stream.concat(deployments, sets)
                .sorted(Comparator.comparing(Rollout::name))
                .toList();
    }

    @Override
    public List<Autoscaler> autoscalers(String namespace) {
        return client.autoscaling().v2().horizontalPodAutoscalers().inNamespace(namespace).list().getItems().stream()
                .map(Autoscaler::of)
                .sorted(Comparator.comparing(Autoscaler::name))
                .toList();
    }

    @Override
    public Optional<AutoscalerReading> autoscalerReading(String namespace, String workload) {
        return new AutoscalerReader(client::raw, namespace, time.wallTime()).of(workload);
    }

    @Override
    public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
        try {
            return Optional.ofNullable(client.genericKubernetesResources(apiVersion, kind)
                            .inNamespace(namespace)
                            .withName(name)
                            .get())
                    .map(client.getKubernetesSerialization()::asJson);
        } catch (KubernetesClientException noSuchKind) {
            return Optional.empty();
        }
    }

    @Override
    public ClusterObjects objects() {
        return new RestObjects(client);
    }

    @Override
    public List<DisruptionBudget> disruptionBudgets(String namespace) {
        return client.policy().v1().podDisruptionBudget().inNamespace(namespace).list().getItems().stream()
                .map(DisruptionBudget::of)
                .sorted(Comparator.comparing(DisruptionBudget::name))
                .toList();
    }

    @Override
    public List<Yaml> networkPolicies(String namespace) {
        var policies = client.network().v1().networkPolicies().inNamespace(namespace);
        var json = client.getKubernetesSerialization().asJson(policies.list());
        return Yaml.parse("NetworkPolicies", json).listAt("items");
    }

    @Override
    public List<Yaml> services(String namespace) {
        var json = client.getKubernetesSerialization()
                .asJson(client.services().inNamespace(namespace).list());
        return Yaml.parse("Services", json).listAt("items");
    }

    @Override
    public Optional<String> serviceAddress(String namespace, String name) {
        return Optional.ofNullable(
                        client.services().inNamespace(namespace).withName(name).get())
                .map(service -> service.getSpec().getClusterIP());
    }

    @Override
    public Optional<Map<String, String>> namespaceAnnotations(String name) {
        return Optional.ofNullable(client.namespaces().withName(name).get())
                .map(namespace ->
                        Objects.requireNonNullElse(namespace.getMetadata().getAnnotations(), Map.of()));
    }

    @Override
    public Subscription watchPods(String namespace, PodListener listener) {
        return shared.listen(namespace, listener);
    }

    @Override
    public PodView view(String namespace) {
        return new WatchedPods(client, namespace, time);
    }

    @Override
    public Subscription watchEndpoints(String namespace, ChangeListener<EndpointsStatus> listener) {
        return Informers.endpoints(client, namespace, listener);
    }

    @Override
    public Subscription watchEndpointSlices(String namespace, ChangeListener<EndpointSliceStatus> listener) {
        return Informers.endpointSlices(client, namespace, listener);
    }

    @Override
    public Subscription watchReplicas(String namespace, ChangeListener<DesiredReplicas> listener) {
        return Informers.replicas(client, namespace, listener);
    }

    @Override
    public Subscription watchConfiguration(Consumer<Yaml> listener) {
        return Informers.configuration(client, listener);
    }

    @Override
    public Subscription watchLeases(String namespace, ChangeListener<LeaseStatus> listener) {
        return Informers.leases(client, namespace, listener);
    }

    @Override
    public List<ClusterEvent> events(String namespace) {
        return EventList.read(client, namespace);
    }

    @Override
    public String log(String namespace, String pod, boolean previous, int lines) {
        return new PodLogs(client).read(namespace, pod, previous, lines);
    }

    @Override
    public List<TimedLine> logSince(String namespace, String pod, Instant since) {
        return new PodLogs(client).since(namespace, pod, since);
    }

    @Override
    public Subscription followLogs(String namespace, String pod, int lines, Consumer<byte[]> sink) {
        return new PodLogs(client).follow(namespace, pod, lines, sink);
    }

    @Override
    public String uid() {
        return client.namespaces().withName("kube-system").get().getMetadata().getUid();
    }

    @Override
    public List<Residue> residue(Topology topology) {
        return new ClusterResidue(client).of(topology);
    }

    @Override
    public void deletePod(String namespace, String pod, String uid, Optional<Duration> grace) {
        new Deletion(client).pod(namespace, pod, uid, grace);
    }

    @Override
    public Eviction evict(String namespace, String pod, String uid) {
        return new Deletion(client).evict(namespace, pod, uid, false);
    }

    @Override
    public Eviction dryRunEvict(String namespace, String pod, String uid) {
        return new Deletion(client).evict(namespace, pod, uid, true);
    }

    @Override
    public void deleteClaim(String namespace, String claim, String uid) {
        new Deletion(client).claim(namespace, claim, uid);
    }

    @Override
    public void cordon(String node, boolean cordoned) {
        var patch = "{\"spec\":{\"unschedulable\":" + (cordoned ? "true" : "null") + "}}";
        change(
                (cordoned ? "cordon " : "uncordon ") + node,
                () -> client.nodes().withName(node).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    }

    @Override
    public void taint(String node, boolean tainted) {
        change("change the taints of " + node, () -> NodeTaint.set(client, node, tainted));
    }

    @Override
    public void failPod(PodStatus pod, String tag) {
        change("fail the pod " + pod.id(), () -> new FailedPods(client).fail(pod, tag));
    }

    @Override
    public void restorePods(String tag) {
        change("restore the failed pods", () -> new FailedPods(client).restore(tag));
    }

    @Override
    public void resubmitNodeStatus(String node) {
        change(
                "update the status of " + node,
                () -> client.nodes()
                        .withName(node)
                        .subresource("status")
                        .patch(PatchContext.of(PatchType.JSON_MERGE), "{}"));
    }

    @Override
    public Optional<PodParts> parts(String namespace, String pod) {
        return PodReader.find(client, namespace, pod).map(PodReader::parts);
    }

    @Override
    public Optional<String> claimUid(String namespace, String claim) {
        return Optional.ofNullable(client.persistentVolumeClaims()
                        .inNamespace(namespace)
                        .withName(claim)
                        .get())
                .map(found -> found.getMetadata().getUid());
    }

    @Override
    public void apply(String manifest) {
        new ServerSideApply(client, json).apply(manifest);
    }

    @Override
    public List<Refusal> dryRunErrors(String manifest) {
        return new ServerSideApply(client, json).refusals(manifest);
    }

    @Override
    public void delete(String manifest) {
        new ServerSideApply(client, json).delete(manifest);
    }

    @Override
    public Map<Integer, String> nodePorts() {
        var holders = new TreeMap<Integer, String>();
        client.services()
                .inAnyNamespace()
                .list()
                .getItems()
                .forEach(service -> service.getSpec().getPorts().stream()
                        .map(ServicePort::getNodePort)
                        .filter(Objects::nonNull)
                        .forEach(port -> holders.put(
                                port,
                                service.getMetadata().getNamespace() + "/"
                                        + service.getMetadata().getName())));
        return holders;
    }

    @Override
    public void restart(String namespace, String deployment) {
        var workload = client.apps().deployments().inNamespace(namespace).withName(deployment);
        change(
                "restart " + namespace + "/" + deployment,
                () -> workload.rolling().restart());
    }

    @Override
    public void restartStatefulSet(String namespace, String name) {
        var workload = client.apps().statefulSets().inNamespace(namespace).withName(name);
        change("restart " + namespace + "/" + name, () -> workload.rolling().restart());
    }

    @Override
    public void restartDaemonSet(String namespace, String name) {
        var workload = client.apps().daemonSets().inNamespace(namespace).withName(name);
        var patch = """
            {"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"%s"}}}}}
            """.formatted(time.wallTime());
        change("restart " + namespace + "/" + name, () -> workload.patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    }

    static void change(String what, Runnable request) {
        try {
            request.run();
        } catch (KubernetesClientException refused) {
            throw refusal(what, refused);
        }
    }

    @Override
    public String exec(String namespace, String pod, String... command) {
        return new PodCommand(client, REQUEST).run(namespace, pod, command);
    }

    @Override
    public String httpGet(String namespace, String pod, int port, String path) {
        try {
            // Without an explicit method, fabric8 returns null for a 404, such as for a deleted pod.
            return client.raw(
                    "/api/v1/namespaces/" + namespace + "/pods/" + pod + ":" + port + "/proxy" + path, "GET", null);
        } catch (KubernetesClientException refused) {
            throw new Problem(
                    "pod " + pod + " did not answer " + path + " on port " + port + ": "
                            + Words.of(ExceptionUtils.getRootCause(refused)),
                    "Check the pod with `./chaos status`.",
                    refused);
        }
    }

    @Override
    public void deleteNamespace(String namespace) {
        var deleted = client.namespaces().withName(namespace);
        deleted.delete();
        // The pods' data is deleted too, so their grace periods would only delay the end.
        try {
            client.pods().inNamespace(namespace).withGracePeriod(1).delete();
            // A claim that is still there costs the namespace controller a second pass, 5 s after its first.
            client.persistentVolumeClaims().inNamespace(namespace).delete();
        } catch (KubernetesClientException slow) {
            // With many pods, this request can time out. The namespace's deletion removes them anyway.
        }
        if (!time.eventually(Duration.ofMinutes(2), () -> deleted.get() == null)) {
            throw new Problem(
                    "namespace " + namespace + " was not deleted within 2 minutes",
                    "List its remaining resources with `./chaos kubectl -n " + namespace + " get all`.");
        }
    }

    static Problem refusal(String what, KubernetesClientException refused) {
        return new Problem(
                "the cluster refused to " + what + ": " + Deletion.said(refused),
                "Check the API server with `./chaos status`.",
                refused);
    }

    @Override
    public void close() {
        client.close();
    }
}
