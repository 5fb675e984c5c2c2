package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Records which build each container runs, as its node reports it. It includes init containers, and the pods of hooks and Jobs.
 *
 * @param builds finds the build behind a node's image id
 */
public record BuildWatch(Cluster cluster, List<String> namespaces, UnaryOperator<String> builds, Clock clock)
        implements Observer {
    private record ContainerRun(String uid, String pod, String owner, PodStatus.StartedContainer container) {}

    @Override
    public Watch watch(Recorder recorder) {
        var began = new ConcurrentHashMap<ContainerRun, Long>();
        var ended = new ConcurrentHashMap<String, Long>();
        var listener = new PodListener() {
            @Override
            public void seen(PodStatus pod) {
                pod.containers()
                        .forEach(container -> began.putIfAbsent(
                                new ContainerRun(pod.uid(), pod.id(), pod.owner(), container), clock.nanos()));
                if (pod.terminating() || pod.phase().matches("Succeeded|Failed")) {
                    ended.putIfAbsent(pod.uid(), clock.nanos());
                }
            }

            @Override
            public void gone(PodStatus pod) {
                seen(pod);
                ended.putIfAbsent(pod.uid(), clock.nanos());
            }

            @Override
            public void missed(String why) {
                // PodWatch shares this watch, and records its gaps.
            }
        };
        var subscriptions = namespaces.stream()
                .map(namespace -> cluster.watchPods(namespace, listener))
                .toList();
        return () -> {
            subscriptions.forEach(Subscription::close);
            var known = new HashMap<String, String>();
            began.entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(entry -> {
                var run = entry.getKey();
                // A container whose image is changed in place ends when its successor begins.
                var replaced = began.entrySet().stream()
                        .filter(later -> later.getValue() > entry.getValue()
                                && later.getKey().uid().equals(run.uid())
                                && later.getKey()
                                        .container()
                                        .name()
                                        .equals(run.container().name()))
                        .map(Map.Entry::getValue)
                        .reduce(ended.getOrDefault(run.uid(), Long.MAX_VALUE), Math::min);
                recorder.record(new ReleaseEvent.ContainerRan(
                        clock.nanos(),
                        entry.getValue(),
                        replaced,
                        run.pod(),
                        run.owner(),
                        run.container().name(),
                        ImageReference.normalized(run.container().image()),
                        known.computeIfAbsent(run.container().imageId(), builds)));
            });
        };
    }
}
