package aeterna.chaos.audit.stores.settings;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PostgresSettings;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A CloudNativePG cluster under audit.
 *
 * @param object the resource
 * @param id such as {@code Cluster/db}
 * @param spec its spec
 */
public record PostgresCluster(Yaml object, String id, Yaml spec) {

    /** Where the operator's documentation is. */
    public static final String DOCS = "https://cloudnative-pg.io/docs/1.30/";

    /** The failover time in Aeterna's HA requirements, in seconds. */
    public static final int PROMISED = 30;

    /** The seconds until Kubernetes detects a failed node, with the shortest possible timers. */
    public static final int SILENT_NODE_NOTICED = 12;

    /** The seconds of work in a failover: querying the failed instance, promoting a standby and updating the Service. */
    public static final int WORK = 6;

    public static List<PostgresCluster> of(Manifests manifests) {
        return manifests.ofKind(OperatorKind.CNPG_CLUSTER).stream()
                .flatMap(object -> object.at("spec").stream()
                        .map(spec -> new PostgresCluster(object, KubeObjects.id(object), spec)))
                .toList();
    }

    public String name() {
        return KubeObjects.displayName(object);
    }

    /** The position of a setting, or of the resource if the setting is missing. */
    public Yaml place(String... path) {
        return spec.at(path).orElse(object);
    }

    public PostgresSettings settings() {
        return new PostgresSettings(object);
    }

    public int instances() {
        return settings().instances();
    }

    /** False for a replica cluster. */
    public boolean takesWrites() {
        return !spec.isTrue("replica", "enabled");
    }

    /** How commits wait for standbys; empty when they do not. */
    public Optional<Yaml> synchronous() {
        return spec.at("postgresql", "synchronous");
    }

    /** The seconds until another instance can take the lease of a crashed primary. */
    public long lease() {
        var retry = Math.max(1, settings().leaseRetry().toSeconds());
        return (settings().lease().toSeconds() + retry - 1) / retry * retry;
    }

    /** The volume that holds the WAL. */
    public Optional<Yaml> walVolume() {
        return spec.at("walStorage").or(() -> spec.at("storage"));
    }

    /** An entry of {@code postgresql.parameters}. */
    public Optional<String> parameter(String name) {
        return spec.textAt("postgresql", "parameters", name);
    }

    /** Whether a custom query may export the metric. Queries that are not in the input may export any metric. */
    public boolean mayQuery(Manifests manifests, String metric) {
        return metric.startsWith("cnpg_")
                && Stream.of("ConfigMap", "Secret")
                        .flatMap(kind -> spec.listAt("monitoring", "customQueries" + kind).stream()
                                .map(reference -> ConfigTexts.referenced(
                                        manifests, kind, reference, KubeObjects.namespace(object))))
                        .anyMatch(text -> text.map(queries -> ConfigTexts.documents(queries, "query:").stream()
                                        .filter(Yaml::isMapping)
                                        .flatMap(all -> all.map().keySet().stream())
                                        .anyMatch(name -> metric.startsWith("cnpg_" + name + "_")))
                                .orElse(true));
    }

    /** The workload that the operator creates for it. */
    public Optional<PodController> pods(Manifests manifests) {
        return manifests.workload(object);
    }

    /** Whether one standby's confirmation can be required without stopping writes when a standby or a zone is lost. */
    public boolean canAffordConfirmation(Manifests manifests) {
        return instances() > 2
                && pods(manifests)
                        .filter(pods -> pods.maxPodsPerZone(manifests.topology()) == 1
                                && pods.maxSchedulable(manifests.topology()) > 2)
                        .isPresent();
    }

    /** The cluster that a Pooler or a backup refers to. */
    public static Optional<Yaml> usedBy(Yaml user, Manifests manifests) {
        return manifests.named(
                Manifests.type(OperatorKind.CNPG_CLUSTER), clusterName(user), KubeObjects.namespace(user));
    }

    /** The name by which a Pooler or a backup refers to its cluster. */
    public static String clusterName(Yaml user) {
        return user.textAt("spec", "cluster", "name").orElse("");
    }
}
