package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.Optional;

/** A Service with a cluster IP and publishNotReadyAddresses. */
record PublishesNotReadyAddresses() implements Rule {
    private static final About ABOUT = new About(
            "serves-unready",
            Severity.WARNING,
            "Clients are sent to pods that are starting, terminating or broken.",
            "Use publishNotReadyAddresses only on a headless Service for peer discovery, and give clients another Service.",
            "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-hostname-and-subdomain-fields",
            "AeternaPodLossScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var service : manifests.ofKind("Service")) {
            Written.word(service, "true", "spec", "publishNotReadyAddresses")
                    .filter(unready -> !Backends.isHeadless(service)
                            && !Backends.isForOnePod(service)
                            // Those that are labelled by their role while they run are the right ones.
                            && !manifests.selected(service).isEmpty())
                    .ifPresent(unready -> findings.at(
                            unready,
                            Manifests.id(service),
                            "the Service ignores the readiness of its pods",
                            Optional.of("spec: {publishNotReadyAddresses: null}")
                                    // Voters may need this Service to find each other before they are ready.
                                    .filter(patch -> manifests.selected(service).stream()
                                            .allMatch(pods -> pods.quorum().isEmpty()))));
        }
    }
}
