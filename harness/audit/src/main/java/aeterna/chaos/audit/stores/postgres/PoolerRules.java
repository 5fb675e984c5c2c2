package aeterna.chaos.audit.stores.postgres;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.OpalServers;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.NamespaceIndex;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.PostgresSettings;
import aeterna.chaos.yaml.Yaml;
import java.util.regex.Pattern;

/** The rules for CloudNativePG's Poolers. */
public final class PoolerRules {
    private PoolerRules() {}

    /** A replicated application that connects to CloudNativePG without a Pooler. */
    public static final Rule NO_POOLER = new Rule(
            "no-pooler",
            Severity.INFO,
            "After a failover, all clients reconnect at once, and a busy database can run out of connections.",
            "Add a Pooler with two instances, and connect the application to it. CloudNativePG does not create one by default.",
            PostgresCluster.DOCS + "connection_pooling/",
            "PoolerLossScenario",
            PoolerRules::noPooler);

    private static final Pattern PRIMARY = Pattern.compile("(?<![\\w-])([\\w-]{1,63})-rw\\b");

    private static void noPooler(Manifests manifests, Findings findings) {
        var clusters = PostgresCluster.of(manifests);
        if (clusters.isEmpty()) {
            return;
        }
        var clients = new NamespaceIndex<PodController>();
        manifests.podControllers().stream()
                .filter(pods -> pods.replicas() > 1)
                .forEach(pods -> PRIMARY.matcher(pods.pod().scalarText())
                        .results()
                        .forEach(host -> clients.add(host.group(1), pods.object(), pods)));
        for (var cluster : clusters) {
            if (manifests
                    .usersOf(cluster.object(), OperatorKind.CNPG_POOLER)
                    .findAny()
                    .isEmpty()) {
                clients.get(cluster.name(), cluster.object())
                        .findFirst()
                        .ifPresent(pods -> findings.at(
                                cluster.object(),
                                cluster.id(),
                                "the " + pods.replicas() + " pods of " + pods.name() + " connect without a Pooler"));
            }
        }
    }

    /** A CloudNativePG Pooler with one instance. */
    public static final Rule SINGLE_POOLER = new Rule(
            "single-pooler",
            Severity.WARNING,
            "Each restart, rollout or node failure disconnects all clients from a healthy database.",
            "Run at least two instances on different nodes, and add a PodDisruptionBudget for them.",
            PostgresCluster.DOCS + "connection_pooling/",
            "PoolerLossScenario",
            Rule.forKind(OperatorKind.CNPG_POOLER, PoolerRules::singlePooler));

    private static void singlePooler(Yaml pooler, Manifests manifests, Findings findings) {
        if (manifests.replicas(pooler) < 2) {
            findings.at(
                    pooler.atOrSelf("spec", "instances"),
                    KubeObjects.id(pooler),
                    "all clients connect through one pod");
        }
    }

    /** A CloudNativePG cluster with a long smart shutdown behind a Pooler. */
    public static final Rule SHUTDOWN_WAITS_FOR_POOLER = new Rule(
            "shutdown-waits-for-pooler",
            Severity.WARNING,
            "Each time the primary's pod stops, writes are unavailable until the smart shutdown times out.",
            "Set smartShutdownTimeout: 0. The pooler keeps its client connections, so clients only see a short pause.",
            PostgresCluster.DOCS + "instance_manager/#shutdown-control",
            "NodeDrainScenario",
            Rule.forEach(PostgresCluster::of, PoolerRules::shutdownWaitsForPooler));

    /** In seconds; short enough not to delay a failover much. */
    private static final int MAX_SMART_SHUTDOWN = 10;

    private static void shutdownWaitsForPooler(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var waits = cluster.settings().smartShutdown().toSeconds();
        var poolers = manifests.usersOf(cluster.object(), OperatorKind.CNPG_POOLER);
        if (waits > MAX_SMART_SHUTDOWN && poolers.findAny().isPresent()) {
            findings.at(
                    cluster.place("smartShutdownTimeout"),
                    cluster.id(),
                    "the primary waits " + waits
                            + " s for clients to disconnect, and the pooler keeps its connections open",
                    "spec: {smartShutdownTimeout: 0}");
        }
    }

    /** A Pooler whose server_login_retry is longer than 5 seconds. */
    public static final Rule LONG_POOLER_LOGIN_RETRY = new Rule(
            "pooler-retries-late",
            Severity.INFO,
            "After a failover, clients can wait that much longer than the database needs.",
            "Set server_login_retry to 1 and server_connect_timeout to 3 or 4 seconds.",
            "https://www.pgbouncer.org/config.html#server_login_retry",
            "PostgresPrimaryLossScenario",
            Rule.forKind(OperatorKind.CNPG_POOLER, PoolerRules::longPoolerLoginRetry));

    /** Seconds. */
    private static final int MAX_LOGIN_RETRY = 5;

    private static void longPoolerLoginRetry(Yaml pooler, Manifests manifests, Findings findings) {
        var pause = PostgresSettings.poolerTimer(pooler, "server_login_retry").toSeconds();
        if (pause > MAX_LOGIN_RETRY) {
            findings.at(
                    pooler.atOrSelf("spec", "pgbouncer", "parameters", "server_login_retry"),
                    KubeObjects.id(pooler),
                    "PgBouncer waits " + pause
                            + " s after a failed login before it tries the new primary (server_login_retry)",
                    "spec: {pgbouncer: {parameters: {server_login_retry: \"1\", server_connect_timeout: \"4\"}}}");
        }
    }

    /** A CloudNativePG Pooler without a preStop delay. */
    public static final Rule POOLER_WITHOUT_PRE_STOP = new Rule(
            "pooler-drops-clients",
            Severity.INFO,
            "Each rollout or drain of a pooler can refuse new connections for a second or two.",
            "Give the pgbouncer container in the template a preStop hook that sleeps 5 s.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination",
            "PoolerLossScenario",
            Rule.forKind(OperatorKind.CNPG_POOLER, PoolerRules::poolerWithoutPreStop));

    private static void poolerWithoutPreStop(Yaml pooler, Manifests manifests, Findings findings) {
        var waits =
                PodTemplates.containers(pooler).stream().anyMatch(container -> container.has("lifecycle", "preStop"));
        if (!waits) {
            findings.at(
                    pooler.atOrSelf("spec", "template"),
                    KubeObjects.id(pooler),
                    "PgBouncer stops listening while the Service still routes to it",
                    "spec: {template: {spec: {containers: [{name: pgbouncer, lifecycle: {preStop: {sleep:"
                            + " {seconds: 5}}}}]}}}");
        }
    }

    /** OPAL servers that use LISTEN through a pooler in transaction mode. */
    public static final Rule LISTENS_THROUGH_POOLER = new Rule(
            "listens-through-pooler",
            Severity.ERROR,
            "Notifications are not delivered, so OPAL's servers miss each other's updates.",
            "Connect listeners to the -rw Service directly, or to a Pooler with poolMode: session.",
            "https://www.pgbouncer.org/features.html",
            "OpalServerLossScenario",
            Rule.forEach(OpalServers::of, PoolerRules::listensThroughPooler));

    private static final Pattern HOST = Pattern.compile("postgres\\w*://(?:[^/]*@)?([\\w-]+)");

    private static void listensThroughPooler(OpalServers servers, Manifests manifests, Findings findings) {
        servers.backbone()
                .ifPresent(backbone -> HOST.matcher(backbone.textAt().orElse(""))
                        .results()
                        .flatMap(host -> manifests
                                .named(
                                        Manifests.type(OperatorKind.CNPG_POOLER),
                                        host.group(1),
                                        KubeObjects.namespace(servers.pods().object()))
                                .stream())
                        .filter(pooler -> pooler.is("transaction", "spec", "pgbouncer", "poolMode"))
                        .forEach(pooler -> findings.at(
                                backbone,
                                servers.id(),
                                "the servers listen through " + KubeObjects.id(pooler)
                                        + ", whose poolMode is transaction")));
    }
}
