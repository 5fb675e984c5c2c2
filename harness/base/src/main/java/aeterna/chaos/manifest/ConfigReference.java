package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A pod's reference to another object.
 *
 * @param field the key that holds the reference, such as {@code secretKeyRef}
 * @param optional whether the pod starts without the object
 * @param projected whether it is a source of a projected volume
 */
public record ConfigReference(String field, Yaml name, boolean optional, boolean projected) {
    /** Kubernetes creates these in every new namespace. */
    private static final Set<String> EVERYWHERE = Set.of("default", "kube-root-ca.crt");

    /** The ConfigMaps and Secrets of a pod spec: volumes first, then environment variables. */
    public static Stream<ConfigReference> in(Yaml podSpec) {
        return in(podSpec, volume -> true);
    }

    private static Stream<ConfigReference> in(Yaml podSpec, Predicate<Yaml> counted) {
        var volumes = podSpec.listAt("volumes").stream()
                .filter(counted)
                .flatMap(volume -> Stream.concat(
                        read(volume, false),
                        volume.listAt("projected", "sources").stream().flatMap(source -> read(source, true))));
        var variables = PodTemplates.allContainers(podSpec)
                .flatMap(container -> Stream.concat(
                        container.listAt("envFrom").stream(),
                        container.listAt("env").stream().flatMap(variable -> variable.at("valueFrom").stream())));
        return Stream.concat(volumes, variables.flatMap(source -> read(source, false)));
    }

    /** The objects of any kind without which the pod does not start. The kubelet ignores a volume that no container mounts. */
    public static Stream<ConfigReference> required(Yaml podSpec) {
        var mounted = PodTemplates.allContainers(podSpec)
                .flatMap(container -> container.listAt("volumeMounts").stream())
                .map(mount -> mount.textAt("name"))
                .toList();
        var named = Stream.of("priorityClassName", "serviceAccountName")
                .flatMap(field ->
                        podSpec.scalarAt(field).stream().map(name -> new ConfigReference(field, name, false, false)));
        var claims = PodClaims.names(podSpec).map(name -> new ConfigReference("claimName", name, false, false));
        return Stream.concat(
                        Stream.concat(named, claims), in(podSpec, volume -> mounted.contains(volume.textAt("name"))))
                .filter(one -> !one.optional()
                        && !one.name().text().isEmpty()
                        && !EVERYWHERE.contains(one.name().text()));
    }

    static Stream<ConfigReference> read(Yaml source, boolean projected) {
        return Stream.of("configMap", "configMapRef", "configMapKeyRef", "secret", "secretRef", "secretKeyRef")
                .flatMap(field -> source.scalarAt(field, "secretName").or(() -> source.scalarAt(field, "name")).stream()
                        .map(name -> new ConfigReference(field, name, source.isTrue(field, "optional"), projected)));
    }

    /** The kind and name of the object, such as {@code ConfigMap/app}. */
    String id() {
        return kind() + "/" + name.text();
    }

    /** The kind of the object. */
    public String kind() {
        return switch (field) {
            case "priorityClassName" -> "PriorityClass";
            case "serviceAccountName" -> "ServiceAccount";
            case "claimName" -> "PersistentVolumeClaim";
            default -> field.startsWith("secret") ? "Secret" : "ConfigMap";
        };
    }
}
