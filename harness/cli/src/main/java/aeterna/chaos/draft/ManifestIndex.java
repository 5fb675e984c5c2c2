package aeterna.chaos.draft;

import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.SecretText;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects of one namespace, indexed so that a draft never scans all of them for each Service. */
final class ManifestIndex {
    private static final Set<String> WORKLOADS =
            Set.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Rollout");

    private final String namespace;
    private final List<ClientProtocol> protocols;
    private final List<Yaml> objects = new ArrayList<>();
    private final Map<String, List<Yaml>> byKind = new HashMap<>();
    private final Map<String, List<Yaml>> byName = new HashMap<>();
    private final Map<Map.Entry<String, String>, List<Yaml>> workloads = new HashMap<>();
    private final Map<Optional<Map.Entry<String, String>>, List<Yaml>> policies = new HashMap<>();
    private final Map<String, Integer> minReplicas = new HashMap<>();
    private final Map<String, Yaml> certificates = new HashMap<>();
    private final Set<String> routed = new HashSet<>();
    private final Set<String> calledByApiServer = new HashSet<>();
    private final Map<String, DraftService> services = new LinkedHashMap<>();
    private boolean hasOperators;

    private ManifestIndex(String namespace, List<Yaml> objects, List<ClientProtocol> protocols) {
        this.protocols = protocols;
        this.namespace = namespace;
        var deployments = objects.stream()
                .filter(object -> object.is("Deployment", "kind"))
                .collect(Collectors.toMap(KubeObjects::name, object -> object, (first, other) -> first));
        // A Rollout can borrow the pod template of a Deployment.
        for (var object : objects) {
            add(object.textAt("spec", "workloadRef", "name")
                    .map(deployments::get)
                    .flatMap(deployment -> deployment.at("spec", "template"))
                    .map(template -> object.patched(template.under("spec", "template")))
                    .orElse(object));
        }
        for (var policy : ofKind("NetworkPolicy")) {
            append(policies, rarest(policy.textsAt("spec", "podSelector", "matchLabels")), policy);
        }
        ofKind("Service")
                .forEach(service -> services.putIfAbsent(KubeObjects.name(service), new DraftService(service, this)));
    }

    /** An index for each namespace. Objects that name none are in the stack's, which is always present. */
    static Map<String, ManifestIndex> byNamespace(List<Yaml> objects, String stack) {
        var grouped = new LinkedHashMap<String, List<Yaml>>();
        grouped.put(stack, new ArrayList<>());
        objects.forEach(
                object -> append(grouped, object.textAt("metadata", "namespace").orElse(stack), object));
        var protocols = ClientSection.protocols().all();
        var indexes = new LinkedHashMap<String, ManifestIndex>();
        grouped.forEach((namespace, own) -> indexes.put(namespace, new ManifestIndex(namespace, own, protocols)));
        return indexes;
    }

    static <K, V> void append(Map<K, List<V>> lists, K key, V value) {
        lists.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
    }

    private void add(Yaml object) {
        var kind = KubeObjects.kind(object);
        objects.add(object);
        append(byKind, kind, object);
        append(byName, KubeObjects.name(object), object);
        hasOperators |= KubeObjects.isCustom(object);
        if (WORKLOADS.contains(kind)) {
            PodTemplates.labels(object).entrySet().forEach(label -> append(workloads, label, object));
        }
        object.listAt("webhooks")
                .forEach(hook -> hook.textAt("clientConfig", "service", "name").ifPresent(calledByApiServer::add));
        switch (kind) {
            case "APIService" -> object.textAt("spec", "service", "name").ifPresent(calledByApiServer::add);
            case "Ingress", "HTTPRoute" -> RouteRule.of(object).forEach(rule -> routed.add(rule.service()));
            case "Route" -> object.textAt("spec", "to", "name").ifPresent(routed::add);
            case "Certificate" ->
                object.textAt("spec", "secretName").ifPresent(secret -> certificates.putIfAbsent(secret, object));
            case "HorizontalPodAutoscaler" ->
                object.textAt("spec", "scaleTargetRef", "name")
                        .ifPresent(target -> minReplicas.put(
                                target, object.numberAt("spec", "minReplicas").orElse(1)));
            default -> {}
        }
    }

    String namespace() {
        return namespace;
    }

    /** The protocols that can draft a client. Loading them scans the class path, so it happens once. */
    List<ClientProtocol> protocols() {
        return protocols;
    }

    List<Yaml> objects() {
        return objects;
    }

    List<Yaml> ofKind(String kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    List<Yaml> named(String name) {
        return byName.getOrDefault(name, List.of());
    }

    Optional<Yaml> object(String kind, String name) {
        return named(name).stream().filter(object -> object.is(kind, "kind")).findFirst();
    }

    List<DraftService> services() {
        return List.copyOf(services.values());
    }

    boolean hasWorkloads() {
        return WORKLOADS.stream().anyMatch(byKind::containsKey);
    }

    /** Whether there is a custom resource, whose operator may create more objects. */
    boolean hasOperators() {
        return hasOperators;
    }

    /** The workloads with the rarest of those labels that any workload has. They include all that have every such label. */
    List<Yaml> candidatesFor(Map<String, String> labels) {
        return rarest(labels).map(workloads::get).orElse(List.of());
    }

    private Optional<Map.Entry<String, String>> rarest(Map<String, String> labels) {
        return labels.entrySet().stream()
                .filter(workloads::containsKey)
                .min(Comparator.comparing(label -> workloads.get(label).size()));
    }

    /** The NetworkPolicies that may select a pod with these labels. */
    List<Yaml> policiesFor(Map<String, String> labels) {
        return Stream.concat(
                        Stream.of(Optional.<Map.Entry<String, String>>empty()),
                        labels.entrySet().stream().map(Optional::of))
                .flatMap(label -> policies.getOrDefault(label, List.of()).stream())
                .toList();
    }

    /** The least number of a workload's pods. A DaemonSet counts as two, because a testbed has at least that many workers. */
    int replicas(Yaml workload) {
        var stated = workload.numberAt("spec", "replicas").orElse(1);
        return KubeObjects.kind(workload).equals("DaemonSet")
                ? 2
                : stated == 0 ? 0 : minReplicas.getOrDefault(KubeObjects.name(workload), stated);
    }

    /** Whether an Ingress or a route names the Service. */
    boolean isRouted(String service) {
        return routed.contains(service);
    }

    /** Whether the Service is that of an admission webhook or an aggregated API. */
    boolean isCalledByApiServer(String service) {
        return calledByApiServer.contains(service);
    }

    /** The cert-manager Certificate that creates the Secret. */
    Optional<Yaml> certificate(String secret) {
        return Optional.ofNullable(certificates.get(secret));
    }

    /** The entries of a Secret or a ConfigMap; none if the manifests lack it. */
    Map<String, String> data(String kind, String name) {
        try {
            return object(kind, name)
                    .map(object -> kind.equals("Secret") ? SecretText.of(object) : object.textsAt("data"))
                    .orElse(Map.of());
        } catch (IllegalArgumentException notBase64) {
            // Placeholders are common in committed Secrets. The API server reports them when the stack is deployed.
            return Map.of();
        }
    }
}
