package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.audit.stores.settings.QdrantPeers;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.QuorumSystem;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for starting a clustered store after all its pods were stopped. */
public final class StartupRules {
    private StartupRules() {}

    /** A StatefulSet that starts its pods one after another, although the first is not ready without its peers. */
    public static final Rule ORDERED_PEER_STARTUP = new Rule(
            "peers-start-in-turn",
            Severity.WARNING,
            "After all peers were stopped, the first peer waits for the others, which are not started until it is ready.",
            "Set podManagementPolicy: Parallel. The field is immutable, so recreate the StatefulSet.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-management-policies",
            StartupRules::orderedPeerStartup);

    /** The probes that fail on a member without its peers. They match a command, a path, or the port of a TCP probe. */
    private static final Map<QuorumSystem, Pattern> NEEDS_PEERS = Map.of(
            QuorumSystem.RABBITMQ,
                    Pattern.compile(
                            "check_(running|port_|local_alarms|alarms|virtual_hosts)|node_health_check|await_startup|/api/|^567[12]$"),
            QuorumSystem.ETCD,
                    Pattern.compile("endpoint\\s+health|/(health|readyz)\\b(?!.*(serializable|exclude=linearizable))"),
            QuorumSystem.ELASTICSEARCH, Pattern.compile("_cluster/health(?!.*local=true)"),
            QuorumSystem.CONSUL, Pattern.compile("(?s)status/leader.*grep"),
            QuorumSystem.ZOOKEEPER, Pattern.compile("zkServer\\.sh\\s+status"),
            QuorumSystem.NATS, Pattern.compile("/healthz(?!.*js-(server|enabled))"),
            QuorumSystem.KAFKA, Pattern.compile("--bootstrap-server|^9092$"));

    /** RabbitMQ then starts without its peers. */
    private static final Pattern FORCED_BOOT =
            Pattern.compile("(?i)force_boot=(yes|true|1)|rabbitmqctl\\s+force_boot|force_load");

    private static void orderedPeerStartup(Manifests manifests, Findings findings) {
        QdrantPeers.of(manifests).stream()
                .map(QdrantPeers::pods)
                .filter(pods -> startsInOrder(pods) && pods.replicas() > 2)
                .forEach(pods -> report(pods, "a majority", findings));
        WorkloadCheck.written(manifests)
                .filter(pods -> startsInOrder(pods)
                        && pods.replicas() > 1
                        && pods.quorum().isPresent())
                .filter(pods -> pods.containers().stream().anyMatch(container -> waitsForPeers(container, pods)))
                .forEach(pods -> report(pods, "its peers", findings.counting(pods)));
    }

    private static boolean startsInOrder(PodController pods) {
        return pods.kind().equals("StatefulSet") && !pods.object().is("Parallel", "spec", "podManagementPolicy");
    }

    private static boolean waitsForPeers(Yaml container, PodController pods) {
        return QuorumSystem.of(container, pods.config()::contains)
                .filter(system -> !startsAlone(system, container, pods))
                .map(NEEDS_PEERS::get)
                .filter(pattern -> probed(container).anyMatch(pattern.asPredicate()))
                .isPresent();
    }

    private static boolean startsAlone(QuorumSystem system, Yaml container, PodController pods) {
        if (system == QuorumSystem.RABBITMQ) {
            // A node waits only for the peers that are recorded in its volume.
            return !PodClaims.has(pods)
                    || FORCED_BOOT.matcher(Containers.settings(container)).find();
        }
        // The voters in other workloads do not wait for this one.
        return 2 * (1 + pods.voters() - pods.replicas()) > pods.voters();
    }

    private static Stream<String> probed(Yaml container) {
        return Stream.of("readinessProbe", "startupProbe")
                .flatMap(key -> container.at(key).stream())
                .flatMap(probe -> Stream.concat(
                        probe.at("exec").or(() -> probe.at("httpGet", "path")).map(Yaml::scalarText).stream(),
                        probe.textAt("tcpSocket", "port").stream()
                                .flatMap(port -> Backends.portAliases(port, List.of(container)).stream())));
    }

    private static void report(PodController pods, String needed, Findings findings) {
        findings.at(
                pods.object().atOrSelf("spec", "podManagementPolicy"),
                pods.id(),
                "each peer starts only after the previous one is ready, and readiness needs " + needed,
                "spec: {podManagementPolicy: Parallel}");
    }
}
