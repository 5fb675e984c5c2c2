package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.RestartedPod;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Replaces the pods that have restarted lately. The kubelet doubles its delay with each restart of a container, so a trial would pay for
 * the earlier ones. Upstream's k3s cannot restart the kubelet alone, and a shorter back-off would be gentler than production. Used once.
 */
final class BackOffReset {
    /** How long the kubelet remembers a restart. */
    private static final Duration REMEMBERED = Duration.ofMinutes(10);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final Timekeeper time;
    private final Consumer<String> tell;
    private final Runnable onEviction;
    private final Set<String> handledUids = new HashSet<>();
    private final Map<String, Integer> evictionsByWorkload = new HashMap<>();

    /** @param replicas the Ready pods of its workload, including itself */
    private record EvictedPod(PodStatus pod, int replicas) {}

    BackOffReset(Cluster cluster, Timekeeper time, Consumer<String> tell, Runnable onEviction) {
        this.cluster = cluster;
        this.time = time;
        this.tell = tell;
        this.onEviction = onEviction;
    }

    /**
     * Replaces one pod of each workload at a time, and returns whether it has replaced any. It stops at a replacement that fails,
     * because a further eviction could take the last replica.
     *
     * @param setUpAt as {@link TestbedRepair.Repairable#setUpAt}
     * @param becomesSteady waits for the stack
     */
    boolean carryOut(Instant setUpAt, BooleanSupplier becomesSteady) throws InterruptedException {
        var round = evictNext(setUpAt);
        while (!round.isEmpty() && awaitReplacements(round) && becomesSteady.getAsBoolean()) {
            round = evictNext(setUpAt);
        }
        return !evictionsByWorkload.isEmpty();
    }

    private List<EvictedPod> evictNext(Instant setUpAt) {
        var round = new TreeMap<String, EvictedPod>();
        for (var restarted : cluster.restartedPods()) {
            var pod = restarted.status();
            if (!isDelayed(restarted) || round.containsKey(pod.workload()) || !handledUids.add(pod.uid())) {
                continue;
            }
            var replicas = readyReplicas(pod);
            // A replacement may crash while its store is replaced too. One that always crashes is given up.
            var mayHelp = evictionsByWorkload.getOrDefault(pod.workload(), 0) <= replicas;
            if (mayHelp
                    && isReplaceable(restarted, replicas, setUpAt)
                    && cluster.evict(pod.namespace(), pod.name(), pod.uid()).accepted()) {
                onEviction.run();
                evictionsByWorkload.merge(pod.workload(), 1, Integer::sum);
                round.put(pod.workload(), new EvictedPod(pod, replicas));
            } else {
                tell.accept(pod.id() + " has restarted and cannot be replaced, so the kubelet delays its next restart");
            }
        }
        if (!round.isEmpty()) {
            tell.accept("replacing restarted pods, to reset their back-off: " + String.join(", ", round.keySet()));
        }
        return List.copyOf(round.values());
    }

    private boolean isDelayed(RestartedPod pod) {
        return pod.status().ready()
                && !pod.status().namespace().equals("kube-system")
                && time.wallTime().isBefore(pod.restarted().plus(REMEMBERED));
    }

    /** Only the replicas of a Deployment are interchangeable, so any other pod may have the only copy of its data. */
    private static boolean isReplaceable(RestartedPod pod, int replicas, Instant setUpAt) {
        var losesData = switch (pod.storage()) {
            // A step of the deployment may have set the container up since its restart.
            case CONTAINER -> pod.restarted().isBefore(setUpAt);
            case NODE -> true;
            case CLAIM -> false;
        };
        var kind = pod.status().controllerKind();
        return (pod.status().isReschedulable() || kind.equals("DaemonSet"))
                && (!losesData || (kind.equals("Deployment") && replicas > 1));
    }

    private boolean awaitReplacements(List<EvictedPod> round) throws InterruptedException {
        return time.until(TIMEOUT, INTERVAL, () -> round.stream().allMatch(this::isReplaced));
    }

    private boolean isReplaced(EvictedPod evicted) {
        var old = evicted.pod();
        return cluster.pod(old.namespace(), old.name())
                        .filter(pod -> pod.uid().equals(old.uid()))
                        .isEmpty()
                && readyReplicas(old) >= evicted.replicas();
    }

    private int readyReplicas(PodStatus of) {
        return Math.toIntExact(cluster.pods(of.namespace(), Map.of()).stream()
                .filter(pod -> pod.workload().equals(of.workload()) && pod.ready() && !pod.terminating())
                .count());
    }
}
