package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.HasEvidence;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.NeedsSetup;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.apiguardian.api.API;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** PostgreSQL's WAL archive and base backups in an object store, for point-in-time recovery. */
@API(status = STABLE)
public final class Backup implements Component, HasSteadyChecks, NeedsSetup, HasEvidence {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "backup";

    static final ComponentSpec SPEC = ComponentSpec.of(ID, Backup::new, "s3")
            .nodePorts(30900)
            .needs(Postgres.ID)
            .keepingImages();

    private static final String RESTORED = "aeterna-postgres-restored";

    private static final String FULL_BACKUP = "backup: a base backup exists";
    private static final JsonMapper JSON = JsonMapper.shared();

    /** Whether the archiver's last attempt failed, how many files wait for it, and what it did last, on one line each. */
    private static final String ARCHIVER =
            "select coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false),"
                    + " (select count(*) from pg_ls_archive_statusdir() where name like '%.ready'),"
                    + " coalesce(last_archived_wal, '-'), coalesce(last_failed_wal, '-') from pg_stat_archiver";

    /** A few files queue up while the object store is busy, or after a failover. More indicate a backlog. */
    private static final int WAITING_FILES = 8;

    /** A restore replays all WAL since the base backup. Under load, each hour of it takes more than a minute. */
    private static final Duration RECENT = Duration.ofMinutes(15);

    private static final Duration ARCHIVED_WITHIN = Duration.ofMinutes(1);
    private static final Duration RESTORED_WITHIN = Duration.ofMinutes(4);
    private static final Duration GONE_WITHIN = Duration.ofMinutes(1);
    private static final int LOG_LINES = 20;

    private final Cluster cluster;
    private final String namespace;
    private final Postgres postgres;
    private final BiFunction<String, Map<String, String>, String> onDemand;
    private final Timekeeper clock;
    private final Selection restored;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Backup(StackContext context) {
        this(
                context.cluster(),
                context.namespace(),
                context.component(Postgres.class),
                (file, more) -> {
                    var settings = context.settings();
                    var folder = StackSources.of(settings).folder();
                    var stack = StackManifests.of(context.definition(), folder, context.profile(), settings.images());
                    var values = new TreeMap<>(stack.values());
                    values.putAll(more);
                    var path = folder.resolve(ID).resolve("on-demand").resolve(file);
                    return ManifestTemplates.fill(path.toString(), text(path), values);
                },
                context.settings().clock());
    }

    /** @param onDemand a manifest of {@code stack/backup/on-demand} by its name, filled with the stack's values and those given */
    Backup(
            Cluster cluster,
            String namespace,
            Postgres postgres,
            BiFunction<String, Map<String, String>, String> onDemand,
            Timekeeper clock) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.postgres = postgres;
        this.onDemand = onDemand;
        this.clock = clock;
        restored = new Selection(cluster, namespace, Map.of("cnpg.io/cluster", RESTORED));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public List<String> controllers() {
        return List.of("aeterna-s3");
    }

    /** Empty: clients do not use the backups. */
    @Override
    public List<Endpoint> endpoints() {
        return List.of();
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return List.of(archiving(), SteadyCheck.named(FULL_BACKUP, this::lookForFullBackup));
    }

    /** Only a restore needs a base backup. */
    @Override
    @API(status = INTERNAL)
    public List<SteadyCheck> usable(Profile profile) {
        return List.of(archiving());
    }

    /** Passes when the last attempt to archive WAL succeeded and at most eight files are waiting. */
    public SteadyCheck archiving() {
        return SteadyCheck.named("backup: WAL is archived", () -> {
            var said = postgres.askPrimary(ARCHIVER).split("\\|");
            if (said.length != 4) {
                return new Look(false, "unexpected result from pg_stat_archiver: " + String.join("|", said));
            }
            var failing = said[0].equals("t");
            var waiting = Integer.parseInt(said[1]);
            return new Look(
                    !failing && waiting <= WAITING_FILES,
                    (failing ? "the archiver failed with " + said[3] + ", " : "") + waiting
                            + " WAL files are waiting, last archived: " + said[2]);
        });
    }

    /** Passes when the object store has a base backup. If the last backup failed and none exists, the check starts a new one. */
    public SteadyCheck fullBackup() {
        return SteadyCheck.named(FULL_BACKUP, this::ensureFullBackup);
    }

    /** Passes when a base backup is at most 15 minutes old, so that a restore has little WAL to replay. Otherwise, it starts one. */
    public SteadyCheck recentBackup() {
        return SteadyCheck.named("backup: a base backup is recent", () -> {
            var last = lastSuccess();
            if (last.isEmpty() || Instant.parse(last).plus(RECENT).isAfter(clock.wallTime())) {
                return ensureFullBackup();
            }
            startBackupAfter(last);
            answerFailure();
            return new Look(false, "the last base backup is from " + last + ": " + lastMessage());
        });
    }

    private Look ensureFullBackup() {
        var look = lookForFullBackup();
        if (!look.steady()) {
            answerFailure();
        }
        return look;
    }

    private Look lookForFullBackup() {
        var last = lastSuccess();
        return last.isEmpty()
                ? new Look(false, "the object store has no base backup: " + lastMessage())
                : new Look(true, "base backup from " + last);
    }

    private String lastSuccess() {
        return recoveryWindow().path("lastSuccessfulBackupTime").asString("");
    }

    private String lastMessage() {
        return lastBackup().path("message").asString("no backup has started");
    }

    /** The plugin's status: the earliest recovery point, and the last successful and failed backups. */
    private JsonNode recoveryWindow() {
        return object("barmancloud.cnpg.io/v1", "ObjectStore", "aeterna-backups")
                .path("status")
                .path("serverRecoveryWindow")
                .path(Postgres.CONTROLLER);
    }

    /** The status of the most recent Backup resource. */
    private JsonNode lastBackup() {
        return object(CloudNativePg.API, "Cluster", Postgres.CONTROLLER)
                .path("status")
                .path("conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asString("").equals("LastBackupSucceeded"))
                .findFirst()
                .orElseGet(JSON::missingNode);
    }

    private JsonNode object(String apiVersion, String kind, String name) {
        return new CloudNativePg(cluster, namespace)
                .object(apiVersion, kind, name)
                .orElseGet(JSON::missingNode);
    }

    /**
     * Waits for the WAL archive. The schedule takes the first base backup at once; one that failed is started again, but not waited for.
     *
     * @throws Problem while WAL is not archived
     */
    @Override
    @API(status = INTERNAL)
    public void settle(Profile profile) {
        var look = archiving().look();
        if (!look.steady()) {
            throw new Problem("WAL archiving is not working yet: " + look.seen(), "Wait until WAL is archived.");
        }
        ensureFullBackup();
    }

    /** Retries a failed backup, because the schedule would wait a day. */
    private void answerFailure() {
        if (lastBackup().path("reason").asString("").equals("LastBackupFailed")) {
            startBackupAfter(recoveryWindow().path("lastFailedBackupTime").asString(""));
        }
    }

    /** Naming the backup after its predecessor's time makes this idempotent. */
    private void startBackupAfter(String time) {
        cluster.apply(onDemand.apply(
                "backup.yaml", Map.of("backup.name", "aeterna-postgres-again" + time.replaceAll("\\D", ""))));
    }

    /**
     * Archives everything that is committed, so that any time up to now can be restored.
     *
     * @throws Problem if archiving takes more than a minute
     */
    public void archiveNow() {
        // Point-in-time recovery needs a commit after the target time.
        postgres.askPrimary("select pg_current_xact_id()");
        var finished = postgres.askPrimary("select pg_walfile_name(pg_switch_wal())");
        var archived = clock.eventually(
                ARCHIVED_WITHIN,
                () -> postgres.askPrimary(
                                "select coalesce(last_archived_wal >= '" + finished + "', false) from pg_stat_archiver")
                        .equals("t"));
        if (!archived) {
            throw new Problem(
                    "the archive did not receive WAL file " + finished + " within " + ARCHIVED_WITHIN.toSeconds()
                            + " s: " + archiving().look().seen(),
                    "Check the object store with `./chaos status`.");
        }
    }

    /**
     * Restores the database as of a point in time into a separate Cluster. The original database is not changed.
     *
     * @param time after the end of the first base backup; the archive must contain a later commit, see {@link #archiveNow}
     * @throws Problem if the restore fails; the message includes the last log lines. Its cause is a {@link TimeoutException}
     *     if the restore has only not finished
     */
    public RestoredDatabase restoreTo(Instant time) {
        var manifest = onDemand.apply(
                "restored.yaml",
                Map.of(
                        "restore.name",
                        RESTORED,
                        "restore.time",
                        time.truncatedTo(ChronoUnit.MICROS).toString()));
        remove(manifest);
        cluster.apply(manifest);
        var ended = clock.eventually(
                RESTORED_WITHIN, Duration.ofMillis(500), () -> serves() || failed().isPresent(), Boolean::booleanValue);
        var failed = failed();
        if (failed.isPresent()) {
            throw new Problem(
                    "the database as of " + time + " could not be restored: the recovery Job failed\n"
                            + cluster.log(namespace, failed.get().name(), false, LOG_LINES),
                    "Restore to a time between the first backup and the last archived commit.");
        }
        if (ended.isEmpty()) {
            var state = CloudNativePg.look(scratch(), 1).seen();
            // It would take CPU time from the next experiment.
            remove(manifest);
            throw new Problem(
                    "the restore to " + time + " did not finish within " + RESTORED_WITHIN.toMinutes() + " min: "
                            + state,
                    "Read the recovery Job's log in the evidence. If it was replaying WAL, begin with recentBackup().",
                    new TimeoutException());
        }
        return new RestoredDatabase(cluster, namespace, RESTORED + "-1", () -> remove(manifest));
    }

    /** Calls {@link #archiveNow}, then {@link #restoreTo}. */
    public RestoredDatabase asOf(Instant time) {
        archiveNow();
        return restoreTo(time);
    }

    private JsonNode scratch() {
        return object(CloudNativePg.API, "Cluster", RESTORED).path("status");
    }

    private boolean serves() {
        return CloudNativePg.look(scratch(), 1).steady();
    }

    /** The restore Job fails if the object store lacks a file that it needs. */
    private Optional<PodStatus> failed() {
        return restored.pods().stream()
                .filter(pod -> pod.phase().equals("Failed"))
                .findFirst();
    }

    private void remove(String manifest) {
        cluster.delete(manifest);
        if (!clock.eventually(GONE_WITHIN, () -> restored.pods().isEmpty())) {
            throw new Problem(
                    "the pods of the restored cluster " + RESTORED + " were not deleted in time",
                    "Delete them with `./chaos kubectl -n " + namespace + " delete pod -l cnpg.io/cluster=" + RESTORED
                            + " --force`.",
                    new TimeoutException());
        }
    }

    /** The recovery window and the status of the last backup. */
    @Override
    @API(status = INTERNAL)
    public List<Evidence> evidence() {
        return List.of(Evidence.named("the backups", folder -> {
            Files.writeString(
                    folder.resolve("backups.txt"),
                    recoveryWindow().toPrettyString() + "\n" + lastBackup().toPrettyString() + "\n"
                            + archiving().look().seen() + "\n");
        }));
    }

    @Override
    public String toString() {
        return ID;
    }
}
