package aeterna.chaos.audit.stores.postgres;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.replication.KafkaReplicas;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for replication to CloudNativePG's standbys. */
public final class StandbyRules {
    private StandbyRules() {}

    /** Synchronous replication that needs every standby, or every replica of a Kafka topic. */
    public static final Rule ALL_STANDBYS_SYNCHRONOUS = new Rule(
            "writes-stop",
            Severity.ERROR,
            "The restart, upgrade or failure of one standby stops all writes until it is back.",
            "Require fewer confirmations than there are standbys, such as one of two.",
            PostgresCluster.DOCS + "replication/#required-data-durability",
            "PostgresStandbyLossScenario",
            (manifests, findings) -> {
                allStandbysSynchronous(manifests, findings);
                KafkaReplicas.check(manifests, findings);
            });

    private static void allStandbysSynchronous(Manifests manifests, Findings findings) {
        for (var cluster : PostgresCluster.of(manifests)) {
            var confirming = cluster.settings().confirming();
            var standbys = cluster.settings().standbys();
            if (cluster.settings().needsEveryStandby()) {
                findings.unless(cluster.pods(manifests).flatMap(PodController::replicasDoubt))
                        .at(
                                cluster.place("postgresql", "synchronous", "number"),
                                cluster.id(),
                                "each commit waits for " + confirming + " of " + standbys + " standbys",
                                Optional.of(
                                                confirming == 1
                                                        ? "spec: {instances: 3}"
                                                        : "spec: {postgresql: {synchronous: {number: "
                                                                + Math.max(1, standbys - 1) + "}}}")
                                        .filter(patch -> confirming == 1
                                                ? cluster.instances() < 3
                                                        && cluster.pods(manifests)
                                                                .filter(pods ->
                                                                        pods.maxSchedulable(manifests.topology()) >= 3)
                                                                .isPresent()
                                                : standbys > 1));
            }
        }
    }

    /** A hand-written synchronous_standby_names in a CloudNativePG cluster. */
    public static final Rule MANUAL_STANDBY_NAMES = new Rule(
            "standby-names-by-hand",
            Severity.ERROR,
            "The operator rejects the Cluster. If the list does reach PostgreSQL, commits wait indefinitely for standbys"
                    + " that do not exist.",
            "Set the number of confirming standbys under postgresql.synchronous. The operator maintains the names.",
            PostgresCluster.DOCS + "replication/#synchronous-replication",
            "PostgresStandbyLossScenario",
            Rule.forEach(PostgresCluster::of, StandbyRules::manualStandbyNames));

    private static final Pattern STANDBY_LIST =
            Pattern.compile("(?i)(?:(?:any|first)\\s+)?(\\d{1,4})\\s*\\(([^)]*)\\)");
    private static final String SYNCHRONOUS_PATCH =
            "spec: {postgresql: {parameters: {synchronous_standby_names: null}, synchronous: {method: any, number:"
                    + " 1}}}";

    private static void manualStandbyNames(PostgresCluster cluster, Manifests manifests, Findings findings) {
        Stream.of(
                        cluster.spec().at("postgresql", "parameters", "synchronous_standby_names"),
                        cluster.spec().at("postgresql", "synchronous_standby_names"))
                .flatMap(Optional::stream)
                .forEach(names -> findings.at(
                        names,
                        cluster.id(),
                        "CloudNativePG rejects synchronous_standby_names"
                                + explainStandbyNames(cluster, names.textAt().orElse("")),
                        Optional.of(SYNCHRONOUS_PATCH)
                                .filter(patch -> cluster.instances() > 2
                                        && cluster.parameter("synchronous_standby_names")
                                                .isPresent())));
    }

    /** How PostgreSQL would interpret the value. */
    private static String explainStandbyNames(PostgresCluster cluster, String text) {
        var list = STANDBY_LIST.matcher(text);
        if (!list.find()) {
            return "";
        }
        var names = Stream.of(list.group(2).split(",", -1))
                .map(name -> name.replace('"', ' ').strip())
                .filter(name -> !name.isEmpty())
                .toList();
        var strangers = names.stream()
                .filter(name -> !name.equals("*") && !name.matches(Pattern.quote(cluster.name()) + "-\\d+"))
                .toList();
        return (strangers.isEmpty() ? "" : ", no instance is named " + String.join(" or ", strangers))
                + (Integer.parseInt(list.group(1)) < names.size()
                        ? ""
                        : ", and each commit would wait for " + list.group(1) + " of " + names.size());
    }

    /** A CloudNativePG cluster that acknowledges commits before a standby has them. */
    public static final Rule ASYNCHRONOUS_COMMITS = new Rule(
            "acknowledged-alone",
            Severity.WARNING,
            "A failover can lose the latest writes, although clients saw them succeed.",
            "Run three instances in three zones, and let one standby confirm each commit: postgresql.synchronous with"
                    + " method: any and number: 1.",
            PostgresCluster.DOCS + "replication/#synchronous-replication",
            "PostgresPrimaryLossScenario",
            Rule.forEach(PostgresCluster::of, StandbyRules::asynchronousCommits));

    private static final Set<String> LOCAL_COMMIT = Set.of("off", "local", "false", "no", "0");

    private static void asynchronousCommits(PostgresCluster cluster, Manifests manifests, Findings findings) {
        if (cluster.instances() > 1 && cluster.takesWrites()) {
            var none = cluster.synchronous().isEmpty()
                    && cluster.spec().numberAt("maxSyncReplicas").orElse(0) == 0;
            var commit = cluster.parameter("synchronous_commit").filter(LOCAL_COMMIT::contains);
            if (none) {
                findings.at(
                        cluster.place("postgresql"),
                        cluster.id(),
                        "replication is asynchronous",
                        Optional.of("spec: {postgresql: {synchronous: {method: any, number: 1, failoverQuorum: true}"
                                        + (cluster.parameter("wal_receiver_timeout")
                                                        .isEmpty()
                                                ? ", parameters: {wal_receiver_timeout: 60s}"
                                                : "")
                                        + "}}")
                                .filter(patch -> cluster.canAffordConfirmation(manifests)));
            } else if (commit.isPresent()) {
                findings.at(
                        cluster.place("postgresql", "parameters", "synchronous_commit"),
                        cluster.id(),
                        "synchronous_commit is " + commit.get() + ", so commits do not wait for a standby",
                        "spec: {postgresql: {parameters: {synchronous_commit: \"on\"}}}");
            }
        }
    }

    /** Synchronous replication in CloudNativePG without failoverQuorum. */
    public static final Rule LAGGING_STANDBY_PROMOTED = new Rule(
            "lagging-standby-promoted",
            Severity.WARNING,
            "If the primary and the standby that confirmed its last writes fail together, a standby without"
                    + " these writes can be promoted.",
            "Set postgresql.synchronous.failoverQuorum: true. The operator then promotes only a standby"
                    + " that has every confirmed write.",
            PostgresCluster.DOCS + "failover/#failover-quorum-quorum-based-failover",
            "ZoneOutageScenario",
            Rule.forEach(PostgresCluster::of, StandbyRules::laggingStandbyPromoted));

    private static void laggingStandbyPromoted(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var confirming = cluster.settings().confirming();
        var asks = cluster.spec()
                .at("postgresql", "synchronous", "failoverQuorum")
                .or(() -> cluster.object().at("metadata", "annotations", "alpha.cnpg.io/failoverQuorum"))
                .filter(Yaml::isTrue);
        if (confirming > 0 && confirming < cluster.instances() - 1 && asks.isEmpty()) {
            findings.at(
                    cluster.place("postgresql", "synchronous"),
                    cluster.id(),
                    "only " + confirming + " of " + (cluster.instances() - 1)
                            + " standbys must have the latest commits, but any standby can be promoted",
                    "spec: {postgresql: {synchronous: {failoverQuorum: true}}}");
        }
    }

    /** A zone that can hold the primary and all standbys that confirmed its last commits. */
    public static final Rule SYNCHRONOUS_STANDBYS_IN_ONE_ZONE = new Rule(
            "zone-takes-confirmer",
            Severity.WARNING,
            "If that zone fails, either no instance is promoted until it returns, or the promoted instance lacks acknowledged writes.",
            "Spread the instances over more zones, or require as many confirmations as one zone can hold instances.",
            PostgresCluster.DOCS + "failover/#failover-quorum-quorum-based-failover",
            "ZoneOutageScenario",
            Rule.forEach(PostgresCluster::of, StandbyRules::synchronousStandbysInOneZone));

    private static void synchronousStandbysInOneZone(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var confirming = cluster.settings().confirming();
        cluster.pods(manifests).stream()
                .mapToInt(made -> made.maxPodsPerZone(manifests.topology()))
                // Another rule reports a zone that holds half of the instances.
                .filter(lost -> confirming > 0 && lost > confirming && 2 * lost < cluster.instances())
                .findFirst()
                .ifPresent(lost -> findings.at(
                        cluster.place("postgresql", "synchronous", "number"),
                        cluster.id(),
                        "one zone can hold " + lost + " of " + cluster.instances()
                                + " instances, and only the primary and " + confirming
                                + " more must have the latest commits",
                        "spec: {postgresql: {synchronous: {number: " + lost + "}}}"));
    }

    /** Replication slots without max_slot_wal_keep_size in a CloudNativePG cluster. */
    public static final Rule UNLIMITED_SLOT_WAL = new Rule(
            "lost-standby-fills-disk",
            Severity.INFO,
            "A standby that is down for a long time fills the primary's disk with WAL, and then all writes stop.",
            "Set max_slot_wal_keep_size to the space that the volume can spare. A standby that falls"
                    + " further behind must be cloned again.",
            PostgresCluster.DOCS + "replication/#capping-the-wal-size-retained-for-replication-slots",
            "DiskFullScenario",
            Rule.forEach(PostgresCluster::of, StandbyRules::unlimitedSlotWal));

    /** A quarter of the volume that holds the WAL. */
    private static Optional<String> slotWalLimit(PostgresCluster cluster) {
        return cluster.walVolume()
                .flatMap(volume -> volume.textAt("size"))
                .filter(size -> size.matches("[1-9]\\d{0,4}Gi"))
                .map(size -> Integer.parseInt(size.replace("Gi", "")) * 256 + "MB");
    }

    private static void unlimitedSlotWal(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var slots = !cluster.spec().isFalse("replicationSlots", "highAvailability", "enabled");
        var limit = cluster.parameter("max_slot_wal_keep_size").orElse("-1");
        if (cluster.instances() > 1 && slots && limit.equals("-1")) {
            findings.at(
                    cluster.place("postgresql", "parameters", "max_slot_wal_keep_size"),
                    cluster.id(),
                    "the primary keeps unlimited WAL for a standby that is down",
                    slotWalLimit(cluster)
                            .map(size -> "spec: {postgresql: {parameters: {max_slot_wal_keep_size: " + size + "}}}"));
        }
    }
}
