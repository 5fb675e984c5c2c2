package aeterna.chaos.custom.connect;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fault.change.PreparedChange;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PolicyPorts;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a testbed's clients pass a stack's NetworkPolicies. Policies add up, so each gets a companion for the same pods that admits the
 * node at which clients enter. Traffic between pods stays restricted.
 */
record PolicyExceptions(Cluster cluster, String entryNode) {
    private static final String LABEL = PreparedChange.CLIENT_POLICY;

    static boolean isCompanion(Yaml policy) {
        return policy.has("metadata", "labels", LABEL);
    }

    /** Adds the companions in a namespace, or removes them if they are not needed. Returns a statement about those that remain. */
    Optional<String> update(String namespace, boolean needed) {
        var all = cluster.networkPolicies(namespace);
        var walls = all.stream()
                .filter(policy -> needed && !isCompanion(policy) && PolicyPorts.closes(policy, "Ingress"))
                .toList();
        var names = walls.stream().map(KubeObjects::name).toList();
        all.stream()
                .filter(policy -> isCompanion(policy)
                        && names.stream().map(NodePortClaims::service).noneMatch(KubeObjects.name(policy)::equals))
                .forEach(stale -> cluster.delete(header(namespace, KubeObjects.name(stale))));
        walls.forEach(policy -> cluster.apply(companion(namespace, policy)));
        return Optional.of(names)
                .filter(any -> !any.isEmpty())
                .map(any -> "NetworkPolicy " + Words.first(3, names) + " (kept, but the clients' node " + entryNode
                        + " is admitted)");
    }

    private static String header(String namespace, String name) {
        return new ObjectId("networking.k8s.io/v1", "NetworkPolicy", namespace, name).manifest();
    }

    /** The policy owns it, because a companion that outlived its policy would isolate the pods. */
    private String companion(String namespace, Yaml policy) {
        var node = cluster.nodes().stream()
                .filter(one -> one.name().equals(entryNode))
                .findFirst()
                .orElseThrow();
        // An overlay network gives the node the first two addresses of its pods' range.
        var sources = Stream.of(node.address() + "/32", node.podRange().replaceFirst("/\\d+", "/31"))
                .filter(range -> !range.isEmpty())
                .map(range -> "{ipBlock: {cidr: " + range + "}}")
                .toList();
        var companion = Yaml.parse(
                "policy",
                header(namespace, NodePortClaims.service(KubeObjects.name(policy)))
                        + """
                  labels: {%s: "true"}
                  ownerReferences: [{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, name: "%s", uid: "%s"}]
                spec: {podSelector: {}, policyTypes: [Ingress], ingress: [{from: %s}]}
                """.formatted(
                                        LABEL,
                                        KubeObjects.name(policy),
                                        policy.textAt("metadata", "uid").orElse(""),
                                        sources));
        return policy.at("spec", "podSelector")
                .map(pods -> companion.patched(pods.under("spec", "podSelector")))
                .orElse(companion)
                .document();
    }
}
