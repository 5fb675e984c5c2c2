package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.DesiredReplicas;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Records the desired replicas of each Deployment and StatefulSet, and every change. They tell a scale-in from a missing pod. */
public record ReplicaWatch(Cluster cluster, String namespace, Clock clock) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        var byNameAndKind = new HashMap<String, Map<String, Integer>>();
        var subscription = cluster.watchReplicas(namespace, new ChangeListener<DesiredReplicas>() {
            @Override
            public synchronized void seen(DesiredReplicas now) {
                // A promise counts the pods of a Deployment and of a StatefulSet with the same name together.
                var kinds = byNameAndKind.computeIfAbsent(now.workload(), any -> new HashMap<>());
                if (!Objects.equals(now.count(), kinds.put(now.kind(), now.count()))) {
                    var sum =
                            kinds.values().stream().mapToInt(Integer::intValue).sum();
                    recorder.record(new RunEvent.ReplicasSeen(clock.nanos(), now.workload(), sum));
                }
            }

            @Override
            public void missed(String why) {
                recorder.record(new Entry.Trouble(clock.nanos(), "replicas watch", why));
            }
        });
        return subscription::close;
    }
}
