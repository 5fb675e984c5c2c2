package aeterna.chaos.draft;

import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.RouteRule;
import aeterna.chaos.manifest.SecretText;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The model of one namespace, with the further lookups that a draft needs for each Service. */
final class ManifestIndex extends ManifestModel {
    private final String namespace;
    private final List<ClientProtocol> protocols;
    private final Map<String, List<Yaml>> byName;
    private final Map<String, Yaml> certificates = new HashMap<>();
    private final Set<String> routed = new HashSet<>();
    private final Set<String> calledByApiServer = new HashSet<>();
    private final Map<String, DraftService> services = new LinkedHashMap<>();
    private final boolean plainCredentials;
    private final boolean hasOperators;
    private Map<String, Variable> passwords;

    private ManifestIndex(
            String namespace, List<Yaml> objects, List<ClientProtocol> protocols, boolean plainCredentials) {
        super(objects);
        this.plainCredentials = plainCredentials;
        this.protocols = protocols;
        this.namespace = namespace;
        byName = objects.stream().collect(Collectors.groupingBy(KubeObjects::name));
        hasOperators = objects.stream().anyMatch(KubeObjects::isCustom);
        objects.forEach(this::add);
    }

    /** An index for each namespace. Objects that name none are in the stack's, which is always present. */
    static Map<String, ManifestIndex> byNamespace(List<Yaml> objects, String stack) {
        return byNamespace(objects, stack, false);
    }

    /** @param onTestbed whether the harness deploys the objects, and so may read the credentials in their workloads */
    static Map<String, ManifestIndex> byNamespace(List<Yaml> objects, String stack, boolean onTestbed) {
        var grouped = new LinkedHashMap<String, List<Yaml>>();
        grouped.put(stack, new ArrayList<>());
        objects.forEach(
                object -> append(grouped, object.textAt("metadata", "namespace").orElse(stack), object));
        var protocols = ClientSection.protocols().all();
        var indexes = new LinkedHashMap<String, ManifestIndex>();
        grouped.forEach((namespace, own) -> indexes.put(
                namespace, new ManifestIndex(namespace, own, protocols, onTestbed && namespace.equals(stack))));
        return indexes;
    }

    static <K, V> void append(Map<K, List<V>> lists, K key, V value) {
        lists.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
    }

    private void add(Yaml object) {
        RouteRule.services(object).forEach(routed::add);
        object.listAt("webhooks")
                .forEach(hook -> hook.textAt("clientConfig", "service", "name").ifPresent(calledByApiServer::add));
        switch (KubeObjects.kind(object)) {
            case "Service" -> services.putIfAbsent(KubeObjects.name(object), new DraftService(object, this));
            case "APIService" -> object.textAt("spec", "service", "name").ifPresent(calledByApiServer::add);
            case "Certificate" ->
                object.textAt("spec", "secretName").ifPresent(secret -> certificates.putIfAbsent(secret, object));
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

    List<Yaml> named(String name) {
        return byName.getOrDefault(name, List.of());
    }

    Optional<Yaml> object(String kind, String name) {
        return named(kind, name, "");
    }

    List<DraftService> services() {
        return List.copyOf(services.values());
    }

    /** Whether there is a custom resource, whose operator may create more objects. */
    boolean hasOperators() {
        return hasOperators;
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

    /** Whether a client can refer to the plain settings of these workloads. */
    boolean offersPlainCredentials() {
        return plainCredentials;
    }

    /** The first key of a Secret that is named like a password, and has this value. */
    Optional<Variable> holding(String password) {
        if (passwords == null) {
            passwords = new HashMap<>();
            ofKind("Secret").stream()
                    .map(KubeObjects::name)
                    .forEach(secret -> data("Secret", secret).forEach((key, text) -> {
                        if (DraftEnvironment.PASSWORD.matcher(key).matches()) {
                            passwords.putIfAbsent(
                                    text, new Variable(Optional.of(secret), Optional.empty(), key, Optional.of(text)));
                        }
                    }));
        }
        return Optional.ofNullable(passwords.get(password));
    }

    /** The entries of a Secret or a ConfigMap; none if the manifests lack it. */
    Map<String, String> data(String kind, String name) {
        return object(kind, name)
                .map(object -> kind.equals("Secret") ? SecretText.ifValid(object) : object.textsAt("data"))
                .orElse(Map.of());
    }
}
