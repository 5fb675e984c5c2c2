package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ClusterEvent;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Comparator;

/**
 * Puts on the timeline why kubelets and operators acted, from Kubernetes' events. They are read once, when the clients have stopped, and
 * stand where the cluster's clock has them, in whole seconds.
 */
public record EventWatch(Cluster cluster, String namespace, Timekeeper time) implements Observer {
    /** The first ones tell the cause; the evidence has all. */
    private static final int MOST = 40;

    @Override
    public Watch watch(Recorder recorder) {
        var began = time.wallTime();
        var beganAt = time.nanos();
        return () -> cluster.events(namespace).stream()
                .filter(event -> !event.at().isBefore(began) && !event.at().isAfter(time.wallTime()))
                .filter(EventWatch::saysWhy)
                .sorted(Comparator.comparing(ClusterEvent::at))
                .limit(MOST)
                .forEach(event -> recorder.record(new Entry.Observed(
                        beganAt + Duration.between(began, event.at()).toNanos(),
                        "event",
                        event.subject(),
                        event.message() + (event.count() > 1 ? " (the last of " + event.count() + ")" : ""))));
    }

    /** That a pod was scheduled, pulled and started shows without them. */
    private static boolean saysWhy(ClusterEvent event) {
        return event.type().equals("Warning")
                || event.reason().equals("Killing")
                || !event.subject().startsWith("Pod/");
    }
}
