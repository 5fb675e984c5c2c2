package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.NamespaceIndex;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PostgreSQL cluster that CloudNativePG runs, with what the operator takes where its resource says nothing.
 *
 * @param object the resource
 * @param id such as {@code Cluster/db}
 * @param spec what is wanted of it
 */
record PostgresCluster(Yaml object, String id, Yaml spec) {
    static final String GROUP = "postgresql.cnpg.io";

    /** Where the operator's documentation is. */
    static final String DOCS = "https://cloudnative-pg.io/docs/1.30/";

    /** Within how many seconds the HA page promises that a standby has taken over. */
    static final int PROMISED = 30;

    /** After how many seconds Kubernetes notices a silent node, when its timers are set as short as they go. */
    static final int SILENT_NODE_NOTICED = 12;

    /** What each failover takes beside its timers, in seconds: asking a silent instance, promoting, telling the Service. */
    static final int WORK = 6;

    static List<PostgresCluster> of(Manifests manifests) {
        return manifests.ofKind(GROUP, "Cluster").stream()
                .flatMap(object ->
                        object.at("spec").stream().map(spec -> new PostgresCluster(object, Manifests.id(object), spec)))
                .toList();
    }

    String name() {
        return Manifests.name(object);
    }

    /** The value of a setting, else the place where it would stand. */
    Yaml place(String... path) {
        return spec.at(path).orElse(object);
    }

    int instances() {
        return spec.numberAt("instances").orElse(1);
    }

    /** Only one that takes writes has anything to acknowledge. */
    boolean takesWrites() {
        return spec.textAt("replica", "enabled").filter("true"::equals).isEmpty();
    }

    /** How commits wait for standbys; empty when they do not. */
    Optional<Yaml> synchronous() {
        return spec.at("postgresql", "synchronous");
    }

    /** How many standbys confirm each commit. */
    int confirming() {
        return synchronous().flatMap(sync -> sync.numberAt("number")).orElse(0);
    }

    /** After how many seconds another instance may take over from a primary that did not say goodbye. */
    int lease() {
        var retry = Math.max(1, seconds(2, "primaryLease", "retryPeriodSeconds"));
        return (seconds(15, "primaryLease", "leaseDurationSeconds") + retry - 1) / retry * retry;
    }

    int seconds(int otherwise, String... path) {
        return spec.numberAt(path).orElse(otherwise);
    }

    /** What PostgreSQL is told beside the resource's own settings. */
    Optional<String> parameter(String name) {
        return spec.textAt("postgresql", "parameters", name);
    }

    /** Whether queries of the cluster's own may give a metric: those that are not among the manifests may give any. */
    boolean mayQuery(Manifests manifests, String metric) {
        return metric.startsWith("cnpg_")
                && Stream.of("ConfigMap", "Secret")
                        .flatMap(kind -> spec.listAt("monitoring", "customQueries" + kind).stream()
                                .map(reference -> ConfigTexts.referenced(
                                        manifests, kind, reference, Manifests.namespace(object))))
                        .anyMatch(text -> text.map(queries -> ConfigTexts.documents(queries, "query:").stream()
                                        .filter(Yaml::isMapping)
                                        .flatMap(all -> all.map().keySet().stream())
                                        .anyMatch(name -> metric.startsWith("cnpg_" + name + "_")))
                                .orElse(true));
    }

    /** The Poolers or ScheduledBackups that refer to this cluster. */
    Stream<Yaml> users(Manifests manifests, String kind) {
        return manifests.once(Users.class, Users::of).index().get(kind + "/" + name(), object);
    }

    private record Users(NamespaceIndex<Yaml> index) {
        static Users of(Manifests manifests) {
            var index = new NamespaceIndex<Yaml>();
            Stream.of("Pooler", "ScheduledBackup")
                    .forEach(kind -> manifests
                            .ofKind(GROUP, kind)
                            .forEach(user -> index.add(
                                    kind + "/"
                                            + user.textAt("spec", "cluster", "name")
                                                    .orElse(""),
                                    user,
                                    user)));
            return new Users(index);
        }
    }

    /** The workload that the operator creates for it. */
    Optional<PodController> pods(Manifests manifests) {
        return manifests
                .podControllersNamed(name(), Manifests.namespace(object))
                .filter(pods -> name().equals(pods.labels().get("cnpg.io/cluster"))
                        && pods.kind().equals("StatefulSet"))
                .findFirst();
    }

    /** Whether one standby's confirmation can be required without stopping writes when a standby or a zone is lost. */
    boolean canAffordConfirmation(Manifests manifests) {
        return instances() > 2
                && pods(manifests)
                        .filter(pods ->
                                pods.mostInOneZone(manifests.topology()) == 1 && pods.places(manifests.topology()) > 2)
                        .isPresent();
    }

    /** The cluster that a Pooler or a backup refers to. */
    static Optional<Yaml> usedBy(Yaml user, Manifests manifests) {
        return manifests.named(
                GROUP + " Cluster", user.textAt("spec", "cluster", "name").orElse(""), Manifests.namespace(user));
    }
}
