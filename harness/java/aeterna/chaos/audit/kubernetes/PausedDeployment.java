package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A paused Deployment. */
record PausedDeployment() implements PodRule {
    private static final About ABOUT = new About(
            "never-updated",
            Severity.WARNING,
            "New versions and configuration fixes do not reach the pods, and no error reports this.",
            "Remove spec.paused.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#paused");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        Written.word(pods.object(), "true", "spec", "paused")
                .ifPresent(paused -> findings.at(paused, pods.id(), "rollouts are paused", "spec: {paused: null}"));
    }
}
