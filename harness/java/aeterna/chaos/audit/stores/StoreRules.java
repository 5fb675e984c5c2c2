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
                new WritesStop(),
                new StandbyNamesByHand(),
                new ParameterRefused(),
                new AcknowledgedAlone(),
                new LaggingStandbyPromoted(),
                new ZoneTakesConfirmer(),
                new StandbyHangsWithPrimary(),
                new LeaseOutlastsPromise(),
                new HungPrimaryNoticedLate(),
                new ShutdownWaitsForPooler(),
                new PromiseBelowFloor(),
                new EndlessStop(),
                new JoinJobIgnoresSpread(),
                new InstancesShareNode(),
                new BackupEachHour(),
                new NativeBackup(),
                new ArchiveWithoutBackup(),
                new IsolationCheckOff(),
                new MaintenanceLeftOpen(),
                new LeftFenced(),
                new FailoverDelayed(),
                new BudgetsSwitchedOff(),
                new LostStandbyFillsDisk(),
                new SinglePooler(),
                new PoolerRetriesLate(),
                new PoolerDropsClients(),
                new ClusterNotThere(),
                new ListensThroughPooler(),
                new SingleOperator(),
                new KnownFailoverBugs(),
                new OneCopy(),
                new WriteOnOnePeer(),
                new PeersApart(),
                new NoSpareVoter(),
                new PeersStartInTurn(),
                new CacheStaysOnLostNode(),
                new SingleCache(),
                new CacheForgets(),
                new CachesApart(),
                new TooFewSentinels(),
                new OpalDeaf(),
                new BoundToOnePod(),
                new ReplicatedTwice(),
                new AlertNeverFires(),
                new AlertCountsLostPeers(),
                new AlertFires(),
                new AlertSilentWhenGone(),
                new AlertAfterPromise(),
                new RulesInAlertmanager(),
                new ReceiverMissing(),
                new AlertmanagerSilent(),
                new AlertsNotSent(),
                new ScrapedTooRarely(),
                new WindowTooShort(),
                new StoreWithoutAlert(),
                new NoPooler(),
                new StaticReadiness(),
                new EndsWithoutDatabase(),
                new KeyNotRead());
    }
}
