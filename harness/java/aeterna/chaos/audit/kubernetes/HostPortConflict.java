package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** More pods with a host port than there are nodes. */
record HostPortConflict() implements PodRule {
    private static final About ABOUT = new About(
            "host-port",
            Severity.ERROR,
            "A host port is available once per node. Some replicas stay Pending, or a rollout never finishes.",
            "Use a NodePort or LoadBalancer Service instead of hostPort, or allow one unavailable pod during a rollout.",
            "https://kubernetes.io/docs/concepts/configuration/overview/#services",
            "RollingUpdateScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        var nodes = manifests.topology().workers().size();
        var needed = pods.replicas() + (pods.kind().equals("Deployment") && UpdateStrategy.mostAway(pods) == 0 ? 1 : 0);
        var onHost = Written.says(pods.pod(), "true", "hostNetwork");
        if (needed > nodes) {
            Backends.ports(pods).stream()
                    .filter(port -> onHost || port.numberAt("hostPort").orElse(0) > 0)
                    .findFirst()
                    .ifPresent(port -> findings.counting(pods)
                            .onTopology(true)
                            .at(
                                    port,
                                    pods.id(),
                                    needed + " pods need host port "
                                            + port.textAt("hostPort")
                                                    .or(() -> port.textAt("containerPort"))
                                                    .orElse("") + ", and there are " + nodes + " nodes"));
        }
    }
}
