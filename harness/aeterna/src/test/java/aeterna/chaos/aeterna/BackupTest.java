package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class BackupTest {
    private static final String OBJECT_STORE = "ObjectStore/aeterna-backups";
    private static final String CLUSTER = "Cluster/aeterna-postgres";
    private static final String RESTORED = "Cluster/aeterna-postgres-restored";
    private static final String TAKEN = window("\"lastSuccessfulBackupTime\":\"2026-05-01T02:00:09Z\"");

    private final FakeCluster cluster = new FakeCluster();
    private final Map<String, String> filled = new HashMap<>();
    private final FakeTime time = new FakeTime();
    private final Backup backup = new Backup(
            cluster,
            "aeterna",
            new Postgres(
                    cluster,
                    "aeterna",
                    new SqlEndpoint("postgres", "127.0.0.1:1", new SqlEndpoint.Login("a", "b", "c")),
                    SqlEndpoint.toStandbys("postgres replicas", "127.0.0.1:1", new SqlEndpoint.Login("a", "b", "c")),
                    Timekeeper.system()),
            (file, values) -> {
                filled.putAll(values);
                return file;
            },
            time);
    private String archiver = "f|0|000000020000000000000009|-";

    BackupTest() {
        cluster.pod(
                "aeterna-postgres-2",
                "node-1",
                Map.of(
                        "cnpg.io/cluster", "aeterna-postgres",
                        "cnpg.io/podRole", "instance",
                        "cnpg.io/instanceRole", "primary"));
        cluster.objects.put(CLUSTER, cluster("aeterna-postgres-2", ""));
        cluster.objects.put(OBJECT_STORE, TAKEN);
        cluster.exec = command -> {
            if (command.contains("pg_ls_archive_statusdir")) {
                return archiver + "\n";
            }
            if (command.contains("pg_switch_wal")) {
                return "000000020000000000000009\n";
            }
            return command.contains("last_archived_wal >= '000000020000000000000009'") ? "t\n" : "";
        };
    }

    private static String window(String times) {
        return "{\"status\":{\"serverRecoveryWindow\":{\"aeterna-postgres\":{" + times + "}}}}";
    }

    private static String cluster(String primary, String conditions) {
        return "{\"status\":{\"currentPrimary\":\"" + primary + "\",\"targetPrimary\":\"" + primary
                + "\",\"readyInstances\":1,\"phase\":\"Cluster in healthy state\",\"conditions\":[" + conditions
                + "]}}";
    }

    private static String lastBackup(String reason, String message) {
        return "{\"type\":\"LastBackupSucceeded\",\"status\":\"False\",\"reason\":\"" + reason + "\",\"message\":\""
                + message + "\"}";
    }

    private void requireSettled() {
        backup.settle(Profile.read(Path.of("stack"), "recommended"));
    }

    @Test
    void archivesWhenTheLastAttemptWentWellAndNothingPilesUp() {
        assertThat(backup.archiving().look().steady()).isTrue();

        archiver = "t|1|000000020000000000000009|00000002000000000000000A";
        assertThat(backup.archiving().look()).satisfies(look -> {
            assertThat(look.steady()).isFalse();
            assertThat(look.seen()).contains("failed with 00000002000000000000000A");
        });

        archiver = "f|30|000000020000000000000009|-";
        assertThat(backup.archiving().look()).satisfies(look -> {
            assertThat(look.steady()).isFalse();
            assertThat(look.seen()).contains("30 WAL files are waiting");
        });
    }

    @Test
    void aNewPrimaryThatHadNothingToArchiveYetIsNotFailing() {
        archiver = "f|0|-|-";

        assertThat(backup.archiving().look().steady()).isTrue();
    }

    @Test
    void aBackupThatSucceededIsThere() {
        assertThat(backup.fullBackup().look().seen()).isEqualTo("base backup from 2026-05-01T02:00:09Z");

        cluster.objects.put(OBJECT_STORE, window("\"lastFailedBackupTime\":\"2026-05-01T02:00:09Z\""));
        cluster.objects.put(CLUSTER, cluster("aeterna-postgres-2", lastBackup("LastBackupFailed", "no space left")));
        assertThat(backup.fullBackup().look()).satisfies(look -> {
            assertThat(look.steady()).isFalse();
            assertThat(look.seen()).contains("no space left");
        });
    }

    @Test
    void doesNotWaitForTheFirstBackupButAnswersAFailureWithOneMore() {
        requireSettled();

        cluster.objects.put(OBJECT_STORE, "{}");
        requireSettled();
        cluster.objects.put(CLUSTER, cluster("aeterna-postgres-2", lastBackup("BackupStarted", "starting up")));
        requireSettled();
        assertThat(cluster.acts).noneMatch(act -> act.startsWith("apply"));

        cluster.objects.put(OBJECT_STORE, window("\"lastFailedBackupTime\":\"2026-05-01T02:00:09Z\""));
        cluster.objects.put(CLUSTER, cluster("aeterna-postgres-2", lastBackup("LastBackupFailed", "no space left")));
        requireSettled();
        assertThat(cluster.acts).contains("apply backup.yaml");
        assertThat(filled).containsEntry("backup.name", "aeterna-postgres-again20260501020009");
    }

    @Test
    void anOldBaseBackupIsFollowedByANewOne() {
        cluster.objects.put(OBJECT_STORE, window("\"lastSuccessfulBackupTime\":\"" + time.wallTime() + "\""));
        time.pass(Duration.ofMinutes(14));
        assertThat(backup.recentBackup().look().steady()).isTrue();
        assertThat(cluster.acts).doesNotContain("apply backup.yaml");

        time.pass(Duration.ofMinutes(2));
        assertThat(backup.recentBackup().look().steady()).isFalse();
        assertThat(cluster.acts).contains("apply backup.yaml");
        assertThat(filled).containsEntry("backup.name", "aeterna-postgres-again20260101000000");
    }

    @Test
    void aRestoreThatDoesNotFinishTimesOutAndIsRemoved() {
        assertThatThrownBy(() -> backup.restoreTo(Instant.EPOCH))
                .hasMessageContaining("did not finish within 4 min")
                .hasCauseInstanceOf(TimeoutException.class);
        assertThat(cluster.acts).last().isEqualTo("delete restored.yaml");
    }

    @Test
    void isNotSetUpBeforeWalIsArchived() {
        archiver = "t|1|-|000000010000000000000001";

        assertThatThrownBy(this::requireSettled)
                .isInstanceOf(Problem.class)
                .hasMessageContaining("the archiver failed with 000000010000000000000001");
    }

    @Test
    void restoresToATimeAndAsksTheScratchInstance() {
        cluster.objects.put(RESTORED, cluster("aeterna-postgres-restored-1", ""));
        var database = backup.restoreTo(Instant.parse("2026-05-01T12:00:00.123456789Z"));

        assertThat(filled)
                .containsEntry("restore.time", "2026-05-01T12:00:00.123456Z")
                .containsEntry("restore.name", "aeterna-postgres-restored");
        cluster.exec = command -> "1|run-1\n2|run-2\n";
        assertThat(database.kept("run-")).isEqualTo(Map.of("run-1", 1, "run-2", 2));
        assertThat(cluster.acts.getLast())
                .startsWith("exec aeterna-postgres-restored-1 psql")
                .contains("starts_with(key, 'run-')");

        database.close();
        assertThat(cluster.acts).last().isEqualTo("delete restored.yaml");
    }

    @Test
    void aRestoreThatGivesUpSaysWhatItSaid() {
        var job = "aeterna-postgres-restored-1-full-recovery";
        cluster.logs.put(job, "recovery ended before configured recovery target was reached");
        cluster.applied = manifest -> cluster.pods.put(
                job,
                new PodStatus(
                        "aeterna",
                        job,
                        "node-1",
                        "Failed",
                        false,
                        false,
                        "1",
                        0,
                        "10.0.0.9",
                        Map.of("cnpg.io/cluster", "aeterna-postgres-restored"),
                        "",
                        ""));

        assertThatThrownBy(() -> backup.restoreTo(Instant.EPOCH))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("as of 1970-01-01T00:00:00Z could not be restored: the recovery Job failed")
                .hasMessageContaining("recovery ended before")
                .hasNoCause();
    }

    @Test
    void whatIsCommittedIsInTheArchiveOnceThePrimaryHandedItOver() {
        backup.archiveNow();

        assertThat(cluster.acts)
                .anyMatch(act -> act.contains("pg_current_xact_id"))
                .last()
                .asString()
                .contains("last_archived_wal >= '000000020000000000000009'");
    }

    @Test
    void onlyAScenarioThatWaitsForABackupStartsAnotherOne() {
        var profile = Profile.read(Path.of("stack"), "recommended");
        cluster.objects.put(OBJECT_STORE, window("\"lastFailedBackupTime\":\"2026-05-01T02:00:09Z\""));
        cluster.objects.put(CLUSTER, cluster("aeterna-postgres-2", lastBackup("LastBackupFailed", "no space left")));

        assertThat(backup.usable(profile))
                .isNotEmpty()
                .allMatch(check -> check.look().steady());
        assertThat(backup.steady(profile)).anyMatch(check -> !check.look().steady());
        assertThat(cluster.acts).noneMatch(act -> act.startsWith("apply"));

        assertThat(backup.fullBackup().look().steady()).isFalse();
        assertThat(cluster.acts).contains("apply backup.yaml");
    }
}
