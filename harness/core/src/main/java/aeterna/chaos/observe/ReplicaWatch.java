package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.DesiredReplicas;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records the desired replicas of each Deployment and StatefulSet, and every change. They tell a scale-in from a missing pod. */
public record ReplicaWatch(Cluster cluster, String namespace, Clock clock) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        Map<String, DesiredReplicas> known = new ConcurrentHashMap<>();
        var subscription = cluster.watchReplicas(namespace, new ChangeListener<DesiredReplicas>() {
            @Override
            public void seen(DesiredReplicas now) {
                if (!now.equals(known.put(now.workload(), now))) {
                    recorder.record(new RunEvent.ReplicasSeen(clock.nanos(), now.workload(), now.count()));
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
