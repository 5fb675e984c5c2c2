package aeterna.chaos.audit.rules;

import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.stores.monitoring.AlertCoverageRules;
import aeterna.chaos.audit.stores.monitoring.AlertDeliveryRules;
import aeterna.chaos.audit.stores.monitoring.AlertExpressionRules;
import aeterna.chaos.audit.stores.postgres.BackupRules;
import aeterna.chaos.audit.stores.postgres.FailoverRules;
import aeterna.chaos.audit.stores.postgres.InstanceRules;
import aeterna.chaos.audit.stores.postgres.InvalidResourceRules;
import aeterna.chaos.audit.stores.postgres.PoolerRules;
import aeterna.chaos.audit.stores.postgres.StandbyRules;
import aeterna.chaos.audit.stores.postgres.WalRules;
import aeterna.chaos.audit.stores.replication.CacheRules;
import aeterna.chaos.audit.stores.replication.DataCopyRules;
import aeterna.chaos.audit.stores.replication.DurabilityRules;
import aeterna.chaos.audit.stores.replication.QdrantRules;
import aeterna.chaos.audit.stores.replication.RecoveryRules;
import aeterna.chaos.audit.stores.replication.StartupRules;
import aeterna.chaos.audit.stores.replication.UnreplicatedStoreRules;
import java.util.List;

/** The rules for data stores and monitoring. */
public final class StoreRules {
    private StoreRules() {}

    /** All rules, in the order of the rule list. */
    public static List<Rule> all() {
        return List.of(
                InstanceRules.SINGLE_INSTANCE,
                StandbyRules.ALL_STANDBYS_SYNCHRONOUS,
                StandbyRules.MANUAL_STANDBY_NAMES,
                InvalidResourceRules.OPERATOR_MANAGED_PARAMETER,
                StandbyRules.ASYNCHRONOUS_COMMITS,
                StandbyRules.LAGGING_STANDBY_PROMOTED,
                StandbyRules.SYNCHRONOUS_STANDBYS_IN_ONE_ZONE,
                FailoverRules.SHORT_WAL_RECEIVER_TIMEOUT,
                FailoverRules.LONG_PRIMARY_LEASE,
                FailoverRules.SLOW_PRIMARY_READINESS_PROBE,
                PoolerRules.SHUTDOWN_WAITS_FOR_POOLER,
                RecoveryRules.PROMISE_BELOW_FLOOR,
                FailoverRules.LONG_STOP_DELAY,
                InstanceRules.JOIN_JOB_IGNORES_SPREAD,
                InstanceRules.INSTANCES_SHARE_NODE,
                BackupRules.FIVE_FIELD_BACKUP_SCHEDULE,
                BackupRules.NATIVE_BACKUP,
                BackupRules.ARCHIVE_WITHOUT_BACKUP,
                FailoverRules.ISOLATION_CHECK_OFF,
                InstanceRules.MAINTENANCE_WINDOW_IN_PROGRESS,
                InstanceRules.FENCED_INSTANCES,
                FailoverRules.FAILOVER_DELAYED,
                InstanceRules.POSTGRES_BUDGETS_DISABLED,
                StandbyRules.UNLIMITED_SLOT_WAL,
                WalRules.WAL_EXCEEDS_VOLUME,
                PoolerRules.SINGLE_POOLER,
                PoolerRules.LONG_POOLER_LOGIN_RETRY,
                PoolerRules.POOLER_WITHOUT_PRE_STOP,
                InvalidResourceRules.MISSING_POSTGRES_CLUSTER,
                PoolerRules.LISTENS_THROUGH_POOLER,
                RecoveryRules.SINGLE_OPERATOR,
                RecoveryRules.KNOWN_FAILOVER_BUGS,
                DataCopyRules.REPLICATION_FACTOR_OF_ONE,
                QdrantRules.LOW_WRITE_CONSISTENCY,
                QdrantRules.UNCLUSTERED_QDRANT_REPLICAS,
                QdrantRules.NO_SPARE_VOTER,
                StartupRules.ORDERED_PEER_STARTUP,
                CacheRules.LONG_CACHE_TOLERATION,
                CacheRules.SINGLE_CACHE,
                CacheRules.CACHE_WITHOUT_SNAPSHOTS,
                UnreplicatedStoreRules.UNREPLICATED_CACHES,
                UnreplicatedStoreRules.UNREPLICATED_DATABASES,
                CacheRules.TOO_FEW_SENTINELS,
                DataCopyRules.OPAL_WITHOUT_BROADCAST,
                RecoveryRules.CLIENT_USES_POD_ADDRESS,
                DataCopyRules.REPLICATED_TWICE,
                DurabilityRules.UNSYNCED_WRITES,
                AlertExpressionRules.ALERT_NEVER_FIRES,
                AlertExpressionRules.ALERT_ON_QDRANT_PEER_COUNT,
                AlertExpressionRules.ALERT_ON_GAUGE_RATE,
                AlertExpressionRules.ALERT_IGNORES_ABSENT_SERIES,
                AlertCoverageRules.LONG_ALERT_DELAY,
                AlertDeliveryRules.RULES_IN_ALERTMANAGER,
                AlertDeliveryRules.RECEIVER_MISSING,
                AlertDeliveryRules.ALERTMANAGER_WITHOUT_NOTIFICATIONS,
                AlertDeliveryRules.PROMETHEUS_WITHOUT_ALERTMANAGER,
                AlertCoverageRules.LONG_SCRAPE_INTERVAL,
                AlertExpressionRules.SHORT_RATE_WINDOW,
                AlertCoverageRules.STORE_WITHOUT_ALERT,
                PoolerRules.NO_POOLER);
    }
}
