package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Signs that the cluster will contain pods, labels or replica counts that the manifests do not show. */
final class UnknownControllers {
    /** API groups whose resources configure something and create no pods. */
    private static final Pattern PASSIVE_GROUP = Pattern.compile(
            "(.*\\.)?(cert-manager\\.io|external-secrets\\.io|bitnami\\.com|cilium\\.io|projectcalico\\.org|traefik\\.io|containo\\.us"
                    + "|gatekeeper\\.sh|google\\.com|gke\\.io|(networking|security|telemetry)\\.istio\\.io|route\\.openshift\\.io)");

    private static final Pattern PASSIVE_KIND = Pattern.compile(
            "\\w*(Monitor|Rule|Config|Policy|Authentication)|Probe|ScaledObject|ScheduledBackup|ObjectStore");
    private static final Set<String> POD_OWNERS =
            Set.of("*", "pods", "deployments", "statefulsets", "daemonsets", "replicasets");
    private static final String ANY = "";

    private final NamespaceIndex<String> podMakers = new NamespaceIndex<>();
    private final NamespaceIndex<String> scalers = new NamespaceIndex<>();

    UnknownControllers(List<Yaml> objects) {
        for (var object : objects) {
            var kind = KubeObjects.kind(object);
            if ((kind.equals("Role") || kind.equals("ClusterRole"))
                    && object.listAt("rules").stream().anyMatch(UnknownControllers::managesPods)) {
                podMakers.add(ANY, object, KubeObjects.id(object) + " lets a controller create or relabel pods");
            } else if (kind.equals("Gateway") || (!KubeObjects.isKubernetes(object) && !isPassive(object))) {
                podMakers.add(ANY, object, "the controller of " + KubeObjects.id(object) + " may create more objects");
                Stream.of("scaleTargetRef", "targetRef", "workloadRef")
                        .flatMap(key -> object.at("spec", key).stream())
                        .forEach(target -> scalers.add(
                                KubeObjects.referenced(target),
                                object,
                                KubeObjects.id(object) + " may set the replica count"));
            }
        }
    }

    private static boolean isPassive(Yaml object) {
        return PASSIVE_GROUP.matcher(KubeObjects.group(object)).matches()
                || PASSIVE_KIND.matcher(KubeObjects.kind(object)).matches();
    }

    private static boolean managesPods(Yaml rule) {
        var resources =
                rule.at("resources").map(Yaml::scalarText).orElse("").lines().toList();
        var verbs = rule.at("verbs").map(Yaml::scalarText).orElse("").lines().toList();
        return (resources.stream().anyMatch(POD_OWNERS::contains) && (verbs.contains("create") || verbs.contains("*")))
                || (resources.contains("pods") && (verbs.contains("patch") || verbs.contains("update")));
    }

    /** Why an object's namespace may get more pods or Services than the manifests show. */
    Optional<String> beside(Yaml object) {
        return podMakers.get(ANY, object).findFirst();
    }

    /** Why a workload may have another replica count than its manifest says. */
    Optional<String> scaling(Yaml workload) {
        return scalers.get(KubeObjects.id(workload), workload).findFirst();
    }
}
