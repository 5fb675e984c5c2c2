package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.ConfigReference;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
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

    /** Kubernetes creates these in every new namespace. */
    private static final Set<String> EVERYWHERE = Set.of("default", "kube-root-ca.crt");

    /** A reference to an object. */
    private record Mentioned(String kind, Yaml name) {}

    /** Reports each missing object. */
    void objectTo(ValidationErrors errors) {
        var createdLater = manifests.haveOperators() || !manifests.ofKind("Job").isEmpty();
        var creatable = creatable();
        for (var object : manifests.objects()) {
            var within = object.textAt("metadata", "namespace").orElse(namespace);
            references(object)
                    .filter(one ->
                            !one.name().text().isEmpty() && !(createdLater && OFTEN_CREATED.contains(one.kind())))
                    .filter(one -> !creatable.contains(one.kind()))
                    .filter(one -> !EVERYWHERE.contains(one.name().text()) && !exists(one, within))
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

    private boolean exists(Mentioned one, String within) {
        return manifests.names(one.kind()).contains(one.name().text())
                || cluster.object(
                                VERSIONS.getOrDefault(one.kind(), "v1"),
                                one.kind(),
                                within,
                                one.name().text())
                        .isPresent();
    }

    private String remedy(Mentioned one) {
        var known = manifests.names(one.kind());
        return Nearest.to(one.name().text(), known).isEmpty()
                ? "Add it to the manifests" + (one.kind().equals("Secret") ? ", or under 'secrets'" : "")
                        + ". Dummy values are enough on a testbed."
                : Nearest.remedy(one.name().text(), known);
    }

    private static Stream<Mentioned> references(Yaml object) {
        return PodTemplates.workloadSpec(object).stream().flatMap(MissingReferences::ofPods);
    }

    private static Stream<Mentioned> ofPods(Yaml pod) {

        return Stream.of(
                        at("PriorityClass", pod, "priorityClassName"),
                        at("ServiceAccount", pod, "serviceAccountName"),
                        pod.listAt("volumes").stream()
                                .flatMap(volume ->
                                        at("PersistentVolumeClaim", volume, "persistentVolumeClaim", "claimName")),
                        ConfigReference.required(pod)
                                .filter(one -> !one.projected())
                                .map(one -> new Mentioned(one.kind(), one.name())))
                .flatMap(all -> all);
    }

    private static Stream<Mentioned> at(String kind, Yaml from, String... path) {
        return from.at(path).stream().filter(Yaml::isText).map(name -> new Mentioned(kind, name));
    }
}
