package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A replica count in a workload that an autoscaler also scales. */
record ReplicasWithAutoscaler() implements PodRule {
    private static final About ABOUT = new About(
            "fights-replicas",
            Severity.WARNING,
            "Each apply of the manifest resets the number of pods, even under load.",
            "Remove spec.replicas. In a running cluster, first remove it with kubectl apply edit-last-applied, or the"
                    + " workload briefly scales to one pod.",
            "https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/"
                    + "#migrating-deployments-and-statefulsets-to-horizontal-autoscaling",
            "HpaUnderLoadScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        pods.object()
                .at("spec", "replicas")
                // What runs has a number whether its manifest says one or not.
                .filter(replicas -> !pods.autoscalers().isEmpty() && !Manifests.runs(pods.object()))
                .ifPresent(replicas -> findings.at(
                        replicas,
                        pods.id(),
                        "both spec.replicas and an autoscaler set the number of pods",
                        "spec: {replicas: null}"));
    }
}
