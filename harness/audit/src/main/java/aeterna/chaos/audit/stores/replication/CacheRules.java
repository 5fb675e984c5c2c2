package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.NamespaceIndex;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.QuorumSystem;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for Dragonfly, Redis and compatible caches. */
public final class CacheRules {
    private CacheRules() {}

    /** A replicated Dragonfly cache whose pods stay on a failed node for more than 30 seconds. */
    public static final Rule LONG_CACHE_TOLERATION = new Rule(
            "cache-stays-on-lost-node",
            Severity.ERROR,
            "When the primary's node fails, the cache is down for minutes, or until the node returns.",
            "Tolerate node.kubernetes.io/unreachable and not-ready for only a few seconds. The operator fails over when"
                    + " the pod is deleted.",
            "https://github.com/dragonflydb/dragonfly-operator/issues/302",
            "CachePrimaryLossScenario",
            Rule.forKind(OperatorKind.DRAGONFLY, CacheRules::longCacheToleration));

    private static final int FOR_EVER = Integer.MAX_VALUE;

    /** Kubernetes' default tolerationSeconds. */
    private static final int DEFAULT_TOLERATION = 300;

    private static final List<String> TAINTS =
            List.of("node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready");

    private static final String TOLERATIONS_PATCH = """
        spec:
          tolerations:
            - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5}
            - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 5}
        """;

    private static void longCacheToleration(Yaml cache, Manifests manifests, Findings findings) {
        var stays = TAINTS.stream()
                .mapToInt(taint -> tolerationSeconds(cache, taint))
                .max()
                .orElse(0);
        if (manifests.replicas(cache) > 1 && stays > PostgresCluster.PROMISED) {
            findings.at(
                    cache.atOrSelf("spec", "tolerations"),
                    KubeObjects.id(cache),
                    "the primary stays on a failed node "
                            + (stays == FOR_EVER ? "until the node returns" : "for " + stays + " s")
                            + ", and no replica takes over before that",
                    Optional.of(TOLERATIONS_PATCH)
                            // The patch replaces the whole list.
                            .filter(patch -> cache.listAt("spec", "tolerations").stream()
                                    .allMatch(toleration -> TAINTS.contains(
                                            toleration.textAt("key").orElse("")))));
        }
    }

    /** How long a pod tolerates the taint of a failed node. */
    private static int tolerationSeconds(Yaml cache, String taint) {
        return PodTemplates.tolerating(taint, cache.listAt("spec", "tolerations"))
                .mapToInt(toleration -> toleration.numberAt("tolerationSeconds").orElse(FOR_EVER))
                .max()
                .orElse(DEFAULT_TOLERATION);
    }

    /** A Dragonfly cache with one instance. */
    public static final Rule SINGLE_CACHE = new Rule(
            "single-cache",
            Severity.INFO,
            "When its pod is lost, the cache is down and then empty, and the database gets the full load.",
            "Run two instances, and let them leave a failed node within seconds. The operator makes one a replica of the other.",
            "https://www.dragonflydb.io/docs/managing-dragonfly/high-availability",
            "CachePrimaryLossScenario",
            Rule.forKind(OperatorKind.DRAGONFLY, CacheRules::singleCache));

    private static void singleCache(Yaml cache, Manifests manifests, Findings findings) {
        if (manifests.replicas(cache) < 2) {
            findings.at(
                    cache.atOrSelf("spec", "replicas"),
                    KubeObjects.id(cache),
                    "there is one instance and no replica",
                    Optional.of(TOLERATIONS_PATCH + "  replicas: 2\n")
                            .filter(patch -> cache.listAt("spec", "tolerations").isEmpty()));
        }
    }

    /** A Dragonfly cache without snapshots. */
    public static final Rule CACHE_WITHOUT_SNAPSHOTS = new Rule(
            "cache-forgets",
            Severity.INFO,
            "If all instances restart, for example after a power failure, the cache starts empty. Sessions and locks are lost.",
            "Configure spec.snapshot with a cron schedule and a persistentVolumeClaimSpec or an S3 directory.",
            "https://www.dragonflydb.io/docs/managing-dragonfly/operator/snapshot-pvc",
            Rule.forKind(OperatorKind.DRAGONFLY, CacheRules::cacheWithoutSnapshots));

    private static final String SNAPSHOT_PATCH = """
        spec:
          snapshot:
            cron: "*/5 * * * *"
            persistentVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
        """;

    private static void cacheWithoutSnapshots(Yaml cache, Manifests manifests, Findings findings) {
        if (!cache.has("spec", "snapshot")) {
            findings.at(cache, KubeObjects.id(cache), "no snapshots are configured", SNAPSHOT_PATCH);
        }
    }

    /** Sentinels that cannot authorize a failover when one of them is down. */
    public static final Rule TOO_FEW_SENTINELS = new Rule(
            "too-few-sentinels",
            Severity.ERROR,
            "If a Sentinel fails together with the primary, no failover happens.",
            "Run three Sentinels on different nodes, with a quorum of 2.",
            "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/",
            "CachePrimaryLossScenario",
            CacheRules::tooFewSentinels);

    private static final Pattern MONITOR =
            Pattern.compile("(?m)^[ \\t]*sentinel\\s+monitor\\s+\\S+\\s+\\S+\\s+\\d+\\s+(\\d{1,4})\\s*$");

    private static void tooFewSentinels(Manifests manifests, Findings findings) {
        var sentinels = new NamespaceIndex<PodController>();
        var all = manifests.podControllers().stream()
                .filter(pods -> pods.isLongRunning()
                        && pods.replicas() > 0
                        && QuorumSystem.in(pods.pod(), pattern -> false).equals(Optional.of(QuorumSystem.SENTINEL)))
                .toList();
        all.forEach(pods -> sentinels.add(release(pods), pods.object(), pods));
        for (var pods : all) {
            var monitor = pods.config().texts().stream()
                    .filter(text -> MONITOR.matcher(text.text()).find())
                    .findFirst();
            var quorum = monitor.flatMap(
                            text -> MONITOR.matcher(text.text()).results().findFirst())
                    .map(line -> Integer.parseInt(line.group(1)))
                    .orElse(0);
            var needed = Math.max(quorum, pods.voters() / 2 + 1);
            if (pods.voters() - 1 < needed) {
                findings.counting(pods)
                        .unless(sentinels
                                .get(release(pods), pods.object())
                                .filter(other ->
                                        !other.object().equals(pods.object()) && pods.voters() == pods.replicas())
                                .findFirst()
                                .map(other -> other.id() + " also runs Sentinels"))
                        .at(
                                monitor.or(() -> pods.object().at("spec", "replicas"))
                                        .orElse(pods.object()),
                                pods.id(),
                                "a failover needs " + needed + " of " + pods.voters()
                                        + " Sentinels, and the failure of one leaves " + (pods.voters() - 1));
            }
        }
    }

    private static String release(PodController pods) {
        return pods.labels().getOrDefault("app.kubernetes.io/instance", "");
    }
}
