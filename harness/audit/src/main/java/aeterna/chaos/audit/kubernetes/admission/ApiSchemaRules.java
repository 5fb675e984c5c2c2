package aeterna.chaos.audit.kubernetes.admission;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RemovedVersions;
import aeterna.chaos.yaml.Yaml;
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

    private static boolean isFromChart(Yaml object) {
        return object.has("metadata", "labels", "helm.sh/chart")
                || Stream.of("heritage", "app.kubernetes.io/managed-by")
                        .anyMatch(label -> object.is("Helm", "metadata", "labels", label));
    }

    private static void removedVersion(Yaml object, Manifests manifests, Findings findings) {
        RemovedVersions.of(object)
                .ifPresent(removal -> findings.unless(
                                Optional.of("a chart often chooses the version by the cluster's APIs")
                                        .filter(doubt -> isFromChart(object)))
                        .at(object.atOrSelf("apiVersion"), KubeObjects.id(object), removal));
    }
}
