package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.QdrantPeers;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.yaml.Yaml;
import java.util.regex.Pattern;

/** The rules for Qdrant clusters. */
public final class QdrantRules {
    private QdrantRules() {}

    /** Qdrant replicas that are not configured to form a cluster. */
    public static final Rule UNCLUSTERED_QDRANT_REPLICAS = new Rule(
            "peers-apart",
            Severity.ERROR,
            "Each pod is a separate database, so clients find or miss their vectors at random.",
            "Set cluster.enabled: true, and start every peer except the first with --bootstrap and the address of a running peer.",
            QdrantPeers.DEPLOYMENT,
            "QdrantPeerLossScenario",
            Rule.forEach(QdrantPeers::of, QdrantRules::unclusteredQdrantReplicas));

    private static final Pattern BOOTSTRAP = Pattern.compile("--bootstrap|QDRANT_BOOTSTRAP");

    private static void unclusteredQdrantReplicas(QdrantPeers qdrant, Manifests manifests, Findings findings) {
        var pods = qdrant.pods();
        if (pods.replicas() < 2) {
            return;
        }
        var enabled = qdrant.setting("cluster", "enabled");
        if (enabled.flatMap(Yaml::textAt).filter(Containers::isOn).isEmpty()) {
            findings.counting(pods)
                    .unless(pods.config().doubt().filter(doubt -> enabled.isEmpty()))
                    .at(
                            enabled.orElse(pods.object()),
                            pods.id(),
                            pods.replicas() + " peers run without cluster.enabled: true");
        } else if (!BOOTSTRAP.matcher(pods.pod().scalarText()).find()
                && !pods.config().contains(BOOTSTRAP)) {
            findings.counting(pods)
                    .unless(pods.config().doubt())
                    .at(
                            pods.object(),
                            pods.id(),
                            "none of the " + pods.replicas() + " peers joins another one with --bootstrap");
        }
    }

    /** Replicated Qdrant collections with write_consistency_factor 1. */
    public static final Rule LOW_WRITE_CONSISTENCY = new Rule(
            "write-on-one-peer",
            Severity.WARNING,
            "Acknowledged writes can be lost with one peer.",
            "Set storage.collection.write_consistency_factor to a majority of the replicas, such as 2 of 3.",
            "https://qdrant.tech/documentation/scaling/consistency-guarantees/",
            "QdrantPeerLossScenario",
            Rule.forEach(QdrantPeers::of, QdrantRules::lowWriteConsistency));

    private static void lowWriteConsistency(QdrantPeers qdrant, Manifests manifests, Findings findings) {
        var copies = qdrant.number(1, "storage", "collection", "replication_factor");
        if (copies > 1 && qdrant.number(1, "storage", "collection", "write_consistency_factor") < 2) {
            findings.at(
                    qdrant.setting("storage", "collection", "write_consistency_factor")
                            .orElse(qdrant.pods().object()),
                    qdrant.id(),
                    "a write is acknowledged when 1 of " + copies + " replicas has it");
        }
    }

    /** A Qdrant cluster with two peers. */
    public static final Rule NO_SPARE_VOTER = new Rule(
            "no-spare-voter",
            Severity.WARNING,
            "While either peer is down, collections cannot be created or changed, and failed replicas cannot be removed.",
            "Run three peers in three zones. Any two of them are a majority.",
            QdrantPeers.DEPLOYMENT,
            "QdrantQuorumLossScenario",
            Rule.forEach(QdrantPeers::of, QdrantRules::noSpareVoter));

    private static void noSpareVoter(QdrantPeers qdrant, Manifests manifests, Findings findings) {

        if (qdrant.pods().voters() == 2 && qdrant.pods().quorum().isPresent()) {
            findings.counting(qdrant.pods())
                    .at(
                            qdrant.pods().object().atOrSelf("spec", "replicas"),
                            qdrant.id(),
                            "a majority of two peers needs both");
        }
    }
}
