package aeterna.chaos.own;

import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the NetworkPolicies that keep the harness's clients from a Service port. */
final class DraftPolicies {
    private DraftPolicies() {}

    /**
     * The reason why clients cannot connect, if any.
     *
     * @param inCluster whether clients run in pods of another namespace; otherwise they connect from outside the cluster
     */
    static Optional<String> obstacle(DraftPort port, boolean inCluster) {
        var service = port.service();
        var labels = new HashMap<>(service.selector());
        service.workloads().stream().findFirst().ifPresent(workload -> labels.putAll(DraftService.labels(workload)));
        var policies = service.manifests().ofKind("NetworkPolicy").stream()
                .filter(policy -> restrictsIngress(policy) && selects(policy, labels))
                .toList();
        var admitted = policies.stream()
                .flatMap(policy -> policy.listAt("spec", "ingress").stream())
                .anyMatch(rule -> admitsClients(rule, inCluster) && covers(rule, port));
        return policies.stream()
                .findFirst()
                .filter(policy -> !admitted)
                .map(policy -> "the NetworkPolicy " + OwnManifests.name(policy) + " admits no client from outside the "
                        + (inCluster ? "namespace" : "cluster") + ". Allow ingress to this port for the test");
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

    private static boolean covers(Yaml rule, DraftPort port) {
        var ports = rule.listAt("ports");
        return ports.isEmpty()
                || ports.stream()
                        .filter(allowed ->
                                allowed.textAt("protocol").orElse("TCP").equals("TCP"))
                        .anyMatch(allowed -> allowed.at("port").isEmpty()
                                || port.target().stream().anyMatch(target -> includes(allowed, target)));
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
