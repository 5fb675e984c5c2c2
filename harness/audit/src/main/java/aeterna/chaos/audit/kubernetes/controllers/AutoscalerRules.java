package aeterna.chaos.audit.kubernetes.controllers;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.admission.ResourceRules;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.NamespaceIndex;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for pod autoscalers. */
public final class AutoscalerRules {
    private AutoscalerRules() {}

    /** An autoscaler whose maximum cannot be scheduled, or two autoscalers for one workload. */
    public static final Rule UNREACHABLE_MAX_REPLICAS = new Rule(
            "cannot-scale",
            Severity.WARNING,
            "Under load, the number of pods stops growing below the configured maximum.",
            "Use one autoscaler per workload. Keep maxReplicas within the nodes or zones that the required anti-affinity leaves.",
            "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/",
            "HpaUnderLoadScenario",
            Rule.forEach(Manifests::podControllers, AutoscalerRules::unreachableMaxReplicas));

    private static void unreachableMaxReplicas(PodController pods, Manifests manifests, Findings findings) {
        var places = pods.maxSchedulable(manifests.topology());
        var autoscalers = pods.autoscalers();
        if (autoscalers.size() > 1) {
            findings.at(
                    autoscalers.get(1),
                    pods.name(),
                    autoscalers.stream().map(KubeObjects::displayName).collect(Collectors.joining(" and "))
                            + " both scale this workload, so Kubernetes disables both");
        }
        for (var autoscaler : autoscalers) {
            autoscaler
                    .numberAt("spec", "maxReplicas")
                    .filter(most -> most > places)
                    .ifPresent(most -> findings.onTopology(true)
                            .at(
                                    autoscaler.atOrSelf("spec", "maxReplicas"),
                                    pods.name(),
                                    KubeObjects.id(autoscaler) + " can scale to " + most
                                            + " pods, and the required anti-affinity allows " + places));
        }
    }

    /** A replica count in a workload that an autoscaler also scales. */
    public static final Rule REPLICAS_WITH_AUTOSCALER = new Rule(
            "fights-replicas",
            Severity.WARNING,
            "Each apply of the manifest resets the number of pods, even under load.",
            "Remove spec.replicas. In a running cluster, first remove it with kubectl apply edit-last-applied, or the"
                    + " workload briefly scales to one pod.",
            "https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/"
                    + "#migrating-deployments-and-statefulsets-to-horizontal-autoscaling",
            "HpaUnderLoadScenario",
            WorkloadCheck.of(AutoscalerRules::replicasWithAutoscaler));

    private static void replicasWithAutoscaler(PodController pods, Manifests manifests, Findings findings) {
        pods.object()
                .at("spec", "replicas")
                // A live object always has a replica count, even if its manifest has none.
                .filter(replicas -> !pods.autoscalers().isEmpty() && !Manifests.isLive(pods.object()))
                .ifPresent(replicas -> findings.at(
                        replicas,
                        pods.id(),
                        "both spec.replicas and an autoscaler set the number of pods",
                        "spec: {replicas: null}"));
    }

    /** An autoscaler with a utilization target for a resource that a container does not request. */
    public static final Rule AUTOSCALER_WITHOUT_REQUESTS = new Rule(
            "cannot-measure",
            Severity.ERROR,
            "The autoscaler cannot compute the utilization, so this metric never adds a pod.",
            "Set resources.requests for every container of the pod.",
            "https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/"
                    + "#how-does-a-horizontalpodautoscaler-work",
            "HpaUnderLoadScenario",
            WorkloadCheck.of(AutoscalerRules::autoscalerWithoutRequests));

    private static void autoscalerWithoutRequests(PodController pods, Manifests manifests, Findings findings) {
        if (ResourceRules.hasDefaultRequests(pods, manifests)) {
            return;
        }
        for (var autoscaler : pods.autoscalers()) {
            for (var resource : ScalingMetrics.shares(autoscaler)) {
                // The autoscaler measures every pod that the workload's selector matches.
                for (var measured : Stream.concat(Stream.of(pods), manifests.selected(pods.object()).stream())
                        .distinct()
                        .toList()) {
                    measured.containers().stream()
                            // The request defaults to the limit.
                            .filter(container -> ScalingMetrics.measures(autoscaler, resource, container))
                            .filter(container -> !container.has("resources", "requests", resource)
                                    && !container.has("resources", "limits", resource))
                            .findFirst()
                            .ifPresent(container -> findings
                                    // A LimitRange that is not among the manifests could supply the request.
                                    .atMost(Severity.WARNING, !Manifests.isLive(pods.object()))
                                    .at(
                                            container,
                                            pods.id(),
                                            KubeObjects.displayName(autoscaler) + " scales on " + resource
                                                    + " utilization, and container " + Backends.name(container)
                                                    + (measured.equals(pods)
                                                            ? ""
                                                            : " of " + measured.id()
                                                                    + ", which its selector also matches,")
                                                    + " requests no " + resource));
                }
            }
        }
    }

    /** An autoscaler whose target does not exist. */
    public static final Rule MISSING_SCALE_TARGET = new Rule(
            "scales-nothing",
            Severity.ERROR,
            "The workload is not scaled under load.",
            "Set scaleTargetRef to the kind and name of the workload.",
            "https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/"
                    + "#how-does-a-horizontalpodautoscaler-work",
            "HpaUnderLoadScenario",
            Rule.forKind("HorizontalPodAutoscaler", AutoscalerRules::missingScaleTarget));

    private static final Set<String> SCALABLE_KINDS = Set.of("Deployment", "StatefulSet", "ReplicaSet");

    private static void missingScaleTarget(Yaml autoscaler, Manifests manifests, Findings findings) {
        var kind = autoscaler.textAt("spec", "scaleTargetRef", "kind").orElse("");
        var name = autoscaler.textAt("spec", "scaleTargetRef", "name").orElse("");
        // Without any workload in the namespace, the workloads are in other files.
        if (SCALABLE_KINDS.contains(kind)
                && manifests
                        .podControllersNamed(name, KubeObjects.namespace(autoscaler))
                        .noneMatch(pods -> pods.kind().equals(kind))
                && manifests.podControllersInNamespaceOf(autoscaler).anyMatch(PodController::isLongRunning)) {
            findings.unless(manifests.unknownController(autoscaler))
                    .at(
                            autoscaler.atOrSelf("spec", "scaleTargetRef"),
                            KubeObjects.id(autoscaler),
                            "there is no " + kind + " " + name);
        }
    }

    /** A VerticalPodAutoscaler and a HorizontalPodAutoscaler that act on the same resource. */
    public static final Rule CONFLICTING_AUTOSCALERS = new Rule(
            "scaled-two-ways",
            Severity.WARNING,
            "The two autoscalers disturb each other, so pods are created and evicted without need.",
            "Let the VerticalPodAutoscaler control another resource, or set its updateMode to Off.",
            "https://github.com/kubernetes/autoscaler/blob/master/vertical-pod-autoscaler/docs/known-limitations.md",
            "HpaUnderLoadScenario",
            WorkloadCheck.of(AutoscalerRules::conflictingAutoscalers));

    private static void conflictingAutoscalers(PodController pods, Manifests manifests, Findings findings) {
        var watched = pods.autoscalers().stream()
                .flatMap(autoscaler -> ScalingMetrics.shares(autoscaler).stream())
                .collect(Collectors.toSet());
        manifests
                .once(Verticals.class, Verticals::of)
                .byTarget()
                .get(pods.id(), pods.object())
                .filter(vertical -> !vertical.is("Off", "spec", "updatePolicy", "updateMode")
                        && controlled(vertical).stream().anyMatch(watched::contains))
                .findFirst()
                .ifPresent(vertical -> findings.at(
                        vertical,
                        pods.id(),
                        KubeObjects.displayName(vertical)
                                + " changes the requests that the HorizontalPodAutoscaler's utilization is based on"));
    }

    private record Verticals(NamespaceIndex<Yaml> byTarget) {
        static Verticals of(Manifests manifests) {
            return new Verticals(NamespaceIndex.byTarget(manifests.ofKind("VerticalPodAutoscaler"), "targetRef"));
        }
    }

    private static Set<String> controlled(Yaml vertical) {
        var named = vertical.listAt("spec", "resourcePolicy", "containerPolicies").stream()
                .flatMap(policy -> policy.textListAt("controlledResources").stream())
                .collect(Collectors.toSet());
        return named.isEmpty() ? Set.of("cpu", "memory") : named;
    }
}
