package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.ConfigReference;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.ValidationErrors;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds references to objects that do not exist. The API server accepts them, but the pods never start.
 *
 * @param namespace the default namespace of the objects
 */
record MissingReferences(CustomManifests manifests, Cluster cluster, String namespace) {
    /** Kinds that operators and Jobs often create during a deployment. */
    private static final Set<String> OFTEN_CREATED =
            Set.of("ConfigMap", "PersistentVolumeClaim", "Secret", "ServiceAccount");

    private static final Map<String, String> VERSIONS = Map.of("PriorityClass", "scheduling.k8s.io/v1");

    /** Reports each missing object. */
    void objectTo(ValidationErrors errors) {
        var createdLater = manifests.haveOperators() || !manifests.ofKind("Job").isEmpty();
        var creatable = creatable();
        for (var object : manifests.objects()) {
            var within = object.textAt("metadata", "namespace").orElse(namespace);
            PodTemplates.workloadSpec(object).stream()
                    .flatMap(ConfigReference::required)
                    .filter(one -> !one.projected() && !(createdLater && OFTEN_CREATED.contains(one.kind())))
                    .filter(one -> !creatable.contains(one.kind()) && !exists(one, within))
                    .forEach(one -> errors.add(
                            one.name(),
                            KubeObjects.title(object) + " needs the " + one.kind() + " '"
                                    + one.name().text() + "', which is neither in the manifests nor in the cluster",
                            remedy(one)));
        }
    }

    /** The kinds that the stack's roles let its pods create, such as the Secret with a webhook's certificate. */
    private List<String> creatable() {
        var resources = Stream.of("Role", "ClusterRole")
                .flatMap(kind -> manifests.ofKind(kind).stream())
                .flatMap(role -> role.listAt("rules").stream())
                .filter(rule -> rule.textListAt("verbs").stream().anyMatch(verb -> verb.matches("create|\\*")))
                .flatMap(rule -> rule.textListAt("resources").stream())
                .toList();
        return OFTEN_CREATED.stream()
                .filter(kind -> resources.contains("*") || resources.contains(kind.toLowerCase(Locale.ROOT) + "s"))
                .toList();
    }

    private boolean exists(ConfigReference one, String within) {
        return manifests.names(one.kind()).contains(one.name().text())
                || cluster.object(
                                VERSIONS.getOrDefault(one.kind(), "v1"),
                                one.kind(),
                                within,
                                one.name().text())
                        .isPresent();
    }

    private String remedy(ConfigReference one) {
        var known = manifests.names(one.kind());
        return Nearest.to(one.name().text(), known).isEmpty()
                ? "Add it to the manifests" + (one.kind().equals("Secret") ? ", or under 'secrets'" : "")
                        + ". Dummy values are enough on a testbed."
                : Nearest.remedy(one.name().text(), known);
    }
}
