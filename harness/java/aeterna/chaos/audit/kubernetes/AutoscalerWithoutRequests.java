package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** An autoscaler with a utilization target for a resource that a container does not request. */
record AutoscalerWithoutRequests() implements PodRule {
    private static final About ABOUT = new About(
            "cannot-measure",
            Severity.ERROR,
            "The autoscaler cannot compute the utilization, so this metric never adds a pod.",
            "Set resources.requests for every container of the pod.",
            "https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/#how-does-a-horizontalpodautoscaler-work",
            "HpaUnderLoadScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        if (NoResourceRequests.hasDefaults(pods, manifests)) {
            return;
        }
        for (var autoscaler : pods.autoscalers()) {
            for (var resource : ScalingMetrics.shares(autoscaler)) {
                pods.containers().stream()
                        // A limit without a request is one as well.
                        .filter(container -> ScalingMetrics.measures(autoscaler, resource, container))
                        .filter(container -> container
                                        .at("resources", "requests", resource)
                                        .isEmpty()
                                && container.at("resources", "limits", resource).isEmpty())
                        .findFirst()
                        .ifPresent(container -> findings
                                // A LimitRange that is not among the manifests could supply the request.
                                .atMost(Severity.WARNING, !Manifests.runs(pods.object()))
                                .at(
                                        container,
                                        pods.id(),
                                        Manifests.name(autoscaler) + " scales on " + resource
                                                + " utilization, and container " + Backends.name(container)
                                                + " requests no " + resource));
            }
        }
    }
}
