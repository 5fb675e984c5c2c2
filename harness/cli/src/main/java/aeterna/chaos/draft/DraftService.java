package aeterna.chaos.draft;

import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What the manifests of one namespace reveal about a Service: its pods, their role, and who can reach it. */
final class DraftService {
    private final Yaml object;
    private final ManifestIndex manifests;
    private final List<PodController> pods;
    private DraftEnvironment environment;

    DraftService(Yaml object, ManifestIndex manifests) {
        // The settings of the pods that an operator creates are unknown.
        this(
                object,
                manifests,
                manifests.selectedByService(object).stream()
                        .filter(one -> !one.isJob() && manifests.isDeclared(one.object()))
                        .toList());
    }

    private DraftService(Yaml object, ManifestIndex manifests, List<PodController> pods) {
        this.object = object;
        this.manifests = manifests;
        this.pods = pods;
    }

    Yaml object() {
        return object;
    }

    ManifestIndex manifests() {
        return manifests;
    }

    String name() {
        return KubeObjects.name(object);
    }

    Map<String, String> selector() {
        return object.textsAt("spec", "selector");
    }

    boolean headless() {
        return Backends.isHeadless(object);
    }

    boolean selectsOnePod() {
        return Backends.isForOnePod(object);
    }

    /** Whether it selects one pod, and is numbered like it. Otherwise that pod has a role, such as the primary. */
    boolean addressesMember() {
        return selectsOnePod() && name().matches(".*-\\d+(-[a-z]+)?") && !namedForWrites();
    }

    /** The workloads whose pods it selects. */
    List<Yaml> workloads() {
        return pods.stream().map(PodController::object).toList();
    }

    List<PodController> pods() {
        return pods;
    }

    DraftEnvironment environment() {
        if (environment == null) {
            environment = new DraftEnvironment(manifests, pods);
        }
        return environment;
    }

    List<DraftPort> ports() {
        return object.listAt("spec", "ports").stream()
                .filter(port -> port.numberAt("port")
                        .filter(number -> number > 0 && number <= 65_535)
                        .isPresent())
                .map(port -> new DraftPort(narrowedTo(port), port))
                .toList();
    }

    /** This Service with only the pods that get the port's requests. A port without any keeps them all, to explain its exclusion. */
    private DraftService narrowedTo(Yaml port) {
        var endpoints = endpoints(port);
        return endpoints.isEmpty() || endpoints.size() == pods.size()
                ? this
                : new DraftService(object, manifests, endpoints);
    }

    private List<PodController> endpoints(Yaml port) {
        return pods.stream()
                .filter(one -> Backends.isEndpoint(manifests, one, port))
                .toList();
    }

    /** Whether the manifests show that it has no pods. An operator may create pods that no manifest describes. */
    boolean withoutPods() {
        return pods.isEmpty()
                ? !manifests.podControllers().isEmpty() && !manifests.hasOperators()
                : pods.stream().allMatch(PodController::isStopped);
    }

    int replicas() {
        return pods.stream().mapToInt(PodController::replicas).sum();
    }

    List<Yaml> containers() {
        return pods.stream().flatMap(one -> one.containers().stream()).toList();
    }

    /** Whether its pods are known, and all lack the port's named target. */
    boolean lacksTargetOf(Yaml port) {
        return !pods.isEmpty() && endpoints(port).isEmpty();
    }

    /** Whether its selector or its name marks it as the Service for writes. */
    boolean forWrites() {
        return leaderLabel().isPresent() || namedForWrites() || (selectsOnePod() && !addressesMember());
    }

    /** Whether an Argo Rollout sends only the trial traffic of a new version to it. */
    boolean isForNewVersion() {
        return workloads().stream()
                .anyMatch(one -> one.is(name(), "spec", "strategy", "canary", "canaryService")
                        || one.is(name(), "spec", "strategy", "blueGreen", "previewService"));
    }

    boolean namedForWrites() {
        return name().matches(".*-(rw|writer?|primary|master|leader)");
    }

    /** Whether it also routes to pods that are not Ready, as Services for peer discovery do. */
    boolean publishesUnready() {
        return object.isTrue("spec", "publishNotReadyAddresses");
    }

    /** The label by which it selects a leader, as {@code key=value}. */
    Optional<String> leaderLabel() {
        return selector().entrySet().stream()
                .filter(label -> label.getValue().matches("(?i)primary|leader|master|active")
                        || (label.getValue().equals("true") && isLeaderFlag(label.getKey())))
                // A label in the pod template is on every replica.
                .filter(label -> replicas() <= 1
                        || pods.stream()
                                .noneMatch(one ->
                                        label.getValue().equals(one.labels().get(label.getKey()))))
                .map(label -> label.getKey() + "=" + label.getValue())
                .findFirst();
    }

    private static boolean isLeaderFlag(String key) {
        return key.toLowerCase(Locale.ROOT).matches("(.*[^a-z]|is)?(active|leader|master|primary)");
    }

    /** Whether it selects only standbys or read replicas. */
    boolean selectsReplicas() {
        return name().matches(".*-(ro|r|read|reader|read-?only|repl|replicas?|standby|slaves?|followers?|secondary)")
                || selector().entrySet().stream()
                        .anyMatch(
                                label -> label.getValue().matches("(?i)read|replicas?|standby|slave|follower|secondary")
                                        || (label.getValue().equals("false") && isLeaderFlag(label.getKey())));
    }

    /** Whether a connection to this database Service may end at a replica. A pooler or proxy routes writes itself. */
    boolean mayReachReplica() {
        if (leaderLabel().isPresent() || selectsOnePod()) {
            return false;
        }
        if (workloads().isEmpty()) {
            return headless();
        }
        return replicas() > 1
                && containers().stream()
                        .noneMatch(container -> container
                                .textAt("image")
                                .orElse("")
                                .matches("(?i).*(bouncer|pgpool|pgcat|odyssey|proxy|envoy).*"));
    }

    /** Whether traffic from outside the cluster reaches it, which marks the application's own Services. */
    boolean exposed() {
        return external() || manifests.isRouted(name());
    }

    /** Whether the kubelet sends HTTP requests to any port of its pods. */
    boolean hasHttpProbe() {
        return containers().stream()
                .anyMatch(container ->
                        container.has("readinessProbe", "httpGet") || container.has("livenessProbe", "httpGet"));
    }

    boolean external() {
        return object.textAt("spec", "type").orElse("").matches("LoadBalancer|NodePort");
    }

    /** Whether the API server calls it, as an admission webhook or an aggregated API. */
    boolean servesApiServer() {
        return name().matches(".*(webhook|admission)(-service|-svc|-server)?") || manifests.isCalledByApiServer(name());
    }
}
