package aeterna.chaos.audit.kubernetes.admission;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for fields and versions that the Kubernetes API does not have. */
public final class ApiSchemaRules {
    private ApiSchemaRules() {}

    /** A field that the Kubernetes API does not have. */
    public static final Rule UNKNOWN_API_FIELD = new Rule(
            "dropped",
            Severity.ERROR,
            "The setting has no effect. Without strict validation, nothing reports this.",
            "Use the field name and location from the API reference.",
            "https://kubernetes.io/docs/reference/kubernetes-api/",
            Rule.forEach(Manifests::objects, ApiSchemaRules::unknownApiField));

    /** Parts of the paths of the settings that decide availability, and of their usual misspellings. */
    private static final Pattern AVAILABILITY = Pattern.compile(
            "(?i)affinity|spread|replica|probe|strategy|toleration|lifecycle|graceperiod|available|selector|priority"
                    + "|volumemount|volumeclaim|synchronous|instances|backup");

    private static void unknownApiField(Yaml object, Manifests manifests, Findings findings) {
        manifests
                .fields()
                .unknownKeys(object)
                .forEach((path, key) -> findings.atMost(
                                Severity.WARNING, !AVAILABILITY.matcher(path).find())
                        .at(key, KubeObjects.id(object) + " " + path, "the API has no such field"));
    }

    /** An apiVersion that Kubernetes has removed. */
    public static final Rule REMOVED_VERSION = new Rule(
            "removed-version",
            Severity.ERROR,
            "The API server refuses the object, so it is neither created nor updated.",
            "Use the apiVersion that replaced it. For a Helm chart, render with the --kube-version and --api-versions of your cluster.",
            "https://kubernetes.io/docs/reference/using-api/deprecation-guide/",
            Rule.forEach(Manifests::objects, ApiSchemaRules::removedVersion));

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

    private static boolean isFromChart(Yaml object) {
        return object.has("metadata", "labels", "helm.sh/chart")
                || Stream.of("heritage", "app.kubernetes.io/managed-by")
                        .anyMatch(label -> object.is("Helm", "metadata", "labels", label));
    }

    private static void removedVersion(Yaml object, Manifests manifests, Findings findings) {
        var version = object.textAt("apiVersion").orElse("");
        Stream.of(version, version + " " + KubeObjects.kind(object))
                .flatMap(written -> Optional.ofNullable(REPLACED.get(written)).stream())
                .findFirst()
                .ifPresent(successor -> findings.unless(
                                Optional.of("a chart often chooses the version by the cluster's APIs")
                                        .filter(doubt -> isFromChart(object)))
                        .at(
                                object.atOrSelf("apiVersion"),
                                KubeObjects.id(object),
                                KubeObjects.kind(object).equals("PodSecurityPolicy")
                                        ? "PodSecurityPolicy was removed; use Pod Security Admission"
                                        : version + " was removed; use " + successor));
    }
}
