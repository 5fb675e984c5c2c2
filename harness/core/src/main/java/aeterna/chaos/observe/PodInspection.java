package aeterna.chaos.observe;

import aeterna.chaos.cluster.InspectedContainer;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks inside a stack's pods, for the observations that tell a cause from its rivals. It sends them nothing, and runs only once a promise
 * is overdue or broken.
 */
public record PodInspection(Testbed testbed, List<String> namespaces, Clock clock) implements Observer {
    private static final int MOST_PODS = 40;

    @Override
    public boolean repeatsDuringOutage() {
        return true;
    }

    /** Records once on which ports each pod listens, and which pods have connected to it. */
    @Override
    public Watch watch(Recorder recorder) {
        var pods = pods();
        ports(pods, inspect(pods, List.of())).forEach(recorder::record);
        return () -> {};
    }

    /** The same for a finished history, and the state of each container. Files are searched only after a loss of data. */
    public List<Entry> after(History history) {
        var pods = pods();
        var lostData = history.lostData();
        var containers = inspect(pods, lostData ? keyPrefixes(history) : List.of());
        var entries = new ArrayList<Entry>(ports(pods, containers));
        pods.forEach(pod -> named(pod, containers).forEach(entries::add));
        return entries;
    }

    private List<PodStatus> pods() {
        return namespaces.stream()
                .flatMap(namespace -> testbed.cluster().recentPods(namespace, Map.of()).stream())
                .filter(pod -> pod.phase().equals("Running"))
                .limit(MOST_PODS)
                .toList();
    }

    private List<InspectedContainer> inspect(List<PodStatus> pods, Collection<String> texts) {
        return testbed.inspect(pods.stream().map(PodStatus::uid).toList(), texts);
    }

    private List<Diagnostic.PortsSeen> ports(List<PodStatus> pods, List<InspectedContainer> containers) {
        var at = clock.nanos();
        var tracked = testbed.connections();
        return pods.stream()
                .flatMap(pod -> containers.stream()
                        .filter(container -> container.podUid().equals(pod.uid()))
                        .limit(1)
                        .map(container -> {
                            var from = tracked.stream()
                                    .filter(connection -> connection.to().equals(pod.address()))
                                    .map(connection -> connection.from())
                                    .collect(Collectors.toSet());
                            var callers = pods.stream()
                                    .filter(caller -> from.contains(caller.address()))
                                    .map(PodStatus::uid)
                                    .toList();
                            return new Diagnostic.PortsSeen(at, pod.uid(), container.ports(), callers);
                        }))
                .toList();
    }

    private Stream<Diagnostic.ContainerSeen> named(PodStatus pod, List<InspectedContainer> containers) {
        return testbed.cluster().parts(pod.namespace(), pod.name()).stream()
                .flatMap(parts -> parts.containers().entrySet().stream())
                .sorted(Map.Entry.comparingByKey())
                .flatMap(named -> containers.stream()
                        .filter(container -> container.id().equals(named.getValue()))
                        .map(container -> new Diagnostic.ContainerSeen(
                                clock.nanos(),
                                pod.uid(),
                                named.getKey(),
                                container.program(),
                                container.ignoresStop(),
                                container.lockedFiles(),
                                container.holding())));
    }

    /** The keys of one client differ only in the number at their end. */
    private static List<String> keyPrefixes(History history) {
        return history
                .all(Op.class)
                .filter(op -> op.acknowledged() && !op.key().isEmpty())
                .collect(Collectors.toMap(Op::client, Op::key, (earlier, later) -> later))
                .values()
                .stream()
                .map(key -> key.replaceFirst("\\d+$", ""))
                .filter(prefix -> !prefix.isEmpty())
                .sorted()
                .toList();
    }
}
