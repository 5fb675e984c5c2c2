package aeterna.chaos.own;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.yaml.Objections;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds references to objects that do not exist. The API server accepts them, but the pods never start.
 *
 * @param namespace where those are that name none
 */
record MissingReferences(OwnManifests manifests, Cluster cluster, String namespace) {
    /** What others make while a stack comes up: operators, and Jobs such as a chart's. */
    private static final Set<String> OFTEN_MADE =
            Set.of("ConfigMap", "PersistentVolumeClaim", "Secret", "ServiceAccount");

    private static final Map<String, String> VERSIONS =
            Map.of("PriorityClass", "scheduling.k8s.io/v1", "StorageClass", "storage.k8s.io/v1");

    /** Kubernetes makes them in each namespace, a moment after it. */
    private static final Set<String> EVERYWHERE = Set.of("default", "kube-root-ca.crt");

    /** The name of an object of that kind, where another says it. */
    private record Mentioned(String kind, Yaml name) {}

    /** Objects to each that is missing. */
    void objectTo(Objections objections) {
        var othersMake = manifests.haveOperators() || !manifests.ofKind("Job").isEmpty();
        for (var object : manifests.objects()) {
            var within = object.textAt("metadata", "namespace").orElse(namespace);
            references(object)
                    .filter(one -> !one.name().text().isEmpty() && !(othersMake && OFTEN_MADE.contains(one.kind())))
                    .filter(one -> !EVERYWHERE.contains(one.name().text()) && !isThere(one, within))
                    .forEach(one -> objections.add(
                            one.name(),
                            OwnManifests.title(object) + " needs the " + one.kind() + " '"
                                    + one.name().text() + "', which is neither in the manifests nor in the cluster",
                            remedy(one)));
        }
    }

    private boolean isThere(Mentioned one, String within) {
        return manifests.names(one.kind()).contains(one.name().text())
                || cluster.object(
                                VERSIONS.getOrDefault(one.kind(), "v1"),
                                one.kind(),
                                within,
                                one.name().text())
                        .isPresent();
    }

    private String remedy(Mentioned one) {
        if (one.kind().equals("StorageClass")) {
            return "Remove storageClassName to use the testbed's default StorageClass.";
        }
        var known = manifests.names(one.kind());
        return Nearest.to(one.name().text(), known).isEmpty()
                ? "Add it to the manifests. Dummy values are enough on a testbed."
                : Nearest.remedy(one.name().text(), known);
    }

    private static Stream<Mentioned> references(Yaml object) {
        var claims = Stream.concat(
                object.listAt("spec", "volumeClaimTemplates").stream(),
                Stream.of(object).filter(one -> OwnManifests.kind(one).equals("PersistentVolumeClaim")));
        return Stream.concat(
                claims.flatMap(claim -> at("StorageClass", claim, "spec", "storageClassName")),
                OwnManifests.pods(object).stream().flatMap(MissingReferences::ofPods));
    }

    private static Stream<Mentioned> ofPods(Yaml pod) {
        var containers = Stream.of("initContainers", "containers").flatMap(kind -> pod.listAt(kind).stream());
        return Stream.of(
                        at("PriorityClass", pod, "priorityClassName"),
                        at("ServiceAccount", pod, "serviceAccountName"),
                        pod.listAt("volumes").stream().flatMap(MissingReferences::ofVolume),
                        containers.flatMap(MissingReferences::ofContainer))
                .flatMap(all -> all);
    }

    private static Stream<Mentioned> ofVolume(Yaml volume) {
        return Stream.of(
                        optional("Secret", volume, "secretName", "secret"),
                        optional("ConfigMap", volume, "name", "configMap"),
                        at("PersistentVolumeClaim", volume, "persistentVolumeClaim", "claimName"))
                .flatMap(all -> all);
    }

    private static Stream<Mentioned> ofContainer(Yaml container) {
        return Stream.concat(
                container.listAt("envFrom").stream()
                        .flatMap(from -> Stream.concat(
                                optional("Secret", from, "name", "secretRef"),
                                optional("ConfigMap", from, "name", "configMapRef"))),
                container.listAt("env").stream()
                        .flatMap(one -> Stream.concat(
                                optional("Secret", one, "name", "valueFrom", "secretKeyRef"),
                                optional("ConfigMap", one, "name", "valueFrom", "configMapKeyRef"))));
    }

    /** Pods start without what is marked so. */
    private static Stream<Mentioned> optional(String kind, Yaml from, String key, String... path) {
        return from.at(path).stream()
                .filter(one -> !one.textAt("optional").filter("true"::equals).isPresent())
                .flatMap(one -> at(kind, one, key));
    }

    private static Stream<Mentioned> at(String kind, Yaml from, String... path) {
        return from.at(path).stream().filter(Yaml::isText).map(name -> new Mentioned(kind, name));
    }
}
