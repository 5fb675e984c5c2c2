package aeterna.chaos.audit.rules;

import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.kubernetes.admission.ApiSchemaRules;
import aeterna.chaos.audit.kubernetes.admission.HeapRules;
import aeterna.chaos.audit.kubernetes.admission.ImageRules;
import aeterna.chaos.audit.kubernetes.admission.ResourceRules;
import aeterna.chaos.audit.kubernetes.admission.WebhookRules;
import aeterna.chaos.audit.kubernetes.controllers.AutoscalerRules;
import aeterna.chaos.audit.kubernetes.controllers.JobRules;
import aeterna.chaos.audit.kubernetes.controllers.RolloutRules;
import aeterna.chaos.audit.kubernetes.controllers.SinglePodRules;
import aeterna.chaos.audit.kubernetes.controllers.UpgradeRules;
import aeterna.chaos.audit.kubernetes.disruption.BudgetLimitRules;
import aeterna.chaos.audit.kubernetes.disruption.BudgetSelectorRules;
import aeterna.chaos.audit.kubernetes.disruption.QuorumRules;
import aeterna.chaos.audit.kubernetes.disruption.RunbookRules;
import aeterna.chaos.audit.kubernetes.lifecycle.LivenessRules;
import aeterna.chaos.audit.kubernetes.lifecycle.ReadinessRules;
import aeterna.chaos.audit.kubernetes.lifecycle.SidecarRules;
import aeterna.chaos.audit.kubernetes.lifecycle.TerminationRules;
import aeterna.chaos.audit.kubernetes.network.NetworkPolicyRules;
import aeterna.chaos.audit.kubernetes.network.ProxyRules;
import aeterna.chaos.audit.kubernetes.network.SelectorRules;
import aeterna.chaos.audit.kubernetes.network.ServiceRules;
import aeterna.chaos.audit.kubernetes.scheduling.PendingPodRules;
import aeterna.chaos.audit.kubernetes.scheduling.SpreadRules;
import aeterna.chaos.audit.kubernetes.scheduling.TolerationRules;
import aeterna.chaos.audit.kubernetes.scheduling.VolumeRules;
import java.util.List;

/** The rules for Kubernetes' own objects. */
public final class KubernetesRules {
    private KubernetesRules() {}

    /** All rules, in the order of the rule list. */
    public static List<Rule> all() {
        return List.of(
                // Scheduling
                PendingPodRules.UNSCHEDULABLE_REPLICAS,
                SpreadRules.MAY_SHARE_NODE,
                SpreadRules.MAY_SHARE_ZONE,
                SpreadRules.SPREAD_SELECTOR_MISMATCH,
                PendingPodRules.UNSCHEDULABLE_DURING_ZONE_OUTAGE,
                SpreadRules.UPDATE_SKEWS_SPREAD,
                SpreadRules.AFFINITY_TO_ONE_DOMAIN,
                SpreadRules.PINNED_TO_ONE_DOMAIN,
                PendingPodRules.EXCLUDED_BY_ANTI_AFFINITY,
                PendingPodRules.HOST_PORT_CONFLICT,
                TolerationRules.UNLIMITED_NODE_FAILURE_TOLERATION,
                TolerationRules.LONG_NODE_FAILURE_TOLERATION,
                // Disruption budgets
                BudgetSelectorRules.NO_BUDGET,
                BudgetLimitRules.BUDGET_BLOCKS_EVICTIONS,
                BudgetLimitRules.BUDGET_ROUNDS_UP,
                BudgetSelectorRules.BUDGETS_OVERLAP,
                BudgetSelectorRules.BUDGET_SELECTS_JOBS,
                BudgetLimitRules.BUDGET_ALLOWS_ALL_EVICTIONS,
                BudgetSelectorRules.BUDGET_SPANS_WORKLOADS,
                BudgetLimitRules.UNHEALTHY_BLOCKS_DRAIN,
                BudgetLimitRules.ZONE_CANNOT_BE_DRAINED,
                // Quorums
                QuorumRules.MAJORITY_IN_ONE_ZONE,
                QuorumRules.EVEN_VOTERS,
                QuorumRules.BUDGET_BELOW_MAJORITY,
                QuorumRules.SCALES_VOTERS,
                // Volumes
                VolumeRules.ROLLOUT_WITH_RWO_VOLUME,
                VolumeRules.SHARED_RWO_VOLUME,
                VolumeRules.SINGLE_POD_WITH_RWO_VOLUME,
                VolumeRules.IMMEDIATE_VOLUME_BINDING,
                VolumeRules.STORE_WITHOUT_VOLUME,
                VolumeRules.WRITABLE_HOST_PATH,
                // Probes
                ReadinessRules.NO_READINESS,
                ReadinessRules.ALWAYS_READY,
                ReadinessRules.TCP_READINESS_PROBE,
                ReadinessRules.SLOW_READINESS_PROBE,
                ReadinessRules.TIMEOUT_OVER_PERIOD,
                LivenessRules.LIVENESS_ON_READINESS_ENDPOINT,
                LivenessRules.LIVENESS_EQUALS_READINESS,
                LivenessRules.LIVENESS_THRESHOLD_OF_ONE,
                LivenessRules.SHORT_STARTUP_ALLOWANCE,
                LivenessRules.SHORT_STORE_STARTUP_ALLOWANCE,
                // Termination
                TerminationRules.MISSING_PRE_STOP_DELAY,
                TerminationRules.PRE_STOP_NEEDS_SHELL,
                TerminationRules.PRE_STOP_EXCEEDS_GRACE_PERIOD,
                TerminationRules.SHUTDOWN_EXCEEDS_GRACE_PERIOD,
                TerminationRules.ZERO_GRACE_PERIOD,
                SidecarRules.SIDECAR_STOPS_FIRST,
                // Rollouts
                RolloutRules.UNSCHEDULABLE_SURGE_POD,
                RolloutRules.ROLLOUT_STOPS_ALL_PODS,
                RolloutRules.RECREATE_STRATEGY,
                RolloutRules.SHORT_PROGRESS_DEADLINE,
                RolloutRules.ROLLOUT_WITHOUT_READINESS,
                RolloutRules.ROLLOUT_PARTITION,
                RolloutRules.PAUSED_DEPLOYMENT,
                RolloutRules.NO_REVISION_HISTORY,
                UpgradeRules.VERSION_IN_IMMUTABLE_FIELD,
                UpgradeRules.PASSWORD_CHANGES,
                // Replicas and autoscaling
                SinglePodRules.SINGLE_REPLICA,
                SinglePodRules.BARE_POD,
                AutoscalerRules.UNREACHABLE_MAX_REPLICAS,
                AutoscalerRules.REPLICAS_WITH_AUTOSCALER,
                AutoscalerRules.AUTOSCALER_WITHOUT_REQUESTS,
                SinglePodRules.SCALES_TO_ONE,
                AutoscalerRules.MISSING_SCALE_TARGET,
                AutoscalerRules.CONFLICTING_AUTOSCALERS,
                // Networking
                SelectorRules.SELECTS_NOTHING,
                ServiceRules.NO_SUCH_PORT,
                SelectorRules.SERVICE_SELECTS_JOBS,
                SelectorRules.VERSION_IN_SELECTOR,
                ServiceRules.LOCAL_TRAFFIC_POLICY,
                ServiceRules.PUBLISHES_NOT_READY_ADDRESSES,
                ServiceRules.MISSING_HEADLESS_SERVICE,
                ServiceRules.MISSING_INGRESS_BACKEND,
                ProxyRules.PROXY_CACHES_ADDRESSES,
                NetworkPolicyRules.CLOSED_PORT,
                NetworkPolicyRules.POLICY_BLOCKS_SERVICE_PORT,
                NetworkPolicyRules.EGRESS_WITHOUT_DNS,
                // Admission, resources and images
                ApiSchemaRules.UNKNOWN_API_FIELD,
                ApiSchemaRules.REMOVED_VERSION,
                WebhookRules.WEBHOOK_DEADLOCK,
                ResourceRules.NO_SUCH_PRIORITY,
                ResourceRules.LOW_STORE_PRIORITY,
                ResourceRules.NO_RESOURCE_REQUESTS,
                ResourceRules.NO_MEMORY_REQUEST,
                HeapRules.HEAP_EXCEEDS_LIMIT,
                ImageRules.UNPINNED_IMAGE_TAG,
                ImageRules.PULL_POLICY_ALWAYS,
                // Jobs
                JobRules.CRON_JOB_WITHOUT_DEADLINE,
                JobRules.SHORT_STARTING_DEADLINE,
                JobRules.JOB_WITHOUT_RETRIES,
                // Runbooks
                RunbookRules.NO_SUCH_POD,
                RunbookRules.PRIMARY_ASSUMED_BY_ORDINAL,
                RunbookRules.DRAIN_AS_ZONE_OUTAGE,
                RunbookRules.DRAIN_WITHOUT_UNCORDON);
    }
}
