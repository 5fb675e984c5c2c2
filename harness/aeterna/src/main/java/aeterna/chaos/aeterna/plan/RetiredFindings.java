package aeterna.chaos.aeterna.plan;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.model.Issue;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;

/**
 * Recognises the findings that earlier releases reported and the audit no longer does. Stored profiles may still expect them. The old
 * conditions are evaluated, so an expectation that an earlier release would have rejected is still rejected.
 */
record RetiredFindings(Manifests manifests) {
    /** Why the finding is no longer reported; empty if it is not a retired one. */
    Optional<String> reason(Issue.Kind kind, String object) {
        if (kind.equals(Issue.Kind.SELECTS_NOTHING)
                && manifests.ofKind("NetworkPolicy").stream()
                        .anyMatch(policy -> KubeObjects.id(policy).equals(object) && hasPeerWithoutPods(policy))) {
            return Optional.of("the audit no longer checks the peers of a NetworkPolicy");
        }
        if (kind.equals(Issue.Kind.ZONE_LOSS)
                && manifests.named("postgresql.cnpg.io Cluster", object, "").isPresent()
                && manifests
                        .podControllersNamed(object, "")
                        .anyMatch(pods -> pods.quorum().isEmpty() && canLoseHalfWithOneZone(pods))) {
            return Optional.of("asynchronous replication needs no majority");
        }
        return Optional.empty();
    }

    private boolean hasPeerWithoutPods(Yaml policy) {
        return policy.listAt("spec", "ingress").stream()
                .flatMap(rule -> rule.listAt("from").stream())
                .filter(peer -> peer.at("namespaceSelector").isEmpty())
                .flatMap(peer -> peer.at("podSelector").stream())
                .anyMatch(peer -> manifests.selected(policy, Selector.of(peer)).isEmpty());
    }

    private boolean canLoseHalfWithOneZone(PodController pods) {
        var topology = manifests.topology();
        return 2 * pods.maxPodsPerZone(topology) >= Math.min(pods.replicas(), pods.maxSchedulable(topology));
    }
}
