package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A workload with revisionHistoryLimit: 0. */
record NoRevisionHistory() implements PodRule {
    private static final About ABOUT = new About(
            "no-way-back",
            Severity.WARNING,
            "After a bad rollout, kubectl rollout undo cannot restore the previous version.",
            "Remove spec.revisionHistoryLimit, or set it to 2 or more.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#revision-history-limit",
            "RollingUpdateScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        Written.word(pods.object(), "0", "spec", "revisionHistoryLimit")
                .ifPresent(limit -> findings.at(
                        limit, pods.id(), "no previous revision is kept", "spec: {revisionHistoryLimit: null}"));
    }
}
