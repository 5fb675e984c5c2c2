package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A probe that gives a data store 30 seconds or less to start. */
record ShortStoreStartupAllowance() implements PodRule {
    private static final About ABOUT = new About(
            "killed-in-recovery",
            Severity.WARNING,
            "After a crash, the store replays its log before it responds. If that takes longer, the probe restarts it and"
                    + " recovery never finishes.",
            "Add a startupProbe that allows several minutes, such as failureThreshold: 60 with periodSeconds: 5.",
            "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/"
                    + "#define-startup-probes",
            "PostgresPrimaryLossScenario");

    /** In seconds: what Kubernetes' own defaults give. */
    private static final int DEFAULT = 30;

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        ContainerProbe.limitingStart(pods)
                .filter(probe -> StoreImages.areIn(probe.container()) && probe.startTime() <= DEFAULT)
                .forEach(probe -> findings.at(
                        probe.written(),
                        pods.id(),
                        "container " + Backends.name(probe.container()) + " has " + probe.startTime()
                                + " s for crash recovery"));
    }
}
