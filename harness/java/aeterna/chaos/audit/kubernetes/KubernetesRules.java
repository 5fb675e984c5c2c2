package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.Rule;
import java.util.List;

/** The rules for Kubernetes' own objects. */
public final class KubernetesRules {
    private KubernetesRules() {}

    /** All rules of this package. */
    public static List<Rule> all() {
        return List.of(
                // Scheduling
                new PodsWithoutPlace(),
                new MayShareNode(),
                new MayShareZone(),
                new SpreadMissesItself(),
                new NoRoomWithoutZone(),
                new UpdateSkewsSpread(),
                new TiedToOneDomain(),
                new PinnedToOneDomain(),
                new KeptOut(),
                new HostPortTakesNodes(),
                new NeverEvicted(),
                new EvictedLate(),
                // Disruption budgets
                new NoBudget(),
                new BudgetBlocksEvictions(),
                new BudgetRoundsUp(),
                new BudgetsOverlap(),
                new BudgetTakesJobs(),
                new BudgetKeepsNone(),
                new BudgetCountsSeveral(),
                new UnhealthyBlocksDrain(),
                new ZoneCannotBeDrained(),
                // Quorums
                new ZoneTakesMajority(),
                new EvenVoters(),
                new BudgetBelowMajority(),
                new ScalesVoters(),
                // Volumes
                new VolumeTaken(),
                new VolumeShared(),
                new VolumeHoldsPod(),
                new VolumeBoundTooEarly(),
                new DataInPod(),
                new DataOnNode(),
                // Probes
                new NoReadiness(),
                new AlwaysReady(),
                new OpenPortIsReady(),
                new NoticedLate(),
                new TimeoutOverPeriod(),
                new LivenessAsksReadiness(),
                new RestartedAtOnce(),
                new OneSlowAnswer(),
                new KilledAtStart(),
                new KilledInRecovery(),
                // Termination
                new LeavesAtOnce(),
                new PreStopNeedsShell(),
                new KilledWhileLeaving(),
                new KilledWithoutNotice(),
                // Rollouts
                new NoRoomForUpdate(),
                new UpdatedAllAtOnce(),
                new RecreatedForUpdate(),
                new GivenUpTooEarly(),
                new CrashRollsOut(),
                new HalfUpdated(),
                new NeverUpdated(),
                new NoWayBack(),
                // Replicas and autoscaling
                new SingleReplica(),
                new BarePod(),
                new CannotScale(),
                new FightsReplicas(),
                new CannotMeasure(),
                new ScalesToOne(),
                new ScalesNothing(),
                new ScaledTwoWays(),
                // Networking
                new SelectsNothing(),
                new NoSuchPort(),
                new ServiceTakesJobs(),
                new AnsweredLocallyOnly(),
                new ServesUnready(),
                new PodsWithoutNames(),
                new IngressLeadsNowhere(),
                new ProxyCachesAddresses(),
                new ClosedPort(),
                new PolicyCutsService(),
                new NamesForgotten(),
                // Admission, resources and images
                new DroppedField(),
                new RemovedVersion(),
                new WebhookStopsPods(),
                new NoSuchPriority(),
                new OutrankedData(),
                new NothingRequested(),
                new NoMemoryRequest(),
                new MovingTag(),
                new AsksRegistryToStart(),
                // Jobs
                new JobWithoutLimit(),
                new JobMissesStart(),
                new JobGivesUp(),
                // Runbooks
                new NoSuchPod(),
                new InstanceByNumber(),
                new DrainForOutage(),
                new LeftCordoned());
    }
}
