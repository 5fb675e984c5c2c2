package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An apiVersion that Kubernetes has removed. */
record RemovedVersion() implements Rule {
    private static final About ABOUT = new About(
            "removed-version",
            Severity.ERROR,
            "The API server refuses the object, so it is neither created nor updated.",
            "Use the apiVersion that replaced it. For a Helm chart, render with the --kube-version and --api-versions of your cluster.",
            "https://kubernetes.io/docs/reference/using-api/deprecation-guide/");

    /** What took the place of each, by version and kind; a version without a kind was removed as a whole. */
    private static final Map<String, String> REPLACED = Map.ofEntries(
            Map.entry(
                    "admissionregistration.k8s.io/v1beta1 MutatingWebhookConfiguration",
                    "admissionregistration.k8s.io/v1"),
            Map.entry(
                    "admissionregistration.k8s.io/v1beta1 ValidatingWebhookConfiguration",
                    "admissionregistration.k8s.io/v1"),
            Map.entry("apiextensions.k8s.io/v1beta1", "apiextensions.k8s.io/v1"),
            Map.entry("apps/v1beta1", "apps/v1"),
            Map.entry("apps/v1beta2", "apps/v1"),
            Map.entry("autoscaling/v2beta1", "autoscaling/v2"),
            Map.entry("autoscaling/v2beta2", "autoscaling/v2"),
            Map.entry("batch/v1beta1", "batch/v1"),
            Map.entry("extensions/v1beta1", "apps/v1 or networking.k8s.io/v1"),
            Map.entry("networking.k8s.io/v1beta1 Ingress", "networking.k8s.io/v1"),
            Map.entry("networking.k8s.io/v1beta1 IngressClass", "networking.k8s.io/v1"),
            Map.entry("policy/v1beta1", "policy/v1"),
            Map.entry("rbac.authorization.k8s.io/v1beta1", "rbac.authorization.k8s.io/v1"),
            Map.entry("scheduling.k8s.io/v1beta1", "scheduling.k8s.io/v1"),
            Map.entry("storage.k8s.io/v1beta1 StorageClass", "storage.k8s.io/v1"));

    @Override
    public About about() {
        return ABOUT;
    }

    private static boolean isFromChart(Yaml object) {
        return object.at("metadata", "labels", "helm.sh/chart").isPresent()
                || Stream.of("heritage", "app.kubernetes.io/managed-by")
                        .anyMatch(label -> Written.says(object, "Helm", "metadata", "labels", label));
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var object : manifests.objects()) {
            var version = object.textAt("apiVersion").orElse("");
            Stream.of(version, version + " " + Manifests.kind(object))
                    .flatMap(written -> Optional.ofNullable(REPLACED.get(written)).stream())
                    .findFirst()
                    .ifPresent(successor -> findings.unless(
                                    Optional.of("a chart often chooses the version by the cluster's APIs")
                                            .filter(doubt -> isFromChart(object)))
                            .at(
                                    object.at("apiVersion").orElse(object),
                                    Manifests.id(object),
                                    Manifests.kind(object).equals("PodSecurityPolicy")
                                            ? "PodSecurityPolicy was removed; use Pod Security Admission"
                                            : version + " was removed; use " + successor));
        }
    }
}
