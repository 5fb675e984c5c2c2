package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.OpalServers;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.audit.stores.settings.QdrantPeers;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.yaml.Yaml;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules for data that is copied too rarely or too often. */
public final class DataCopyRules {
    private DataCopyRules() {}

    /** A Qdrant or Strimzi Kafka cluster whose default replication factor is 1. */
    public static final Rule REPLICATION_FACTOR_OF_ONE = new Rule(
            "one-copy",
            Severity.WARNING,
            "Data that is created with the default is unavailable while its pod is down, and is lost with that pod's disk.",
            "Set the default to 2 or 3: storage.collection.replication_factor in Qdrant, default.replication.factor in Kafka.",
            QdrantPeers.DEPLOYMENT,
            "QdrantPeerLossScenario",
            DataCopyRules::replicationFactorOfOne);

    private static void lookAtKafka(Yaml kafka, Manifests manifests, Findings findings) {
        var brokers = KafkaReplicas.brokers(kafka, manifests);
        var factor = kafka.at("spec", "kafka", "config", "default.replication.factor");
        if (brokers > 1 && factor.flatMap(Yaml::textAt).orElse("1").equals("1")) {
            findings.at(
                    factor.orElse(kafka),
                    KubeObjects.id(kafka),
                    "topics have one replica on " + brokers + " brokers, unless a client requests more");
        }
    }

    private static void replicationFactorOfOne(Manifests manifests, Findings findings) {
        manifests.ofKind(OperatorKind.KAFKA).forEach(kafka -> lookAtKafka(kafka, manifests, findings));
        for (var qdrant : QdrantPeers.of(manifests)) {
            if (qdrant.pods().replicas() > 1 && qdrant.number(1, "storage", "collection", "replication_factor") < 2) {
                findings.at(
                        qdrant.setting("storage", "collection", "replication_factor")
                                .orElse(qdrant.pods().object()),
                        qdrant.id(),
                        "collections have one replica per shard, unless a client requests more");
            }
        }
    }

    /** A replicated CloudNativePG cluster on a StorageClass that also replicates. */
    public static final Rule REPLICATED_TWICE = new Rule(
            "replicated-twice",
            Severity.INFO,
            "Each write is replicated twice. Commits take longer, with little gain in durability.",
            "Use a StorageClass with one replica, local if possible. The database keeps the other copies.",
            PostgresCluster.DOCS + "storage/",
            Rule.forEach(PostgresCluster::of, DataCopyRules::replicatedTwice));

    private static void replicatedTwice(PostgresCluster cluster, Manifests manifests, Findings findings) {
        cluster.spec()
                .at("storage", "storageClass")
                .filter(name -> cluster.instances() > 1
                        && replicates(manifests, name.textAt().orElse("")))
                .ifPresent(name -> findings.at(
                        name,
                        cluster.id(),
                        "each of the " + cluster.instances() + " instances uses the replicated StorageClass "
                                + name.text()));
    }

    private static boolean replicates(Manifests manifests, String name) {
        return manifests
                .named("StorageClass", name, "")
                .map(storageClass -> storageClass.textsAt("parameters"))
                .map(parameters -> !Set.of("", "1").contains(parameters.getOrDefault("numberOfReplicas", ""))
                        || "regional-pd".equals(parameters.get("replication-type")))
                // A StorageClass that is not in the input is judged by its name.
                .orElse(name.contains("replicated"));
    }

    /** Several OPAL servers without a working broadcast channel. */
    public static final Rule OPAL_WITHOUT_BROADCAST = new Rule(
            "opal-deaf",
            Severity.ERROR,
            "A policy or data update reaches only the clients of the server that received it. The other clients keep the old rules.",
            "Set OPAL_BROADCAST_URI to a PostgreSQL, Redis or Kafka server that all OPAL servers can reach.",
            "https://docs.opal.ac/getting-started/running-opal/run-opal-server/broadcast-interface",
            "OpalServerLossScenario",
            Rule.forEach(OpalServers::of, DataCopyRules::opalWithoutBroadcast));

    /** The scheme may also come from a variable. */
    private static final Pattern BROADCAST_SCHEME =
            Pattern.compile("^(postgres|postgresql|redis|rediss|kafka)://|^\\$");

    private static void opalWithoutBroadcast(OpalServers servers, Manifests manifests, Findings findings) {
        var backbone = servers.backbone();
        if (servers.processes() > 1 && backbone.isEmpty() && !servers.takesMoreFromElsewhere()) {
            findings.at(
                    servers.pods().object(),
                    servers.id(),
                    servers.processes() + " servers run without OPAL_BROADCAST_URI");
        } else if (backbone.flatMap(Yaml::textAt)
                .filter(uri -> !BROADCAST_SCHEME.matcher(uri).find())
                .isPresent()) {
            findings.at(
                    backbone.get(),
                    servers.id(),
                    "OPAL_BROADCAST_URI must start with postgres://, redis:// or kafka://");
        }
    }
}
