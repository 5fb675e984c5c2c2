package aeterna.chaos.custom.connect;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PolicyPorts;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the NetworkPolicies that keep the harness's clients from a Service port. */
public final class ClientPolicies {
    private ClientPolicies() {}

    /**
     * Names the policies that keep a client pod from its Service. A request decides, because the network plugin may not enforce
     * policies, and an address range may include the client.
     *
     * @throws aeterna.chaos.model.Problem if policies do not admit the client, and a request fails
     */
    static void requireAdmitted(StackObjects objects, ClientSpec client, Endpoint endpoint) {
        var names =
                new TreeSet<>(client.otherNamespace().isEmpty() ? blockingIngress(objects, client, true) : List.of());
        names.addAll(blockingEgress(objects.cluster().networkPolicies(Probes.NAMESPACE)));
        var error = names.isEmpty() ? "" : endpoint.ping().error();
        if (!error.isEmpty()) {

            throw client.problem(
                    "the NetworkPolicy " + String.join(", ", names)
                            + " does not allow traffic from the namespace " + Probes.NAMESPACE
                            + " to the Service '" + client.service() + "', and the client '" + client.name()
                            + "' fails: " + error,
                    "Add a NetworkPolicy that allows this traffic for the test.");
        }
    }

    static List<String> blockingIngress(StackObjects objects, ClientSpec client, boolean inCluster) {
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
        var port = client.serviceRef().port(service);
        return objects.cluster().pods(namespace, selector).stream()
                .flatMap(pod -> {
                    var containers = objects.cluster().manifest("v1", "Pod", namespace, pod.name()).stream()
                            .flatMap(found -> found.listAt("spec", "containers").stream())
                            .toList();
                    return blocking(
                            policies, pod.labels(), Backends.portAliases(Backends.target(port), containers), inCluster)
                            .stream();
                })
                .toList();
    }

    /** The policies for all pods of the clients' namespace that limit egress, unless one of them allows all of it. */
    private static List<String> blockingEgress(List<Yaml> all) {
        var policies = all.stream()
                .filter(policy -> PolicyPorts.closes(policy, "Egress") && selects(policy, Map.of()))
                .toList();
        var open = policies.stream()
                .flatMap(policy -> policy.listAt("spec", "egress").stream())
                .anyMatch(rule ->
                        rule.listAt("to").isEmpty() && rule.listAt("ports").isEmpty());
        return open
                ? List.of()
                : policies.stream()
                        .map(policy -> Probes.NAMESPACE + "/" + KubeObjects.name(policy))
                        .toList();
    }

    /** The names of the policies that select a pod, unless one of them admits the clients to its port. */
    public static List<String> blocking(
            List<Yaml> all, Map<String, String> labels, Set<String> port, boolean inCluster) {
        var policies = all.stream()
                .filter(policy -> !PolicyExceptions.isCompanion(policy)
                        && PolicyPorts.closes(policy, "Ingress")
                        && selects(policy, labels))
                .toList();
        var admitted = policies.stream()
                .flatMap(policy -> policy.listAt("spec", "ingress").stream())
                .anyMatch(rule -> admitsClients(rule, inCluster) && PolicyPorts.opens(rule, "TCP", port));
        return admitted ? List.of() : policies.stream().map(KubeObjects::name).toList();
    }

    private static boolean selects(Yaml policy, Map<String, String> labels) {
        return policy.at("spec", "podSelector").stream().map(Selector::of).allMatch(pods -> pods.matches(labels));
    }

    private static boolean admitsClients(Yaml rule, boolean inCluster) {
        var peers = rule.listAt("from");
        return peers.isEmpty()
                || peers.stream()
                        .anyMatch(peer -> peer.is("0.0.0.0/0", "ipBlock", "cidr")
                                || (inCluster
                                        && peer.at("podSelector")
                                                .map(Yaml::scalarText)
                                                .orElse("")
                                                .isEmpty()
                                        && peer.at("namespaceSelector")
                                                .map(Yaml::scalarText)
                                                .filter(words -> words.isEmpty() || words.contains("aeterna-chaos"))
                                                .isPresent()));
    }
}
