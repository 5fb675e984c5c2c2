package aeterna.chaos.own;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the NetworkPolicies that keep the harness's clients from a Service port. */
final class ClientPolicies {
    private ClientPolicies() {}

    /**
     * The reason why clients cannot connect, if any.
     *
     * @param inCluster whether clients run in pods of another namespace; otherwise they connect from outside the cluster
     */
    static Optional<String> obstacle(DraftPort port, boolean inCluster) {
        var service = port.service();
        var labels = new HashMap<>(service.selector());
        service.workloads().stream().findFirst().ifPresent(workload -> labels.putAll(DraftService.labels(workload)));
        return blocking(service.manifests().ofKind("NetworkPolicy"), labels, port.target(), inCluster).stream()
                .findFirst()
                .map(policy -> "the NetworkPolicy " + policy + " admits no client from outside the "
                        + (inCluster ? "namespace" : "cluster") + ". Allow ingress to this port for the test");
    }

    /**
     * Names the policies that keep a client from its Service. A request decides, because the network plugin may not enforce policies,
     * and an address range may include the client.
     *
     * @throws aeterna.chaos.model.Problem if policies do not admit the client, and a request fails
     */
    static void requireAdmitted(StackObjects objects, ClientSpec client, Endpoint endpoint, boolean inCluster) {
        var readable = !inCluster || client.connection().namespace().isEmpty();
        var names = new TreeSet<>(readable ? blockingIngress(objects, client, inCluster) : List.of());
        if (inCluster) {
            names.addAll(blockingEgress(objects.cluster().networkPolicies(Probes.NAMESPACE)));
        }
        var error = names.isEmpty() ? "" : endpoint.ping().error();
        if (!error.isEmpty()) {
            var source = inCluster ? "the namespace " + Probes.NAMESPACE : "outside the cluster (ipBlock 0.0.0.0/0)";
            throw client.place()
                    .problem(
                            "the NetworkPolicy " + String.join(", ", names) + " does not allow traffic from " + source
                                    + " to the Service '" + client.service() + "', and the client '" + client.name()
                                    + "' fails: " + error,
                            "Add a NetworkPolicy that allows this traffic for the test.");
        }
    }

    private static List<String> blockingIngress(StackObjects objects, ClientSpec client, boolean inCluster) {
        var namespace = client.namespace(objects.namespace());
        var policies = objects.cluster().networkPolicies(namespace);
        if (policies.isEmpty()) {
            return List.of();
        }
        var service = objects.service(client);
        var selector = service.textsAt("spec", "selector");
        if (selector.isEmpty()) {
            return List.of();
        }
        var port = StackObjects.port(client, service);
        var target = port.textAt("targetPort").orElse(port.get("port").text());
        return objects.cluster().pods(namespace, selector).stream()
                .flatMap(pod -> {
                    var containers = objects.cluster().manifest("v1", "Pod", namespace, pod.name()).stream()
                            .flatMap(found -> found.listAt("spec", "containers").stream())
                            .toList();
                    return blocking(policies, pod.labels(), DraftPort.aliases(target, containers), inCluster).stream();
                })
                .toList();
    }

    /** The policies for all pods of the clients' namespace that limit egress, unless one of them allows all of it. */
    private static List<String> blockingEgress(List<Yaml> all) {
        var policies = all.stream()
                .filter(policy ->
                        texts(policy.listAt("spec", "policyTypes")).contains("Egress") && selects(policy, Map.of()))
                .toList();
        var open = policies.stream()
                .flatMap(policy -> policy.listAt("spec", "egress").stream())
                .anyMatch(rule ->
                        rule.listAt("to").isEmpty() && rule.listAt("ports").isEmpty());
        return open
                ? List.of()
                : policies.stream()
                        .map(policy -> Probes.NAMESPACE + "/" + OwnManifests.name(policy))
                        .toList();
    }

    /** The names of the policies that select a pod, unless one of them admits the clients to its port. */
    private static List<String> blocking(
            List<Yaml> all, Map<String, String> labels, Set<String> port, boolean inCluster) {
        var policies = all.stream()
                .filter(policy -> restrictsIngress(policy) && selects(policy, labels))
                .toList();
        var admitted = policies.stream()
                .flatMap(policy -> policy.listAt("spec", "ingress").stream())
                .anyMatch(rule -> admitsClients(rule, inCluster) && covers(rule, port));
        return admitted ? List.of() : policies.stream().map(OwnManifests::name).toList();
    }

    private static boolean restrictsIngress(Yaml policy) {
        var types = policy.listAt("spec", "policyTypes");
        return types.isEmpty() || texts(types).contains("Ingress");
    }

    private static boolean selects(Yaml policy, Map<String, String> labels) {
        return labels.entrySet()
                        .containsAll(policy.textsAt("spec", "podSelector", "matchLabels")
                                .entrySet())
                && policy.listAt("spec", "podSelector", "matchExpressions").stream()
                        .allMatch(expression -> {
                            var value = labels.get(expression.textAt("key").orElse(""));
                            var listed = value != null
                                    && texts(expression.listAt("values")).contains(value);
                            return switch (expression.textAt("operator").orElse("")) {
                                case "In" -> listed;
                                case "NotIn" -> !listed;
                                case "Exists" -> value != null;
                                default -> value == null;
                            };
                        });
    }

    private static boolean admitsClients(Yaml rule, boolean inCluster) {
        var peers = rule.listAt("from");
        return peers.isEmpty()
                || peers.stream()
                        .anyMatch(peer -> peer.textAt("ipBlock", "cidr")
                                        .filter("0.0.0.0/0"::equals)
                                        .isPresent()
                                || (inCluster
                                        && peer.at("podSelector")
                                                .map(Yaml::words)
                                                .orElse("")
                                                .isEmpty()
                                        && peer.at("namespaceSelector")
                                                .map(Yaml::words)
                                                .filter(words -> words.isEmpty() || words.contains("aeterna-chaos"))
                                                .isPresent()));
    }

    private static boolean covers(Yaml rule, Set<String> port) {
        var ports = rule.listAt("ports");
        return ports.isEmpty()
                || ports.stream()
                        .filter(allowed ->
                                allowed.textAt("protocol").orElse("TCP").equals("TCP"))
                        .anyMatch(allowed -> allowed.at("port").isEmpty()
                                || port.stream().anyMatch(target -> includes(allowed, target)));
    }

    private static boolean includes(Yaml allowed, String target) {
        return allowed.textAt("port").filter(target::equals).isPresent()
                || (target.matches("\\d{1,5}")
                        && allowed.numberAt("port").orElse(Integer.MAX_VALUE) <= Integer.parseInt(target)
                        && Integer.parseInt(target)
                                <= allowed.numberAt("endPort").orElse(0));
    }

    private static List<String> texts(List<Yaml> values) {
        return values.stream().flatMap(value -> value.textAt().stream()).toList();
    }
}
