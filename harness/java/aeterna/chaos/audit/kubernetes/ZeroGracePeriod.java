package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A stateful workload with terminationGracePeriodSeconds: 0. */
record ZeroGracePeriod() implements PodRule {
    private static final About ABOUT = new About(
            "killed-without-notice",
            Severity.ERROR,
            "Each pod deletion is a crash. A replacement pod can write to the data while the old pod still runs.",
            "Remove terminationGracePeriodSeconds, or set it to the duration of a clean shutdown.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        if (pods.kind().equals("StatefulSet") || PodClaims.has(pods)) {
            Written.word(pods.pod(), "0", "terminationGracePeriodSeconds")
                    .ifPresent(seconds -> findings.at(
                            seconds,
                            pods.id(),
                            "the pods are deleted without waiting for their containers to stop",
                            "spec: {template: {spec: {terminationGracePeriodSeconds: 30}}}"));
        }
    }
}
