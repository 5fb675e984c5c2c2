package aeterna.chaos.model;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What the gate compares between a release and its reference.  */
public sealed interface ReleaseEvent extends Entry {
    /** The fault deploys the release over its reference. Removing the fault is the rollback. */
    record UpgradeBegan(long at) implements ReleaseEvent {}

    /**
     * The builds that the steps of an upgrade must run.
     *
     * @param reference that version's builds, by each name under which a pod may ask for one
     * @param required the names of the release's builds that the team supplies, and that the reference lacks
     */
    record BuildsExpected(long at, Map<String, String> reference, Map<String, String> release, List<String> required)
            implements ReleaseEvent {
        public BuildsExpected {
            reference = Collections.unmodifiableMap(new TreeMap<>(reference));
            release = Collections.unmodifiableMap(new TreeMap<>(release));
            required = required.stream().sorted().toList();
        }
    }

    /**
     * A container ran a build. It is recorded when the attempt ends.
     *
     * @param until when its pod began to stop; {@link Long#MAX_VALUE} if it never did
     * @param image the name under which its pod asked for the image
     * @param build the digest of the image's configuration, or the node's id for an image that Docker did not supply
     */
    record ContainerRan(
            long at, long from, long until, String pod, String owner, String container, String image, String build)
            implements ReleaseEvent {}

    /** The reference is about to be deployed again. */
    record RollbackBegan(long at) implements ReleaseEvent {}

    /**
     * What an upgrade did to the clients. It is recorded with the findings.
     *
     * @param rollback empty if there was none
     * @param latency that of the release, in the last window in which it was deployed
     * @param replaced the workloads that lost a pod in the upgrade
     */
    record UpgradeMeasured(
            long at,
            StepDisruption upgrade,
            Optional<StepDisruption> rollback,
            ServiceLevels.Latency latency,
            List<ReplacedWorkload> replaced)
            implements ReleaseEvent {
        public UpgradeMeasured {
            replaced = List.copyOf(replaced);
        }
    }

    /**
     * What one step did to the clients.
     *
     * @param downtime the sum of the outages with a bad request, for the client that had the most
     * @param failed the bad requests of all clients
     * @param certainDowntime the downtime without the time in which the stack waited for the host's CPUs, or none was idle
     */
    record StepDisruption(Duration recoveryTime, Duration downtime, int failed, Duration certainDowntime) {
        /** That of a whole experiment, without any excuse. */
        public static StepDisruption of(ServiceLevels levels) {
            return new StepDisruption(
                    levels.recoveryTime(), levels.totalDowntime(), levels.failed(), levels.totalDowntime());
        }
    }

    /** What an experiment other than an upgrade did to the clients, measured as a step of an upgrade is. */
    record DisruptionMeasured(long at, StepDisruption disruption) implements ReleaseEvent {}

    /** An earlier run measured this trial of the reference, and this run took it from the cache. */
    record Recalled(long at) implements ReleaseEvent {}

    /** The controller of a pod that an upgrade replaced. A bare pod has its own name, and the kind {@code Pod}. */
    record ReplacedWorkload(String namespace, String kind, String name) {
        /** Whether {@code kubectl rollout restart} applies to it. */
        public boolean restartable() {
            return Set.of("Deployment", "StatefulSet", "DaemonSet").contains(kind);
        }

        @Override
        public String toString() {
            return kind + " " + name;
        }
    }

    /**
     * The figures of an experiment that no finding has as a time. It is recorded with the findings.
     *
     * @param latencies those of the baseline window, by the client's label
     * @param errorRate empty unless one is promised
     */
    record ClientsMeasured(long at, Map<String, BaselineLatency> latencies, Optional<ErrorRate> errorRate)
            implements ReleaseEvent {
        public ClientsMeasured {
            latencies = Collections.unmodifiableMap(new TreeMap<>(latencies));
        }
    }

    record BaselineLatency(Duration median, Duration p90) {}

    /** The measured and the promised share of failed requests, from 0 to 1. */
    record ErrorRate(double share, double limit) {}

    /** What the pods used under load, by workload. An upgrade has one entry for each version. */
    record ResourcesUsed(long at, Map<String, WorkloadUsage> workloads) implements ReleaseEvent {
        public ResourcesUsed {
            workloads = Collections.unmodifiableMap(new TreeMap<>(workloads));
        }
    }

    /**
     * The sum over a workload's pods.
     *
     * @param revision the hash of their template, which tells whether two versions differ; empty if their controller sets none
     */
    record WorkloadUsage(String revision, long millicores, long bytes) {}
}
