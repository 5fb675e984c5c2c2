package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Observes a further namespace of the stack. Its entries explain a result, and no promise reads them. */
public record OtherNamespace(String namespace, Observer observer) implements Observer {
    public static List<Observer> observers(Cluster cluster, String namespace, Timekeeper time) {
        return Stream.of(
                        new PodWatch(cluster, namespace, time),
                        new RouteWatch(cluster, namespace, time, Set.of()),
                        new EventWatch(cluster, namespace, time))
                .<Observer>map(observer -> new OtherNamespace(namespace, observer))
                .toList();
    }

    @Override
    public Watch watch(Recorder recorder) {
        return observer.watch(entry -> recorder.record(new Diagnostic.InNamespace(entry.at(), namespace, entry)));
    }
}
