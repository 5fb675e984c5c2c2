package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A long-running Pod without a controller. */
record BarePod() implements Rule {
    private static final About ABOUT = new About(
            "bare-pod",
            Severity.WARNING,
            "When its node fails or is drained, the pod is not recreated.",
            "Run the pod in a Deployment.",
            "https://kubernetes.io/docs/concepts/configuration/overview/"
                    + "#naked-pods-vs-replicasets-deployments-and-jobs",
            "NodeDrainScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var pod : manifests.ofKind("Pod")) {
            // What is to end by itself, as a test of Helm's, needs no replacement.
            if (pod.textAt("spec", "restartPolicy").orElse("Always").equals("Always")
                    && pod.listAt("metadata", "ownerReferences").isEmpty()) {
                findings.at(pod, Manifests.id(pod), "no controller recreates this pod");
            }
        }
    }
}
