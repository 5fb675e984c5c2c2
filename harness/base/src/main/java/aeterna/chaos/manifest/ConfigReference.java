package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A pod's reference to a ConfigMap or a Secret.
 *
 * @param field the key that holds the reference, such as {@code secretKeyRef}
 * @param optional whether the pod starts without the object
 * @param projected whether it is a source of a projected volume
 */
public record ConfigReference(String field, Yaml name, boolean optional, boolean projected) {
    /** The references in a pod spec: volumes first, then environment variables. */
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

    /** Those without which the pod does not start. The kubelet ignores a volume that no container mounts. */
    public static Stream<ConfigReference> required(Yaml podSpec) {
        var mounted = PodTemplates.allContainers(podSpec)
                .flatMap(container -> container.listAt("volumeMounts").stream())
                .map(mount -> mount.textAt("name"))
                .toList();
        return in(podSpec, volume -> mounted.contains(volume.textAt("name"))).filter(one -> !one.optional());
    }

    private static Stream<ConfigReference> read(Yaml source, boolean projected) {
        return Stream.of("configMap", "configMapRef", "configMapKeyRef", "secret", "secretRef", "secretKeyRef")
                .flatMap(field -> source.scalarAt(field, "secretName").or(() -> source.scalarAt(field, "name")).stream()
                        .map(name -> new ConfigReference(field, name, source.isTrue(field, "optional"), projected)));
    }

    /** Either {@code ConfigMap} or {@code Secret}. */
    public String kind() {
        return field.startsWith("secret") ? "Secret" : "ConfigMap";
    }
}
