package aeterna.chaos.audit.stores.postgres;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import java.util.Set;
import java.util.stream.Stream;

/** The rules for resources that CloudNativePG cannot reconcile. */
public final class InvalidResourceRules {
    private InvalidResourceRules() {}

    /** A PostgreSQL parameter that CloudNativePG manages itself. */
    public static final Rule OPERATOR_MANAGED_PARAMETER = new Rule(
            "parameter-refused",
            Severity.ERROR,
            "The operator rejects the Cluster, so it is neither created nor updated.",
            "Remove the parameter. Most of them have a field in the Cluster resource.",
            PostgresCluster.DOCS + "postgresql_conf/#fixed-parameters",
            Rule.forEach(PostgresCluster::of, InvalidResourceRules::operatorManagedParameter));

    /** As of 1.30; {@link StandbyRules#MANUAL_STANDBY_NAMES} has the one that is missing here. */
    private static final Set<String> FIXED = Set.of("""
        allow_system_table_mods archive_cleanup_command archive_command archive_mode bonjour bonjour_name cluster_name
        config_file data_directory data_sync_retry event_source external_pid_file hba_file hot_standby ident_file
        jit_provider listen_addresses log_destination log_directory log_file_mode log_filename log_rotation_age
        log_rotation_size log_truncate_on_rotation logging_collector pg_failover_slots.primary_dsn
        pg_failover_slots.standby_slot_names port primary_conninfo primary_slot_name promote_trigger_file
        recovery_end_command recovery_min_apply_delay recovery_target recovery_target_action recovery_target_inclusive
        recovery_target_lsn recovery_target_name recovery_target_time recovery_target_timeline recovery_target_xid
        restart_after_crash restore_command shared_preload_libraries ssl ssl_ca_file ssl_cert_file ssl_crl_file
        ssl_dh_params_file ssl_key_file ssl_passphrase_command ssl_passphrase_command_supports_reload
        ssl_prefer_server_ciphers stats_temp_directory synchronized_standby_slots syslog_facility syslog_ident
        syslog_sequence_numbers syslog_split_messages temp_tablespaces unix_socket_directories unix_socket_group
        unix_socket_permissions
        """.strip().split("\\s+", -1));

    private static void operatorManagedParameter(PostgresCluster cluster, Manifests manifests, Findings findings) {
        cluster.spec()
                .at("postgresql", "parameters")
                // The operator adds these parameters to the live object.
                .filter(parameters -> parameters.isMapping() && !Manifests.isLive(cluster.object()))
                .ifPresent(parameters -> parameters.map().forEach((name, value) -> {
                    if (FIXED.contains(name)) {
                        findings.at(
                                value,
                                cluster.id(),
                                "CloudNativePG sets " + name + " itself and rejects it here",
                                "spec: {postgresql: {parameters: {" + name + ": null}}}");
                    }
                }));
    }

    /** A Pooler or backup that refers to a CloudNativePG cluster which does not exist. */
    public static final Rule MISSING_POSTGRES_CLUSTER = new Rule(
            "cluster-not-there",
            Severity.ERROR,
            "The pooler has no database, or the backup is never taken.",
            "Use the name of the Cluster.",
            PostgresCluster.DOCS + "connection_pooling/",
            InvalidResourceRules::missingPostgresCluster);

    private static void missingPostgresCluster(Manifests manifests, Findings findings) {

        Stream.of(OperatorKind.CNPG_POOLER, OperatorKind.CNPG_SCHEDULED_BACKUP, OperatorKind.CNPG_BACKUP)
                .flatMap(kind -> manifests.ofKind(kind).stream())
                .filter(object -> object.has("spec", "cluster", "name"))
                // Without any Cluster in the namespace, the Cluster is in other files.
                .filter(object ->
                        manifests.hasKind(Manifests.type(OperatorKind.CNPG_CLUSTER), KubeObjects.namespace(object)))
                .filter(object -> PostgresCluster.usedBy(object, manifests).isEmpty())
                .forEach(object -> findings.atMost(
                                Severity.WARNING, !KubeObjects.kind(object).equals("Pooler"))
                        .at(
                                object.get("spec").get("cluster").get("name"),
                                KubeObjects.id(object),
                                "there is no Cluster " + PostgresCluster.clusterName(object)));
    }
}
