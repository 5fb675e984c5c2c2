package aeterna.chaos.floor;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Outage;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Against what CloudNativePG 1.30.2 waits for by its source, on nodes that are declared silent after 7 to 12 s. */
class CloudNativePgRecoveryTest {
    private static final String AS_SHIPPED = """
        apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        metadata: {name: pg}
        spec: {instances: 3}
        """;

    private static final String FAST = """
        apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        metadata: {name: pg}
        spec:
          instances: 3
          smartShutdownTimeout: 0
          stopDelay: 30
          primaryLease: {leaseDurationSeconds: 4, renewDeadlineSeconds: 3, retryPeriodSeconds: 1}
          probes:
            readiness: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 3}
            liveness: {periodSeconds: 4, timeoutSeconds: 4, failureThreshold: 2, terminationGracePeriodSeconds: 1}
          affinity:
            tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
          postgresql:
            parameters: {wal_receiver_timeout: 16s, wal_sender_timeout: 5s, wal_retrieve_retry_interval: 1s}
        """;

    private static Floor floor(String cluster, FailureMode failureMode) {
        return Manifest.recovery(cluster, Manifest.TUNED, failureMode).least();
    }

    @ParameterizedTest
    @CsvSource({
        "DRAINED, 1.6, 1.6",
        "ANNOUNCED, 181.6, 1.6",
        "ABRUPT, 16.6, 5.6",
        "RESTARTED, 2, 2",
        "SILENT, 25.6, 12.6",
        "FROZEN, 25.6, 19.1",
        "HUNG, 45.6, 11"
    })
    void eachKindOfFailureWaitsForItsOwnTimers(FailureMode failureMode, double asShipped, double fast) {
        assertThat(seconds(floor(AS_SHIPPED, failureMode))).isEqualTo(asShipped);
        assertThat(seconds(floor(FAST, failureMode))).isEqualTo(fast);
    }

    @ParameterizedTest
    @CsvSource({"DRAINED, 1.6", "ANNOUNCED, 4.6", "ABRUPT, 8.6", "SILENT, 15.6", "FROZEN, 19.1"})
    void theFailoverDelayRunsWhileStandbysHoldOnAndSparesOnlyASwitchover(FailureMode failureMode, double least) {
        var delayed = FAST.replace("instances: 3", "instances: 3\n  failoverDelay: 3");
        assertThat(seconds(floor(delayed, failureMode))).isEqualTo(least);
    }

    private static double seconds(Floor floor) {
        return floor.total().toMillis() / 1000.0;
    }

    @Test
    void theTermsAreNamedAndSoIsTheGuiltyOne() {
        var floor = floor(AS_SHIPPED, FailureMode.SILENT);
        assertThat(floor)
                .hasToString("25.6 s: node marked NotReady 7 s + operator status check 2 s + primary lease 15 s"
                        + " + promotion 1 s + new primary published 0.6 s");
        assertThat(floor.longestPart().orElseThrow().timer()).isEqualTo("leaseDurationSeconds: 15");
    }

    @Test
    void aDatabaseThatHangsBelowItsManagerIsNeverReplacedUnlessItsProbeSeesIt() {
        assertThat(floor(FAST, FailureMode.HUNG_INSIDE).never()).isTrue();

        var patched = FAST.replace(
                "{name: pg}",
                "{name: pg, annotations: {cnpg.io/podPatch: '[{\"op\": \"replace\", \"path\":"
                        + " \"/spec/containers/0/livenessProbe/httpGet/path\", \"value\": \"/startupz\"}]'}}");
        assertThat(floor(patched, FailureMode.HUNG_INSIDE).total()).isEqualTo(Duration.ofSeconds(11));
    }

    @Test
    void aStandbyThatAsksAFrozenPrimaryTooSoonMayHangForEver() {
        var hasty = FAST.replace("wal_receiver_timeout: 16s", "wal_receiver_timeout: 5000");
        assertThat(Manifest.recovery(FAST, Manifest.TUNED, FailureMode.FROZEN)
                        .most()
                        .never())
                .isFalse();
        assertThat(Manifest.recovery(hasty, Manifest.TUNED, FailureMode.FROZEN)
                        .most()
                        .never())
                .isTrue();
    }

    @Test
    void whereCommitsWaitForEveryStandbyNoLossIsMadeGoodByTheOthers() {
        var all = AS_SHIPPED.replace("instances: 3", "instances: 3, postgresql: {synchronous: {number: 2}}");
        assertThat(floor(all, FailureMode.SILENT).never()).isTrue();
        assertThat(floor(all, FailureMode.ABRUPT).never()).isFalse();
        var one = new Configuration(new ManifestModel(Yaml.parseAll("test", all)), Manifest.TUNED);
        assertThat(one.formulas()
                        .get(0)
                        .afterFollowerFailure(FailureMode.FROZEN)
                        .least()
                        .never())
                .isTrue();
        assertThat(floor(all.replace("number: 2", "number: 2, dataDurability: preferred"), FailureMode.SILENT)
                        .never())
                .isFalse();
    }

    @Test
    void whoeverLeadsOrFollowsAsksTheArchiveFirst() {
        var archived = FAST.replace("instances: 3", "instances: 3\n  plugins: [{name: barman, isWALArchiver: true}]");
        assertThat(seconds(floor(archived, FailureMode.ABRUPT))).isEqualTo(6.2);
        // Commits wait for a standby, which has its own questions.
        var confirmed = archived.replace("postgresql:", "postgresql:\n    synchronous: {method: any, number: 1}");
        assertThat(floor(confirmed, FailureMode.ABRUPT))
                .hasToString(
                        "7.4 s: primary lease 4 s + promotion 1 s + WAL archive queries 0.6 s + new primary published 0.6 s"
                                + " + WAL archive queries 1.2 s");
        assertThat(seconds(floor(archived.replace("true", "false"), FailureMode.ABRUPT)))
                .isEqualTo(5.6);
    }

    @Test
    void aSingleInstanceHasToComeBackItself() {
        var single = AS_SHIPPED.replace("instances: 3", "instances: 1");
        assertThat(floor(single, FailureMode.ABRUPT).total()).isEqualTo(Duration.ofSeconds(2));
        assertThat(floor(single, FailureMode.SILENT).never()).isTrue();
    }

    /** Counted from the detection on, they would seem to run while the standby works, and a starved failover would be BROKEN. */
    @Test
    void standbysHoldOnFromTheFaultOn() {
        var history = new Histories()
                .add(new Entry.FloorComputed(0, floor(FAST, FailureMode.FROZEN)))
                .act(10_000)
                .pod(20_000, "aeterna/postgres-1", "u1", 0, "", false, true)
                .add(new Entry.LockSeen(31_000_000_000L, "postgres", "postgres-2", Duration.ofSeconds(4)))
                .history();
        var outage = new Outage(
                "api write", 10_000_000_000L, 47_000_000_000L, Duration.ofSeconds(37), Duration.ZERO, false, false);
        assertThat(Attribution.of(history, outage).orElseThrow().shares())
                .map(share -> share.waited().toMillis() + " " + share.timers())
                .containsExactly(
                        "10000 standbys disconnect", "7500 primary lease", "1600 promotion, new primary published");
    }
}
