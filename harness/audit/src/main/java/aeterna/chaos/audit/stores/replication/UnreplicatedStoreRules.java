package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for the pods of a data store that share a Service but not their data. */
public final class UnreplicatedStoreRules {
    private UnreplicatedStoreRules() {}

    /** Several Redis, Valkey, KeyDB or Dragonfly pods behind one Service without replication. */
    public static final Rule UNREPLICATED_CACHES = new Rule(
            "caches-apart",
            Severity.ERROR,
            "Each connection sees the data of one instance only, so sessions, locks and tokens appear and disappear at random.",
            "Configure replication and route the Service to the primary only, as Sentinel and the Dragonfly operator do.",
            "https://www.dragonflydb.io/docs/managing-dragonfly/high-availability",
            "CachePrimaryLossScenario",
            Rule.forEach(Manifests::podControllers, UnreplicatedStoreRules::unreplicatedCaches));

    /** Several database or broker pods behind one Service without replication. */
    public static final Rule UNREPLICATED_DATABASES = new Rule(
            "databases-apart",
            Severity.ERROR,
            "Each connection sees the data of one instance only, so acknowledged writes appear and disappear at random.",
            "Run one replica, or set up the store's own replication, for example with its operator.",
            "https://kubernetes.io/docs/tasks/run-application/run-replicated-stateful-application/",
            WorkloadCheck.of(UnreplicatedStoreRules::unreplicatedDatabases));

    /**
     * A store that runs standalone by default.
     *
     * @param stockImages the images that contain no configuration of their own
     * @param replication matches any setting that joins its instances
     */
    private record Standalone(DataStore store, Set<String> stockImages, Pattern replication) {
        Standalone(DataStore store, String replication, String... stockImages) {
            this(store, Set.of(stockImages), Pattern.compile(replication, Pattern.CASE_INSENSITIVE));
        }
    }

    private static final Standalone CACHE = new Standalone(
            DataStore.REDIS,
            "replicaof|slaveof|replication_mode|cluster[-_](enabled|mode)|sentinel|active-replica",
            "dragonfly",
            "redis",
            "valkey",
            "keydb");

    private static final List<Standalone> DATABASES = List.of(
            new Standalone(
                    DataStore.POSTGRESQL,
                    "replicat|standby|primary|master|basebackup|patroni|spilo|repmgr|stolon|autoctl|timescaledb-ha",
                    "postgres",
                    "postgresql"),
            new Standalone(
                    DataStore.MYSQL,
                    "replicat|primary|master|wsrep|galera|xtra(db|backup)|server[-_]id",
                    "mysql",
                    "mariadb"),
            new Standalone(DataStore.MONGODB, "replSet|replica[-_]?set|mongos\\b", "mongo", "mongodb"),
            new Standalone(DataStore.RABBITMQ, "cluster|peer_discovery", "rabbitmq"),
            new Standalone(DataStore.NATS, "cluster|routes|leaf|gateway", "nats"),
            new Standalone(DataStore.ETCD, "initial[-_]cluster|discovery", "etcd"));

    private static void unreplicatedCaches(PodController pods, Manifests manifests, Findings findings) {
        look(CACHE, "caches", pods, manifests, findings.unless(script(pods, CACHE.store())));
    }

    private static void unreplicatedDatabases(PodController pods, Manifests manifests, Findings findings) {
        // Pods with one claim have the same files, which is another problem.
        if (pods.replicas() < 2 || PodClaims.names(pods.pod()).findAny().isPresent()) {
            return;
        }
        var store = DataStore.in(pods.object());
        for (var known : DATABASES) {
            if (store.equals(Optional.of(known.store()))) {
                var doubt = script(pods, known.store()).or(() -> initContainer(pods, known.store()));
                look(known, known.store().label() + " servers", pods, manifests, findings.unless(doubt));
            }
        }
    }

    private static void look(
            Standalone known, String plural, PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() < 2
                || !pods.isLongRunning()
                || pods.containers().stream().noneMatch(known.store()::runsIn)
                || known.replication().matcher(pods.pod().scalarText()).find()
                || pods.config().contains(known.replication())) {
            return;
        }
        manifests.selecting("Service", pods).stream()
                .filter(service -> !Backends.isHeadless(service) && leadsTo(known.store(), service, pods))
                // An operator may choose the primary by a label.
                .filter(service -> pods.labels()
                        .entrySet()
                        .containsAll(service.textsAt("spec", "selector").entrySet()))
                .findFirst()
                .ifPresent(service -> findings.counting(pods)
                        .unless(pods.config().doubt())
                        // A rebuilt image can contain its own configuration.
                        .atMost(
                                Severity.WARNING,
                                pods.containers().stream()
                                        .map(Containers::imageName)
                                        .noneMatch(known.stockImages()::contains))
                        .at(
                                pods.object().atOrSelf("spec", "replicas"),
                                pods.id(),
                                "Service " + KubeObjects.displayName(service) + " balances over " + pods.replicas()
                                        + " " + plural + " that are not configured to replicate"));
    }

    /** False for a store that is a sidecar of the application behind the Service. */
    private static boolean leadsTo(DataStore store, Yaml service, PodController pods) {
        var ports = Stream.concat(
                        Stream.of(Integer.toString(store.port())),
                        pods.containers().stream()
                                .filter(store::runsIn)
                                .flatMap(container -> container.at("ports").stream())
                                .flatMap(declared -> declared.scalarText().lines()))
                .toList();
        return service.listAt("spec", "ports").stream().map(Backends::target).anyMatch(ports::contains);
    }

    private static Optional<String> script(PodController pods, DataStore store) {
        return pods.containers().stream()
                .filter(container -> container
                                .at("command")
                                .filter(command -> command.scalarText().contains(".sh"))
                                .isPresent()
                        && store.runsIn(container))
                .findFirst()
                .map(container -> "a start script may set up replication");
    }

    private static Optional<String> initContainer(PodController pods, DataStore store) {
        return pods.pod().listAt("initContainers").stream()
                .filter(store::runsIn)
                .findFirst()
                .map(container -> "init container " + Backends.name(container) + " may set up replication");
    }
}
