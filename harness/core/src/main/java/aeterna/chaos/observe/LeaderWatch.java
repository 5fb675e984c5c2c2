package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.LeaseStatus;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.util.HashMap;
import java.util.Map;

/** Records the initial holders of leader Leases, and every renewal, release and acquisition. */
public record LeaderWatch(Cluster cluster, String namespace, Clock clock) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        Map<String, LeaseStatus> known = new HashMap<>();
        var subscription = cluster.watchLeases(namespace, new ChangeListener<LeaseStatus>() {
            @Override
            public void seen(LeaseStatus now) {
                if (!now.equals(known.put(now.name(), now))) {
                    recorder.record(new Entry.LockSeen(clock.nanos(), now.name(), now.holder(), now.length()));
                }
            }

            @Override
            public void missed(String why) {
                recorder.record(new Entry.Trouble(clock.nanos(), "lease watch", why));
            }
        });
        return subscription::close;
    }
}
