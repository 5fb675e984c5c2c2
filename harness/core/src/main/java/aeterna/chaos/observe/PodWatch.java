package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Records every pod change in a namespace, at the time that the watch reports it. */
public record PodWatch(Cluster cluster, String namespace, Clock clock) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        var subscription = cluster.watchPods(namespace, new PodListener() {
            private final AtomicBoolean lost = new AtomicBoolean();
            private final Map<String, PodState> states = new ConcurrentHashMap<>();

            @Override
            public void seen(PodStatus pod) {
                recorder.record(entry(pod, pod.terminating()));
                if (!pod.state().equals(states.put(pod.uid(), pod.state()))) {
                    recorder.record(entry(pod, pod.state()));
                }
                // After a break the informer lists all pods again.
                if (lost.getAndSet(false)) {
                    recorder.record(new RunEvent.WatchResumed(clock.nanos(), RunEvent.WatchLost.PODS));
                }
            }

            @Override
            public void gone(PodStatus pod) {
                recorder.record(entry(pod, true));
                states.remove(pod.uid());
                recorder.record(entry(pod, pod.state().deleted()));
            }

            @Override
            public void missed(String why) {
                if (!lost.getAndSet(true)) {
                    recorder.record(new RunEvent.WatchLost(clock.nanos(), RunEvent.WatchLost.PODS, why));
                }
            }
        });
        return subscription::close;
    }

    private Entry entry(PodStatus pod, PodState state) {
        return new Diagnostic.PodStateSeen(clock.nanos(), pod.id(), pod.uid(), pod.revision(), state);
    }

    private Entry.PodSeen entry(PodStatus pod, boolean gone) {
        return new Entry.PodSeen(
                clock.nanos(),
                pod.id(),
                pod.uid(),
                pod.restarts(),
                pod.owner(),
                pod.node(),
                pod.ready() && !gone,
                gone);
    }
}
