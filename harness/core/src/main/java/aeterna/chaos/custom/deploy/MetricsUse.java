package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a custom stack may use the resource metrics API. A doubt counts as use: without metrics, an autoscaler does nothing, and
 * the verdict would be about another system.
 */
public final class MetricsUse {
    private static final Set<String> METRICS_GROUPS = Set.of("metrics.k8s.io", "autoscaling", "*");

    /** Kubernetes' own roles that can read metrics. */
    private static final Set<String> METRICS_ROLES = Set.of(
            "cluster-admin",
            "admin",
            "edit",
            "view",
            "system:aggregated-metrics-reader",
            "system:controller:horizontal-pod-autoscaler");

    private MetricsUse() {}

    /** Considers what is deployed, and what the experiments apply later. */
    public static boolean isPossible(CustomManifests manifests) {
        var all = manifests.includingChanges();
        // A stack without manifests is deployed by the user.
        return manifests.objects().isEmpty()
                || runsCommands(manifests)
                || hasUnknownOperator(all)
                || all.objects().stream().anyMatch(MetricsUse::usesOrPermits);
    }

    private static boolean runsCommands(CustomManifests manifests) {
        return manifests.steps().stream()
                        .anyMatch(step -> step instanceof SetupCommand command && command.mayCreateObjects())
                || manifests.changes().stream()
                        .anyMatch(change -> change.spec().fault().parameters().containsKey("command"));
    }

    /** The permissions of an operator that is installed elsewhere are not in the manifests. */
    private static boolean hasUnknownOperator(CustomManifests manifests) {
        var defined = manifests.ofKind("CustomResourceDefinition").stream()
                .flatMap(definition -> definition.textAt("spec", "group").stream())
                .collect(Collectors.toSet());
        return manifests.objects().stream()
                .anyMatch(object -> KubeObjects.isCustom(object) && !defined.contains(KubeObjects.group(object)));
    }

    /** A pod needs a role to read metrics, to create an autoscaler, or to grant either permission. */
    private static boolean usesOrPermits(Yaml object) {
        return switch (KubeObjects.kind(object)) {
            case "HorizontalPodAutoscaler", "VerticalPodAutoscaler" -> true;
            case "Role", "ClusterRole" ->
                object.has("aggregationRule") || object.listAt("rules").stream().anyMatch(MetricsUse::permits);
            case "RoleBinding", "ClusterRoleBinding" ->
                METRICS_ROLES.contains(object.textAt("roleRef", "name").orElse(""));
            default -> false;
        };
    }

    private static boolean permits(Yaml rule) {
        var groups = rule.textListAt("apiGroups");
        return !Collections.disjoint(groups, METRICS_GROUPS)
                || (groups.contains("rbac.authorization.k8s.io")
                        && !Collections.disjoint(rule.textListAt("verbs"), Set.of("bind", "escalate", "*")));
    }
}
