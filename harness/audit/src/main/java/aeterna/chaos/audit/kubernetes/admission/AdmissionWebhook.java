package aeterna.chaos.audit.kubernetes.admission;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An admission webhook that a Service in the cluster serves.
 *
 * @param configuration its Mutating- or ValidatingWebhookConfiguration
 * @param namespace of its Service
 * @param service the name of its Service
 * @param backends the workloads behind the Service; none if they are in other files
 */
public record AdmissionWebhook(
        Yaml configuration, Yaml written, String namespace, String service, List<PodController> backends) {
    private static final String NAME_LABEL = "kubernetes.io/metadata.name";
    private static final Pattern SERVICE_URL = Pattern.compile("https://([\\w-]+)\\.([\\w-]+)\\.svc\\b");

    /** The requests that must succeed before a lost pod serves again. */
    private static final List<Request> RECOVERY = List.of(
            new Request("", "pods", "CREATE", "creating pods"),
            new Request("", "pods/binding", "CREATE", "scheduling pods"),
            new Request("", "pods/status", "UPDATE", "marking pods as ready"),
            new Request("", "serviceaccounts/token", "CREATE", "issuing service account tokens"),
            new Request("discovery.k8s.io", "endpointslices", "UPDATE", "updating EndpointSlices"));

    /** One kind of API request. */
    record Request(String group, String resource, String operation, String activity) {
        /** The wildcard {@code *} does not cover subresources. */
        boolean matches(Yaml rule) {
            var parts = resource.split("/", -1);
            var names = parts.length == 1
                    ? List.of("*", "*/*", resource, resource + "/*")
                    : List.of("*/*", resource, parts[0] + "/*", "*/" + parts[1]);
            return has(rule, "apiGroups", List.of("*", group))
                    && has(rule, "operations", List.of("*", operation))
                    && has(rule, "resources", names)
                    && !rule.is("Cluster", "scope");
        }

        private static boolean has(Yaml rule, String key, List<String> words) {
            return rule.textListAt(key).stream().anyMatch(words::contains);
        }
    }

    private record Webhooks(List<AdmissionWebhook> webhooks, Set<Yaml> servers) {}

    static List<AdmissionWebhook> all(Manifests manifests) {
        return manifests.once(Webhooks.class, AdmissionWebhook::read).webhooks();
    }

    public static boolean isServedBy(PodController pods, Manifests manifests) {
        return manifests.once(Webhooks.class, AdmissionWebhook::read).servers().contains(pods.object());
    }

    private static Webhooks read(Manifests manifests) {
        var webhooks = Stream.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
                .flatMap(kind -> manifests.ofKind(kind).stream())
                .flatMap(configuration -> configuration.listAt("webhooks").stream()
                        .flatMap(webhook -> of(configuration, webhook, manifests).stream()))
                .toList();
        return new Webhooks(
                webhooks,
                webhooks.stream()
                        .flatMap(webhook -> webhook.backends.stream())
                        .map(PodController::object)
                        .collect(Collectors.toSet()));
    }

    private static Optional<AdmissionWebhook> of(Yaml configuration, Yaml webhook, Manifests manifests) {
        var url = SERVICE_URL.matcher(webhook.textAt("clientConfig", "url").orElse(""));
        var byUrl = url.lookingAt();
        var namespace = byUrl
                ? url.group(2)
                : webhook.textAt("clientConfig", "service", "namespace").orElse("");
        return (byUrl ? Optional.of(url.group(1)) : webhook.textAt("clientConfig", "service", "name"))
                .map(service -> new AdmissionWebhook(
                        configuration,
                        webhook,
                        namespace,
                        service,
                        manifests
                                .named("Service", service, namespace)
                                .map(manifests::selected)
                                .orElse(List.of())));
    }

    public String name() {
        return written.textAt("name").orElse(service);
    }

    /** The first step of a pod's recovery that fails while the webhook is down. */
    Optional<Request> blocked() {
        return RECOVERY.stream()
                .filter(request -> !written.is("Ignore", "failurePolicy")
                        && written.listAt("rules").stream().anyMatch(request::matches))
                .findFirst();
    }

    static Map<String, String> namespaceLabels(String namespace, Manifests manifests) {
        var labels = new HashMap<>(manifests
                .named("Namespace", namespace, "")
                .map(there -> there.textsAt("metadata", "labels"))
                .orElse(Map.of()));
        labels.put(NAME_LABEL, namespace);
        return labels;
    }

    /** Equal for webhooks that give the same results in {@link #covers} and {@link #doubt}. */
    List<Object> scope() {
        return List.of(
                selector("namespaceSelector").map(Selector::toString),
                selector("objectSelector").map(Selector::toString),
                written.listAt("matchConditions").isEmpty());
    }

    /** Whether the selectors match a request for one of these workloads; for pods without labels if there are none. */
    boolean covers(String other, List<PodController> workloads, Manifests manifests) {
        var labels = namespaceLabels(other, manifests);
        return selector("namespaceSelector")
                        .map(selector -> selector.matches(labels))
                        .orElse(true)
                && selector("objectSelector")
                        .map(selector -> workloads.isEmpty()
                                ? selector.matches(Map.of())
                                : workloads.stream().allMatch(workload -> workload.matches(selector)))
                        .orElse(true);
    }

    /** Why the result of {@link #covers} may be wrong. */
    Optional<String> doubt(String other, List<PodController> workloads, Manifests manifests) {
        if (!written.listAt("matchConditions").isEmpty()) {
            return Optional.of("its matchConditions are not evaluated");
        }
        if (selector("namespaceSelector")
                        .filter(selector -> !selector.keys().stream().allMatch(NAME_LABEL::equals))
                        .isPresent()
                && manifests.named("Namespace", other, "").isEmpty()) {
            return Optional.of("the labels of namespace " + other + " are not in the manifests");
        }
        return selector("objectSelector")
                .filter(selector -> workloads.isEmpty() && !selector.keys().isEmpty())
                .map(selector -> "the labels of the pods are not in the manifests");
    }

    Optional<Selector> selector(String key) {
        return written.at(key).map(Selector::of);
    }
}
