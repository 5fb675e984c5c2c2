package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;

/** A Service with a Local traffic policy whose pods do not run on every node. */
record LocalTrafficPolicy() implements Rule {
    private static final About ABOUT = new About(
            "local-only",
            Severity.WARNING,
            "Requests that arrive at a node without one of the Service's pods get no response. Each lost pod can add such a node.",
            "Use the traffic policy Cluster, or run the pods as a DaemonSet.",
            "https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-policies",
            "AeternaPodLossScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var service : manifests.ofKind("Service")) {
            var selected = manifests.selected(service);
            if (Backends.hasPods(service)
                    && !selected.isEmpty()
                    && selected.stream()
                            .noneMatch(pods -> pods.kind().equals("DaemonSet") || Placement.isBesideTheStack(pods))) {
                local(service)
                        .ifPresent(policy -> findings.at(
                                policy,
                                Manifests.id(service),
                                "traffic is dropped on nodes without a pod of "
                                        + selected.get(0).name()));
            }
        }
    }

    /** Load balancers ask which nodes have a pod, so that the policy does no harm behind them; clients of a node's port do not. */
    private static Optional<Yaml> local(Yaml service) {
        return Written.word(service, "Local", "spec", "internalTrafficPolicy")
                .or(() -> Written.word(service, "Local", "spec", "externalTrafficPolicy")
                        .filter(policy -> Written.says(service, "NodePort", "spec", "type")));
    }
}
