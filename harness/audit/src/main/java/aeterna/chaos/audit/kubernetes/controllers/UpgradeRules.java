package aeterna.chaos.audit.kubernetes.controllers;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.ReleaseVersions;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.SecretText;
import aeterna.chaos.manifest.gitops.SyncRules;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The rules for manifests that install correctly, and fail at the next upgrade. */
public final class UpgradeRules {
    /** By kind: the fields that the API server does not let an update change. A workload's selector has its own rule. */
    private static final Map<String, List<String>> IMMUTABLE = Map.of(
            "StatefulSet", List.of("spec.volumeClaimTemplates", "spec.serviceName"),
            "Job", List.of("spec.template"),
            "PersistentVolumeClaim", List.of("spec.selector", "spec.volumeName", "spec.dataSource"),
            "RoleBinding", List.of("roleRef"),
            "ClusterRoleBinding", List.of("roleRef"),
            "ConfigMap", List.of("data"),
            "Secret", List.of("data", "stringData"));

    /** A revision, a time or a checksum at the end of a name. Kustomize's checksums may lack digits. */
    private static final Pattern GENERATED_NAME =
            Pattern.compile(".*[-.](v?\\d+|(?=[a-z]*\\d)[a-z0-9]{5,}|[24-9bcdfghkmt]{10})");

    /** A new certificate or a new salt changes no password. */
    private static final Pattern NO_PASSWORD = Pattern.compile("-----BEGIN |\\$2[aby]\\$");

    private UpgradeRules() {}

    /** An immutable field with the release's version, or with a value that changes with each rendering. */
    public static final Rule VERSION_IN_IMMUTABLE_FIELD = new Rule(
            "version-in-immutable-field",
            Severity.WARNING,
            "The API server rejects the next release, possibly after other objects have been upgraded.",
            "Remove the version from the field, or add it to the object's name. A Job can also be a hook, or have ttlSecondsAfterFinished.",
            "https://kubernetes.io/docs/concepts/overview/working-with-objects/object-management/",
            UpgradeRules::versionInImmutableField);

    private static void versionInImmutableField(Manifests manifests, Findings findings) {
        var versions = new ReleaseVersions(manifests);
        for (var object : manifests.objects()) {
            var fields = IMMUTABLE.getOrDefault(KubeObjects.kind(object), List.of());
            if (fields.isEmpty() || !isUpdatedInPlace(object, manifests)) {
                continue;
            }
            for (var field : fields) {
                var path = field.split("\\.", -1);
                object.at(path).ifPresent(value -> {
                    var again = manifests.nextUpgrade().rendering(object).flatMap(other -> other.at(path));
                    if (again.isPresent() && !KubeObjects.areEqual(value, again.get())) {
                        findings.at(
                                value,
                                KubeObjects.id(object),
                                field + " is immutable, and changes with each rendering");
                    } else if (!isNamedAfterRelease(object, versions)) {
                        reportVersion(object, field, value, versions, findings);
                    }
                });
            }
        }
    }

    private static void reportVersion(
            Yaml object, String field, Yaml value, ReleaseVersions versions, Findings findings) {
        var isJob = object.is("Job", "kind");
        var version = versions.in(value);
        // Any new image changes a Job, but that of another project may stay the same for years.
        version.or(() -> PodTemplates.containers(object).stream()
                        .filter(container -> isJob)
                        .flatMap(container -> container.at("image").stream())
                        .findFirst())
                .ifPresent(place -> findings.atMost(Severity.INFO, version.isEmpty())
                        .at(
                                place,
                                KubeObjects.id(object),
                                field + " is immutable, and has "
                                        + (version.isPresent()
                                                ? "the release's version"
                                                : "an image that a release may change")));
    }

    private static boolean isUpdatedInPlace(Yaml object, Manifests manifests) {
        return KubeObjects.isKubernetes(object)
                && object.has("metadata", "name")
                && !Manifests.isLive(object)
                && (object.isTrue("immutable") || !KubeObjects.kind(object).matches("ConfigMap|Secret"))
                && !HelmHooks.isAnyHook(object)
                && !ArgoHooks.isHook(object)
                && !object.has("spec", "ttlSecondsAfterFinished")
                && !SyncRules.NONE.forces(object)
                && !manifests.nextUpgrade().recreates(object);
    }

    /** The next release gives such an object another name. A StatefulSet's number is more likely that of a shard. */
    private static boolean isNamedAfterRelease(Yaml object, ReleaseVersions versions) {
        var name = KubeObjects.name(object);
        return versions.isIn(name)
                || (!object.is("StatefulSet", "kind")
                        && GENERATED_NAME.matcher(name).matches());
    }

    /** A Secret of a chart whose value differs between two renderings. */
    public static final Rule PASSWORD_CHANGES = new Rule(
            "password-changes",
            Severity.WARNING,
            "Each upgrade stores a new password. A database keeps its first one, so new pods cannot log in.",
            "Keep the existing value with Helm's lookup function, or use a Secret from outside the chart. Argo CD does not support lookup.",
            "https://helm.sh/docs/chart_template_guide/functions_and_pipelines/#using-the-lookup-function",
            Rule.forKind("Secret", UpgradeRules::passwordChanges));

    private static void passwordChanges(Yaml secret, Manifests manifests, Findings findings) {
        var again = manifests.nextUpgrade().rendering(secret).filter(HelmHooks::isUpgraded);
        if (again.isEmpty()) {
            return;
        }
        var next = SecretText.ifValid(again.get());
        var keys = SecretText.ifValid(secret).entrySet().stream()
                .filter(entry ->
                        !next.getOrDefault(entry.getKey(), entry.getValue()).equals(entry.getValue())
                                && !NO_PASSWORD.matcher(entry.getValue()).find())
                .map(Map.Entry::getKey)
                .toList();
        if (!keys.isEmpty()) {
            findings.at(
                    secret.at("stringData", keys.get(0)).orElse(secret.atOrSelf("data", keys.get(0))),
                    KubeObjects.id(secret),
                    "each rendering generates another value for " + String.join(" and ", keys));
        }
    }
}
