package aeterna.chaos.audit.stores.postgres;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;

/** The rules for CloudNativePG's backups. */
public final class BackupRules {
    private BackupRules() {}

    /** A ScheduledBackup with a five-field schedule, although CloudNativePG reads six fields. */
    public static final Rule FIVE_FIELD_BACKUP_SCHEDULE = new Rule(
            "backup-each-hour",
            Severity.WARNING,
            "Backups run every hour, minute or second instead of at the intended time, which costs I/O and storage.",
            "Start the schedule with a field for seconds: 0 0 2 * * * is 02:00 every day.",
            PostgresCluster.DOCS + "backup/#scheduled-backups",
            Rule.forKind(OperatorKind.CNPG_SCHEDULED_BACKUP, BackupRules::fiveFieldBackupSchedule));

    private static void fiveFieldBackupSchedule(Yaml backup, Manifests manifests, Findings findings) {
        var fields = backup.textAt("spec", "schedule").orElse("").strip().split("\\s+", -1);
        if (fields.length == 5 && !fields[0].startsWith("@")) {
            findings.at(
                    backup.atOrSelf("spec", "schedule"),
                    KubeObjects.id(backup),
                    "'" + String.join(" ", fields) + "' is read as second " + fields[0] + ", minute " + fields[1]
                            + ", hour " + fields[2],
                    "spec: {schedule: " + YamlText.of("0 " + String.join(" ", fields)) + "}");
        }
    }

    /** CloudNativePG backups that use the deprecated barmanObjectStore. */
    public static final Rule NATIVE_BACKUP = new Rule(
            "native-backup",
            Severity.WARNING,
            "After an upgrade of the operator to 1.32, neither WAL nor backups are archived.",
            "Migrate to the Barman Cloud plugin: create an ObjectStore, add the plugin to the Cluster, and set method:"
                    + " plugin in its backups.",
            PostgresCluster.DOCS + "appendixes/backup_barmanobjectstore/",
            "BackupRestoreScenario",
            BackupRules::nativeBackup);

    private static final String PLUGIN = "barman-cloud.cloudnative-pg.io";

    private static void nativeBackup(Manifests manifests, Findings findings) {
        for (var cluster : PostgresCluster.of(manifests)) {
            cluster.spec()
                    .at("backup", "barmanObjectStore")
                    .ifPresent(store ->
                            findings.at(store, cluster.id(), "barmanObjectStore is removed in CloudNativePG 1.32"));
        }
        for (var backup : manifests.ofKind(OperatorKind.CNPG_SCHEDULED_BACKUP)) {
            if (backup.textAt("spec", "method").orElse("barmanObjectStore").equals("barmanObjectStore")
                    // The finding for the Cluster covers its backups.
                    && PostgresCluster.usedBy(backup, manifests)
                            .flatMap(cluster -> cluster.at("spec", "backup", "barmanObjectStore"))
                            .isEmpty()) {
                findings.at(
                        backup.atOrSelf("spec", "method"),
                        KubeObjects.id(backup),
                        "the method is barmanObjectStore"
                                + (!backup.has("spec", "method") ? " (the default)" : "")
                                + ", which is removed in CloudNativePG 1.32",
                        PostgresCluster.usedBy(backup, manifests)
                                .filter(cluster -> cluster.at("spec", "plugins")
                                        .map(Yaml::scalarText)
                                        .orElse("")
                                        .contains(PLUGIN))
                                .map(cluster -> "spec: {method: plugin, pluginConfiguration: {name: " + PLUGIN + "}}"));
            }
        }
    }

    /** A CloudNativePG cluster with WAL archiving but without a ScheduledBackup. */
    public static final Rule ARCHIVE_WITHOUT_BACKUP = new Rule(
            "archive-without-backup",
            Severity.WARNING,
            "WAL cannot be restored without a base backup, so a lost or corrupted database cannot be recovered.",
            "Add a ScheduledBackup for the cluster.",
            PostgresCluster.DOCS + "backup/#scheduled-backups",
            "BackupRestoreScenario",
            Rule.forEach(PostgresCluster::of, BackupRules::archiveWithoutBackup));

    private static void archiveWithoutBackup(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var backups = manifests.usersOf(cluster.object(), OperatorKind.CNPG_SCHEDULED_BACKUP);
        cluster.settings()
                .archive()
                .filter(archive -> backups.findAny().isEmpty())
                .ifPresent(archive -> findings.at(
                        archive,
                        cluster.id(),
                        "WAL is archived, but no ScheduledBackup refers to this cluster",
                        archive.textAt("name").map(plugin -> scheduledBackup(cluster, plugin))));
    }

    private static String scheduledBackup(PostgresCluster cluster, String plugin) {
        var namespace = KubeObjects.namespace(cluster.object());
        return """
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: {name: %1$s%2$s}
spec:
  schedule: "0 0 2 * * *"
  cluster: {name: %1$s}
  method: plugin
  pluginConfiguration: {name: %3$s}
""".formatted(
                        YamlText.of(cluster.name()),
                        namespace.isEmpty() ? "" : ", namespace: " + YamlText.of(namespace),
                        YamlText.of(plugin));
    }
}
