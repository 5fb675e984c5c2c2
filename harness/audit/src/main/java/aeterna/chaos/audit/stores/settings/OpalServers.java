package aeterna.chaos.audit.stores.settings;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.ContainerVariable;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Pods that run OPAL's server.
 *
 * @param pods their workload
 */
public record OpalServers(PodController pods) {
    private static final String BACKBONE = "OPAL_BROADCAST_URI";

    /** Only a server reads these. */
    private static final Set<String> SETTINGS =
            Set.of(BACKBONE, "OPAL_POLICY_REPO_URL", "OPAL_REPO_WATCHER_ENABLED", "OPAL_DATA_CONFIG_SOURCES");

    public static List<OpalServers> of(Manifests manifests) {
        return manifests.podControllers().stream()
                .filter(pods -> pods.containers().stream().anyMatch(OpalServers::isServer))
                .map(OpalServers::new)
                .toList();
    }

    private static boolean isServer(Yaml container) {
        return container.textAt("image").orElse("").contains("opal-server")
                || container.listAt("env").stream()
                        .anyMatch(variable ->
                                SETTINGS.contains(variable.textAt("name").orElse("")));
    }

    public String id() {
        return pods.id();
    }

    /** The setting of the broadcast channel between the servers. */
    public Optional<Yaml> backbone() {
        return pods.variable(BACKBONE).map(variable -> variable.value().orElse(variable.entry()));
    }

    /** True when a ConfigMap or Secret as a whole is part of the environment. */
    public boolean takesMoreFromElsewhere() {
        return pods.containers().stream().anyMatch(container -> container.has("envFrom"));
    }

    /** The number of worker processes, each of which has its own clients. */
    public int processes() {
        return pods.replicas()
                * pods.variable("UVICORN_NUM_WORKERS")
                        .flatMap(ContainerVariable::value)
                        .flatMap(Yaml::numberAt)
                        .orElse(1);
    }
}
