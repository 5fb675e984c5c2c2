package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Zone;
import aeterna.chaos.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Records when drained pods wait for volumes that a cloud would attach to another node of their zone.
 *
 * @param classes the StorageClasses that stand in for those of a production cluster
 */
public record VolumeWaitWatch(Cluster cluster, String namespace, Supplier<List<String>> classes, Clock clock)
        implements Observer {
    private static final Pattern VOLUME_ELSEWHERE = Pattern.compile(PodState.VOLUME_ELSEWHERE);

    @Override
    public Watch watch(Recorder recorder) {
        var subscription = cluster.watchPods(namespace, new PodListener() {
            // Whether each unschedulable pod could move, by its uid.
            private final Map<String, Boolean> unschedulable = new HashMap<>();

            private Set<String> recorded = Set.of();

            @Override
            public synchronized void seen(PodStatus pod) {
                if (pod.state().step() == PodState.PodStep.UNSCHEDULABLE) {
                    unschedulable.put(pod.uid(), couldMove(pod));
                    recordChange();
                } else {
                    gone(pod);
                }
            }

            @Override
            public synchronized void gone(PodStatus pod) {
                unschedulable.remove(pod.uid());
                recordChange();
            }

            @Override
            public void missed(String why) {
                // PodWatch records the gap, and the informer then lists all pods again.
            }

            private void recordChange() {
                Set<String> waiting =
                        unschedulable.containsValue(false) ? Set.of() : Set.copyOf(unschedulable.keySet());
                if (!waiting.equals(recorded)) {
                    recorded = waiting;
                    recorder.record(new RunEvent.WaitingForVolumes(clock.nanos(), waiting));
                }
            }
        });
        return subscription::close;
    }

    private boolean couldMove(PodStatus pod) {
        if (!VOLUME_ELSEWHERE.matcher(pod.state().message()).find()) {
            return false;
        }
        var claims = cluster.manifest("v1", "Pod", namespace, pod.name()).stream()
                .flatMap(manifest -> manifest.listAt("spec", "volumes").stream())
                .flatMap(volume -> volume.textAt("persistentVolumeClaim", "claimName").stream())
                .flatMap(name -> cluster.manifest("v1", "PersistentVolumeClaim", namespace, name).stream())
                .filter(claim ->
                        claim.listAt("spec", "accessModes").stream().noneMatch(mode -> mode.is("ReadWriteMany")))
                .toList();
        return !claims.isEmpty()
                && claims.stream()
                        .allMatch(claim -> claim.textAt("spec", "storageClassName")
                                        .filter(classes.get()::contains)
                                        .isPresent()
                                && claim.textAt("metadata", "annotations", "volume.kubernetes.io/selected-node")
                                        .filter(this::drainedBesideSpareNode)
                                        .isPresent());
    }

    /** A failed node does not count, because a cloud disk stays attached to it for minutes. */
    private boolean drainedBesideSpareNode(String name) {
        var ready = cluster.nodes().stream().filter(NodeStatus::ready).toList();
        return ready.stream()
                .filter(node -> node.name().equals(name) && node.cordoned())
                .anyMatch(drained -> ready.stream()
                        .anyMatch(other -> !other.cordoned()
                                && !other.labels().containsKey("node-role.kubernetes.io/control-plane")
                                && Objects.equals(
                                        other.labels().get(Zone.LABEL),
                                        drained.labels().get(Zone.LABEL))));
    }
}
