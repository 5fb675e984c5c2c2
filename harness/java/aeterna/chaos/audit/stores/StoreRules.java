package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.Rule;
import java.util.List;

/** The rules for data stores and monitoring. */
public final class StoreRules {
    private StoreRules() {}

    /** All rules of this package. */
    public static List<Rule> all() {
        return List.of(
                new SingleInstance(),
                new AllStandbysSynchronous(),
                new ManualStandbyNames(),
                new OperatorManagedParameter(),
                new AsynchronousCommits(),
                new LaggingStandbyPromoted(),
                new SynchronousStandbysInOneZone(),
                new ShortWalReceiverTimeout(),
                new LongPrimaryLease(),
                new SlowPrimaryReadinessProbe(),
                new ShutdownWaitsForPooler(),
                new PromiseBelowFloor(),
                new LongStopDelay(),
                new JoinJobIgnoresSpread(),
                new InstancesShareNode(),
                new FiveFieldBackupSchedule(),
                new NativeBackup(),
                new ArchiveWithoutBackup(),
                new IsolationCheckOff(),
                new MaintenanceWindowInProgress(),
                new FencedInstances(),
                new FailoverDelayed(),
                new PostgresBudgetsDisabled(),
                new UnlimitedSlotWal(),
                new SinglePooler(),
                new LongPoolerLoginRetry(),
                new PoolerWithoutPreStop(),
                new MissingPostgresCluster(),
                new ListensThroughPooler(),
                new SingleOperator(),
                new KnownFailoverBugs(),
                new ReplicationFactorOfOne(),
                new LowWriteConsistency(),
                new UnclusteredQdrantReplicas(),
                new NoSpareVoter(),
                new OrderedQdrantStartup(),
                new LongCacheToleration(),
                new SingleCache(),
                new CacheWithoutSnapshots(),
                new UnreplicatedCaches(),
                new TooFewSentinels(),
                new OpalWithoutBroadcast(),
                new ClientUsesPodAddress(),
                new ReplicatedTwice(),
                new AlertNeverFires(),
                new AlertOnQdrantPeerCount(),
                new AlertOnGaugeRate(),
                new AlertIgnoresAbsentSeries(),
                new LongAlertDelay(),
                new RulesInAlertmanager(),
                new ReceiverMissing(),
                new AlertmanagerWithoutNotifications(),
                new PrometheusWithoutAlertmanager(),
                new LongScrapeInterval(),
                new ShortRateWindow(),
                new StoreWithoutAlert(),
                new NoPooler(),
                new StaticReadiness(),
                new StartupWithoutDatabaseWait(),
                new UnusedHelmValue());
    }
}
