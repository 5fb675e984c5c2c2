package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.RestartedPod;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Replaces the pods that have restarted lately. The kubelet doubles its delay with each restart of a container, so a trial would pay for
 * the earlier ones. Upstream's k3s cannot restart the kubelet alone, and a shorter back-off would be gentler than production.
 */
record BackOffReset(Cluster cluster, Timekeeper time) {
    /** How long the kubelet remembers a restart. */
    private static final Duration REMEMBERED = Duration.ofMinutes(10);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Replaces one pod at a time, and returns whether it has replaced any. */
    boolean carryOut(Consumer<String> tell) throws InterruptedException {
        var since = time.wallTime().minus(REMEMBERED);
        var replaced = false;
        for (var restarted : cluster.restartedPods()) {
            var pod = restarted.status();
            if (!pod.ready() || restarted.restarted().isBefore(since)) {
                continue;
            }
            var replicas = readyReplicas(pod).size();
            if (!pod.isReschedulable() || mayHaveOnlyCopy(restarted, replicas) || !evict(pod)) {
                tell.accept(pod.id() + " has restarted and cannot be replaced safely, so its next restart is delayed");
                continue;
            }
            replaced = true;
            tell.accept("replacing " + pod.id() + ", so that its earlier restart does not delay the next one");
            if (!time.until(TIMEOUT, INTERVAL, () -> isReplaced(pod, replicas))) {
                // A further eviction could take the last replica. The steady checks report the missing one.
                break;
            }
        }
        return replaced;
    }

    private static boolean mayHaveOnlyCopy(RestartedPod pod, int replicas) {
        return pod.storesOnNode()
                && (replicas == 1 || !pod.status().controllerKind().equals("Deployment"));
    }

    private boolean evict(PodStatus pod) {
        return cluster.evict(pod.namespace(), pod.name(), pod.uid()).answer() == Eviction.Decision.ACCEPTED;
    }

    private boolean isReplaced(PodStatus old, int replicas) {
        return cluster.pod(old.namespace(), old.name())
                        .filter(pod -> pod.uid().equals(old.uid()))
                        .isEmpty()
                && readyReplicas(old).size() >= replicas;
    }

    private List<PodStatus> readyReplicas(PodStatus of) {
        return cluster.pods(of.namespace(), Map.of()).stream()
                .filter(pod -> pod.workload().equals(of.workload()) && pod.ready() && !pod.terminating())
                .toList();
    }
}
