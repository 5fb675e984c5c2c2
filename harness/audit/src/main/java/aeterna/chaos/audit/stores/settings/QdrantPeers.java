package aeterna.chaos.audit.stores.settings;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.ContainerVariable;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Pods that run Qdrant.
 *
 * @param pods their workload
 * @param values Helm values from which a chart generates their configuration file
 */
public record QdrantPeers(PodController pods, List<Yaml> values) {
    public static final String DEPLOYMENT = "https://qdrant.tech/documentation/guides/distributed_deployment/";

    private static final String PREFIX = "QDRANT__";

    public static List<QdrantPeers> of(Manifests manifests) {
        var values = manifests.settings().stream()
                .flatMap(document -> document.at("qdrant", "config").stream())
                .toList();
        return manifests.podControllers().stream()
                .filter(pods ->
                        pods.isLongRunning() && pods.containers().stream().anyMatch(QdrantPeers::isQdrant))
                .map(pods -> new QdrantPeers(pods, values))
                .toList();
    }

    private static boolean isQdrant(Yaml container) {
        return DataStore.QDRANT.runsIn(container)
                || container.listAt("env").stream()
                        .anyMatch(variable -> variable.textAt("name").orElse("").startsWith(PREFIX));
    }

    public String id() {
        return pods.id();
    }

    /** A setting such as {@code cluster, enabled}, from the environment or from a file that the pods read. */
    public Optional<Yaml> setting(String... path) {
        var name = PREFIX + String.join("__", path).toUpperCase(Locale.ROOT);
        return pods.variable(name)
                .flatMap(ContainerVariable::value)
                .or(() -> Stream.concat(
                                values.stream(),
                                pods.config().texts().stream()
                                        .flatMap(text -> ConfigTexts.documents(text, path[0] + ":").stream()))
                        .flatMap(document -> document.at(path).stream())
                        .findFirst());
    }

    /** A numeric setting, or Qdrant's default. */
    public int number(int otherwise, String... path) {
        return setting(path).flatMap(Yaml::numberAt).orElse(otherwise);
    }
}
