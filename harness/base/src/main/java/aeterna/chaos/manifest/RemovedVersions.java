package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.Optional;

/** The API versions that Kubernetes no longer serves. */
public final class RemovedVersions {
    /** Replacements by version and kind. A key without a kind means that the whole version was removed. */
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

    private RemovedVersions() {}

    /** What was removed and what replaces it, if the API server rejects the object for that. */
    public static Optional<String> of(Yaml object) {
        var version = object.textAt("apiVersion").orElse("");
        return Optional.ofNullable(
                        REPLACED.getOrDefault(version, REPLACED.get(version + " " + KubeObjects.kind(object))))
                .map(successor -> KubeObjects.kind(object).equals("PodSecurityPolicy")
                        ? "PodSecurityPolicy was removed; use Pod Security Admission"
                        : version + " was removed; use " + successor);
    }
}
