package aeterna.chaos.manifest;

import aeterna.chaos.model.TimerText;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;

/** The settings of a CloudNativePG Cluster that decide its recovery, with the defaults of operator 1.30. */
public record PostgresSettings(Yaml cluster) {
    public int instances() {
        return cluster.numberAt("spec", "instances").orElse(1);
    }

    /** The standbys that can confirm a commit: its own, and the additional ones that it names. */
    public int standbys() {
        var synchronous = cluster.atOrSelf("spec", "postgresql", "synchronous");
        // The operator replaces a listed standby that fails with one that did not fit into the list.
        var usable = synchronous.numberAt("maxStandbyNamesFromCluster").map(listed -> listed == 0 ? 0 : listed + 1);
        return Math.min(instances() - 1, usable.orElse(Integer.MAX_VALUE))
                + synchronous.listAt("standbyNamesPre").size()
                + synchronous.listAt("standbyNamesPost").size();
    }

    /** How many standbys confirm each commit while they are up. */
    public int confirming() {
        return cluster.numberAt("spec", "postgresql", "synchronous", "number").orElse(0);
    }

    /** Whether commits also wait for standbys that are down. */
    public boolean waitsForStandbys() {
        return confirming() > 0 && !cluster.is("preferred", "spec", "postgresql", "synchronous", "dataDurability");
    }

    /** Whether the loss of any one standby stops every write. */
    public boolean needsEveryStandby() {
        return waitsForStandbys() && confirming() >= standbys();
    }

    public Duration failoverDelay() {
        return seconds(0, "failoverDelay");
    }

    public Duration lease() {
        return seconds(15, "primaryLease", "leaseDurationSeconds");
    }

    /** How often a standby that may take over polls the lease. */
    public Duration leaseRetry() {
        return seconds(2, "primaryLease", "retryPeriodSeconds");
    }

    /** How long a primary that stops waits for its clients to leave. */
    public Duration smartShutdown() {
        return seconds(180, "smartShutdownTimeout");
    }

    public Duration stopDelay() {
        return seconds(1800, "stopDelay");
    }

    public Duration switchoverDelay() {
        return seconds(3600, "switchoverDelay");
    }

    /** How long an instance that fails its liveness probe is given to stop. */
    public Duration hungStop() {
        return seconds(stopDelay().toSeconds(), "probes", "liveness", "terminationGracePeriodSeconds");
    }

    /** {@code wal_receiver_timeout}, {@code wal_sender_timeout} or {@code wal_retrieve_retry_interval}, which all default to 5 s. */
    public Duration walTimer(String name) {
        return cluster.textAt("spec", "postgresql", "parameters", name)
                .flatMap(text -> TimerText.read(text, Duration.ofMillis(1)))
                .orElse(Duration.ofSeconds(5));
    }

    /** A Pooler's {@code server_login_retry} or {@code server_connect_timeout}, which both default to 15 s. */
    public static Duration poolerTimer(Yaml pooler, String name) {
        return pooler.textAt("spec", "pgbouncer", "parameters", name)
                .flatMap(text -> TimerText.read(text, Duration.ofSeconds(1)))
                .orElse(Duration.ofSeconds(15));
    }

    /** The {@code readiness} or {@code liveness} probe. */
    public ContainerProbe probe(String name) {
        return ContainerProbe.ofOperator(cluster.at("spec", "probes", name));
    }

    /** Whether the liveness probe was patched to fail with the database. */
    public boolean livenessSeesPostgres() {
        var patch =
                cluster.textAt("metadata", "annotations", "cnpg.io/podPatch").orElse("");
        return patch.contains("livenessProbe") && patch.matches("(?s).*(startupz|readyz).*");
    }

    /** The object store or plugin that archives the WAL. */
    public Optional<Yaml> archive() {
        return cluster.at("spec", "backup", "barmanObjectStore")
                .or(() -> cluster.listAt("spec", "plugins").stream()
                        .filter(plugin -> plugin.isTrue("isWALArchiver"))
                        .findFirst());
    }

    private Duration seconds(long otherwise, String... path) {
        return Duration.ofSeconds(
                cluster.atOrSelf("spec").numberAt(path).map(Integer::longValue).orElse(otherwise));
    }
}
