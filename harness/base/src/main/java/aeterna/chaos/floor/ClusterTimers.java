package aeterna.chaos.floor;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.TimerText;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;

/**
 * The recovery timers of a CloudNativePG Cluster, with the defaults of operator 1.30.
 *
 * @param confirming how many standbys every commit requires
 * @param lease the duration of the primary's lease
 * @param retry how often a standby that may take over polls the lease
 * @param receiver {@code wal_receiver_timeout}
 * @param sender {@code wal_sender_timeout}: an idle primary sends a keepalive at half of it
 * @param retrieve {@code wal_retrieve_retry_interval}
 * @param smartShutdown how long a primary that stops waits for its clients to leave
 * @param stop how long an instance that hangs is given to stop
 * @param archives whether WAL goes to an archive, which is then asked at each promotion
 * @param livenessSeesPostgres whether the liveness probe was patched to fail with the database
 */
record ClusterTimers(
        String object,
        int instances,
        int confirming,
        Duration failoverDelay,
        Duration lease,
        Duration retry,
        Duration receiver,
        Duration sender,
        Duration retrieve,
        Duration smartShutdown,
        Probe readiness,
        Probe liveness,
        Duration stop,
        boolean archives,
        boolean livenessSeesPostgres,
        List<Yaml> tolerations) {
    private static final String PATCH = "cnpg.io/podPatch";

    static ClusterTimers of(Yaml cluster) {
        var spec = cluster.atOrSelf("spec");
        var patch = cluster.textsAt("metadata", "annotations").getOrDefault(PATCH, "");
        return new ClusterTimers(
                KubeObjects.id(cluster),
                spec.numberAt("instances").orElse(1),
                spec.is("preferred", "postgresql", "synchronous", "dataDurability")
                        ? 0
                        : spec.numberAt("postgresql", "synchronous", "number").orElse(0),
                seconds(spec, 0, "failoverDelay"),
                seconds(spec, 15, "primaryLease", "leaseDurationSeconds"),
                seconds(spec, 2, "primaryLease", "retryPeriodSeconds"),
                parameter(spec, "wal_receiver_timeout"),
                parameter(spec, "wal_sender_timeout"),
                parameter(spec, "wal_retrieve_retry_interval"),
                seconds(spec, 180, "smartShutdownTimeout"),
                Probe.ofOperator("readiness", spec.at("probes", "readiness")),
                Probe.ofOperator("liveness", spec.at("probes", "liveness")),
                seconds(
                        spec,
                        spec.numberAt("stopDelay").orElse(1800),
                        "probes",
                        "liveness",
                        "terminationGracePeriodSeconds"),
                spec.has("backup", "barmanObjectStore")
                        || spec.listAt("plugins").stream().anyMatch(plugin -> plugin.isTrue("isWALArchiver")),
                patch.contains("livenessProbe") && patch.matches("(?s).*(startupz|readyz).*"),
                spec.listAt("affinity", "tolerations"));
    }

    /** Whether the loss of any one standby stops every write. */
    boolean needsEveryStandby() {
        return confirming > 0 && confirming >= instances - 1;
    }

    private static Duration seconds(Yaml spec, int otherwise, String... path) {
        return Duration.ofSeconds(spec.numberAt(path).orElse(otherwise));
    }

    /** All three parameters default to 5 s. */
    private static Duration parameter(Yaml spec, String name) {
        return spec.textAt("postgresql", "parameters", name)
                .flatMap(text -> TimerText.read(text, Duration.ofMillis(1)))
                .orElse(Duration.ofSeconds(5));
    }
}
