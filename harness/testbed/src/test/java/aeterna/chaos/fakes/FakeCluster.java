package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.NodeProcesses;
import aeterna.chaos.cluster.NodeProcesses.ProcessCounts;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.cluster.Testbed;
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
import aeterna.chaos.cluster.state.RestartedPod;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.cluster.state.TimedLine;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Residue;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A Kubernetes API that exists in memory alone, and the processes of its pods; remembers the acts. */
public final class FakeCluster implements Cluster, PodProcesses {
    public final Map<String, List<TimedLine>> timedLogs = new HashMap<>();
    public final Map<String, PodStatus> pods = new LinkedHashMap<>();
    public final Map<String, PodImages> podImages = new LinkedHashMap<>();
    public final Map<String, NodeStatus> nodes = new TreeMap<>();
    public final Map<String, Map<String, String>> annotations = new HashMap<>();
    public final List<RestartedPod> restarted = new ArrayList<>();
    public final List<String> protectedPods = new ArrayList<>();
    public final List<Rollout> rollouts = new ArrayList<>();
    public final List<ClusterEvent> events = new ArrayList<>();
    public final Map<String, String> logs = new HashMap<>();
    public final Map<String, Integer> processes = new HashMap<>();
    public final List<Residue> traces = new ArrayList<>();
    public final List<Residue> nodeTraces = new ArrayList<>();

    /** Who hears what a pod prints, by its name. */
    public final Map<String, Consumer<byte[]>> followers = new HashMap<>();

    /** In order, such as {@code delete aeterna/api-1 PT0S}. */
    public final List<String> acts = new ArrayList<>();

    public final List<String> unavailableApis = new ArrayList<>();
    public final List<Autoscaler> autoscalers = new ArrayList<>();
    public final List<DisruptionBudget> budgets = new ArrayList<>();
    /** As JSON, by kind and name. */
    public final Map<String, String> objects = new HashMap<>();

    /** What the API server has against what is not applied yet, by a text that stands in it. */
    public final Map<String, Refusal> refusals = new LinkedHashMap<>();

    public final Map<Integer, String> nodePorts = new TreeMap<>();

    /** What happens when something is applied. */
    public Consumer<String> applied = manifest -> {};

    /** What happens when the pod of that name is evicted. */
    public Consumer<String> evicted = pod -> {};

    /** What happens when a manifest is deleted. */
    public Consumer<String> deleted = manifest -> {};

    /** What happens when a namespace is deleted. */
    public Consumer<String> namespaceDeleted = name -> {};

    /** How far the pods have come in starting. */
    public Supplier<List<PodStartup>> startups = List::of;

    public ChangeListener<EndpointsStatus> endpoints;
    public final List<EndpointSliceStatus> slices = new ArrayList<>();
    public volatile ChangeListener<EndpointSliceStatus> sliceListener;
    public ChangeListener<LeaseStatus> leases;
    public ChangeListener<DesiredReplicas> replicas;
    public PodListener listener;
    public Function<String, String> exec = command -> "";

    /** What {@code pod:port/path} answers. */
    public Function<String, String> http = address -> "";

    /** A Ready pod with two processes; its uid is its name and a number. */
    public PodStatus pod(String name, String node, Map<String, String> labels) {
        return pod("aeterna", name, node, labels);
    }

    /** The same in another namespace. */
    public PodStatus pod(String namespace, String name, String node, Map<String, String> labels) {
        var pod = new PodStatus(
                namespace, name, node, "Running", true, false, name + "-1", 0, "10.0.0.1", labels, "ReplicaSet/x", "");
        pods.put(name, pod);
        processes.put(pod.uid(), 2);
        return pod;
    }

    /** That pod, changed. */
    public void change(String name, boolean ready, boolean terminating, String uid, int restarts) {
        pods.computeIfPresent(
                name,
                (key, pod) -> new PodStatus(
                        pod.namespace(),
                        pod.name(),
                        pod.node(),
                        pod.phase(),
                        ready,
                        terminating,
                        uid,
                        restarts,
                        pod.address(),
                        pod.labels(),
                        pod.owner(),
                        ready ? "" : "CrashLoopBackOff"));
    }

    /** That pod, replaced by that owner when it is gone. */
    public void owned(String name, String owner) {
        pods.computeIfPresent(
                name,
                (key, pod) -> new PodStatus(
                        pod.namespace(),
                        pod.name(),
                        pod.node(),
                        pod.phase(),
                        pod.ready(),
                        pod.terminating(),
                        pod.uid(),
                        pod.restarts(),
                        pod.address(),
                        pod.labels(),
                        owner,
                        pod.notReadyReason()));
    }

    /** A node that is Ready or not. */
    public void node(String name, boolean ready) {
        nodes.put(
                name,
                new NodeStatus(name, ready, ready ? "KubeletReady" : "Unknown", "", name + "-1", Map.of(), false, ""));
    }

    /** Helm and commands need an existing file. */
    public Path kubeconfig = Path.of("none");

    /** A testbed of this cluster and those machines, which publishes all ports. */
    public Testbed on(Machines machines) {
        return new PublishingTestbed(this, machines);
    }

    @Override
    public List<TimedLine> logSince(String namespace, String pod, Instant since) {
        return timedLogs.getOrDefault(pod, List.of());
    }

    @Override
    public List<NodeStatus> nodes() {
        return List.copyOf(nodes.values());
    }

    @Override
    public List<PodStatus> pods() {
        return List.copyOf(pods.values());
    }

    @Override
    public List<PodStartup> startups(String namespace) {
        return startups.get();
    }

    @Override
    public List<RestartedPod> restartedPods() {
        return restarted;
    }

    @Override
    public List<String> unavailableApis() {
        return List.copyOf(unavailableApis);
    }

    @Override
    public void apply(String manifest) {
        acts.add("apply " + manifest.lines().findFirst().orElse(""));
        applied.accept(manifest);
    }

    @Override
    public List<Refusal> dryRunErrors(String manifest) {
        return refusals.entrySet().stream()
                .filter(refusal -> manifest.contains(refusal.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public Map<Integer, String> nodePorts() {
        return nodePorts;
    }

    @Override
    public void delete(String manifest) {
        acts.add("delete " + manifest.lines().findFirst().orElse(""));
        deleted.accept(manifest);
    }

    @Override
    public void restart(String namespace, String deployment) {
        acts.add("restart " + namespace + "/" + deployment);
    }

    @Override
    public String exec(String namespace, String pod, String... command) {
        acts.add("exec " + pod + " " + String.join(" ", command));
        return exec.apply(String.join(" ", command));
    }

    @Override
    public String httpGet(String namespace, String pod, int port, String path) {
        return http.apply(pod + ":" + port + path);
    }

    @Override
    public List<Rollout> rollouts(String namespace) {
        return List.copyOf(rollouts);
    }

    @Override
    public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
        return Optional.ofNullable(objects.get(kind + "/" + name));
    }

    @Override
    public List<Yaml> networkPolicies(String namespace) {
        return all("NetworkPolicy");
    }

    @Override
    public List<Yaml> services(String namespace) {
        return all("Service");
    }

    private List<Yaml> all(String kind) {
        return objects.entrySet().stream()
                .filter(object -> object.getKey().startsWith(kind + "/"))
                .map(object -> Yaml.parse(object.getKey(), object.getValue()))
                .toList();
    }

    @Override
    public List<DisruptionBudget> disruptionBudgets(String namespace) {
        return List.copyOf(budgets);
    }

    @Override
    public List<Autoscaler> autoscalers(String namespace) {
        return List.copyOf(autoscalers);
    }

    @Override
    public Optional<String> serviceAddress(String namespace, String name) {
        return Optional.of("10.43.0.9");
    }

    @Override
    public Optional<Map<String, String>> namespaceAnnotations(String name) {
        return Optional.ofNullable(annotations.get("namespace " + name));
    }

    @Override
    public Subscription watchPods(String namespace, PodListener next) {
        listener = next;
        pods.values().forEach(next::seen);
        return () -> listener = null;
    }

    @Override
    public Subscription watchEndpoints(String namespace, ChangeListener<EndpointsStatus> next) {
        endpoints = next;
        return () -> endpoints = null;
    }

    @Override
    public Subscription watchEndpointSlices(String namespace, ChangeListener<EndpointSliceStatus> next) {
        sliceListener = next;
        slices.forEach(next::seen);
        return () -> sliceListener = null;
    }

    @Override
    public Subscription watchReplicas(String namespace, ChangeListener<DesiredReplicas> next) {
        replicas = next;
        return () -> replicas = null;
    }

    @Override
    public Subscription watchLeases(String namespace, ChangeListener<LeaseStatus> next) {
        leases = next;
        return () -> leases = null;
    }

    @Override
    public List<ClusterEvent> events(String namespace) {
        return List.copyOf(events);
    }

    @Override
    public String log(String namespace, String pod, boolean previous, int lines) {
        return logs.getOrDefault(pod + (previous ? " previous" : ""), "");
    }

    @Override
    public Subscription followLogs(String namespace, String pod, int lines, Consumer<byte[]> sink) {
        sink.accept(log(namespace, pod, false, lines).getBytes(StandardCharsets.UTF_8));
        followers.put(pod, sink);
        return () -> followers.remove(pod);
    }

    @Override
    public String uid() {
        return "cluster-1";
    }

    @Override
    public List<Residue> residue(Topology topology) {
        return List.copyOf(traces);
    }

    @Override
    public void deletePod(String namespace, String pod, String uid, Optional<Duration> grace) {
        podImages.remove(pod);
        acts.add("delete " + namespace + "/" + pod + " "
                + grace.map(Duration::toString).orElse("own grace"));
    }

    @Override
    public void deleteNamespace(String namespace) {
        acts.add("delete namespace " + namespace);
        namespaceDeleted.accept(namespace);
    }

    @Override
    public Map<String, NodeProcesses> look() {
        var byNode = new HashMap<String, NodeProcesses>();
        pods.values().forEach(pod -> byNode.put(pod.node(), NodeProcesses.NONE));
        byNode.replaceAll((node, none) -> {
            var tallies = new HashMap<String, ProcessCounts>();
            processes.forEach((uid, number) -> tallies.put(uid, new ProcessCounts(number, 0)));
            return new NodeProcesses(new ProcessCounts(tallies.size(), 0), tallies, Map.of(), Map.of());
        });
        return byNode;
    }

    @Override
    public void killContainer(Place pod, String container) {
        acts.add("kill " + container + " of " + pod);
    }

    @Override
    public void freeze(Place pod, String container, String program) {
        acts.add("freeze " + container + " of " + pod);
    }

    @Override
    public void thaw(Place pod) {
        acts.add("thaw " + pod);
    }

    @Override
    public void resubmitNodeStatus(String node) {
        acts.add("resubmit " + node);
    }

    @Override
    public void cordon(String node, boolean cordoned) {
        acts.add((cordoned ? "cordon " : "uncordon ") + node);
    }

    @Override
    public void taint(String node, boolean tainted) {
        acts.add((tainted ? "taint " : "untaint ") + node);
    }

    @Override
    public Eviction dryRunEvict(String namespace, String pod, String uid) {
        return new Eviction(Eviction.Decision.ACCEPTED, "");
    }

    @Override
    public Eviction evict(String namespace, String pod, String uid) {
        acts.add("evict " + namespace + "/" + pod);
        if (protectedPods.contains(pod)) {
            return new Eviction(Eviction.Decision.NOT_NOW, "the disruption budget needs this pod");
        }
        evicted.accept(pod);
        return new Eviction(Eviction.Decision.ACCEPTED, "");
    }

    @Override
    public Optional<PodParts> parts(String namespace, String pod) {
        return Optional.ofNullable(pods.get(pod)).map(found -> new PodParts(found.uid(), Map.of(), Map.of(), Map.of()));
    }

    @Override
    public Optional<String> claimUid(String namespace, String claim) {
        return Optional.empty();
    }

    @Override
    public void deleteClaim(String namespace, String claim, String uid) {
        acts.add("delete claim " + claim);
    }

    @Override
    public void kill(String node, String podUid) {
        acts.add("kill " + podUid + " on " + node);
        processes.remove(podUid);
    }

    @Override
    public void close() {}

    @Override
    public List<PodImages> podImages(Map<String, String> labels) {
        return podImages.values().stream()
                .filter(one -> one.pod().labels().entrySet().containsAll(labels.entrySet()))
                .toList();
    }
}
