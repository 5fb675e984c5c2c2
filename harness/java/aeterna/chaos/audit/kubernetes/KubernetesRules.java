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
                new UnschedulableReplicas(),
                new MayShareNode(),
                new MayShareZone(),
                new SpreadSelectorMismatch(),
                new UnschedulableDuringZoneOutage(),
                new UpdateSkewsSpread(),
                new AffinityToOneDomain(),
                new PinnedToOneDomain(),
                new ExcludedByAntiAffinity(),
                new HostPortConflict(),
                new UnlimitedNodeFailureToleration(),
                new LongNodeFailureToleration(),
                // Disruption budgets
                new NoBudget(),
                new BudgetBlocksEvictions(),
                new BudgetRoundsUp(),
                new BudgetsOverlap(),
                new BudgetSelectsJobs(),
                new BudgetAllowsAllEvictions(),
                new BudgetSpansWorkloads(),
                new UnhealthyBlocksDrain(),
                new ZoneCannotBeDrained(),
                // Quorums
                new MajorityInOneZone(),
                new EvenVoters(),
                new BudgetBelowMajority(),
                new ScalesVoters(),
                // Volumes
                new RolloutWithRwoVolume(),
                new SharedRwoVolume(),
                new SinglePodWithRwoVolume(),
                new ImmediateVolumeBinding(),
                new StoreWithoutVolume(),
                new WritableHostPath(),
                // Probes
                new NoReadiness(),
                new AlwaysReady(),
                new TcpReadinessProbe(),
                new SlowReadinessProbe(),
                new TimeoutOverPeriod(),
                new LivenessOnReadinessEndpoint(),
                new LivenessEqualsReadiness(),
                new LivenessThresholdOfOne(),
                new ShortStartupAllowance(),
                new ShortStoreStartupAllowance(),
                // Termination
                new MissingPreStopDelay(),
                new PreStopNeedsShell(),
                new PreStopExceedsGracePeriod(),
                new ZeroGracePeriod(),
                // Rollouts
                new UnschedulableSurgePod(),
                new RolloutStopsAllPods(),
                new RecreateStrategy(),
                new ShortProgressDeadline(),
                new RolloutWithoutReadiness(),
                new RolloutPartition(),
                new PausedDeployment(),
                new NoRevisionHistory(),
                // Replicas and autoscaling
                new SingleReplica(),
                new BarePod(),
                new UnreachableMaxReplicas(),
                new ReplicasWithAutoscaler(),
                new AutoscalerWithoutRequests(),
                new ScalesToOne(),
                new MissingScaleTarget(),
                new ConflictingAutoscalers(),
                // Networking
                new SelectsNothing(),
                new NoSuchPort(),
                new ServiceSelectsJobs(),
                new LocalTrafficPolicy(),
                new PublishesNotReadyAddresses(),
                new MissingHeadlessService(),
                new MissingIngressBackend(),
                new ProxyCachesAddresses(),
                new ClosedPort(),
                new PolicyBlocksServicePort(),
                new EgressWithoutDns(),
                // Admission, resources and images
                new UnknownApiField(),
                new RemovedVersion(),
                new WebhookDeadlock(),
                new NoSuchPriority(),
                new LowStorePriority(),
                new NoResourceRequests(),
                new NoMemoryRequest(),
                new UnpinnedImageTag(),
                new PullPolicyAlways(),
                // Jobs
                new CronJobWithoutDeadline(),
                new ShortStartingDeadline(),
                new JobWithoutRetries(),
                // Runbooks
                new NoSuchPod(),
                new PrimaryAssumedByOrdinal(),
                new DrainAsZoneOutage(),
                new DrainWithoutUncordon());
    }
}
