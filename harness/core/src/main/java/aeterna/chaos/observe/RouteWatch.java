package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.ChangeListener;
import aeterna.chaos.cluster.state.EndpointsStatus;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records the initial endpoints of each Service, and every change. Those that clients name are marked. */
public record RouteWatch(Cluster cluster, String namespace, Clock clock, Set<String> ofClients) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        Map<String, List<String>> known = new HashMap<>();
        var subscription = cluster.watchEndpoints(namespace, new ChangeListener<EndpointsStatus>() {
            @Override
            public void seen(EndpointsStatus now) {
                var before = known.put(now.name(), now.ready());
                if (before == null ? !now.ready().isEmpty() : !before.equals(now.ready())) {
                    recorder.record(new Entry.RouteSeen(
                            clock.nanos(), now.name(), now.ready(), ofClients.contains(now.name())));
                }
            }

            @Override
            public void missed(String why) {
                recorder.record(new Entry.Trouble(clock.nanos(), "endpoints watch", why));
            }
        });
        return subscription::close;
    }
}
