package aeterna.chaos.observe;

import aeterna.chaos.cluster.InspectedContainer;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Records the CPU and memory that each workload uses under load: in the warm-up, and again after an upgrade. */
public record UsageWatch(Testbed testbed, List<String> namespaces, Clock clock) implements Observer {
    /** The kernel counts CPU time in ticks of 10 ms, so a shorter time shows little. */
    private static final Duration SHORTEST = Duration.ofSeconds(2);

    private record Sample(long at, List<PodStatus> pods, List<InspectedContainer> containers) {
        long cpuNanos(String container) {
            return containers.stream()
                    .filter(one -> one.id().equals(container))
                    .mapToLong(one -> one.cpu().toNanos())
                    .sum();
        }
    }

    @Override
    public Watch watch(Recorder recorder) {
        var began = new AtomicReference<Optional<Sample>>(Optional.empty());
        return new Watch() {
            @Override
            public void beforeFault(BlastRadius hit) {
                beforeEnd();
            }

            @Override
            public void underLoad() {
                began.set(Optional.of(sample()));
            }

            @Override
            public void beforeEnd() {
                began.getAndSet(Optional.empty())
                        .filter(first -> clock.since(first.at()).compareTo(SHORTEST) >= 0)
                        .ifPresent(first -> recorder.record(usage(first, sample())));
            }

            @Override
            public void close() {}
        };
    }

    private Sample sample() {
        var pods = namespaces.stream()
                .flatMap(namespace -> testbed.cluster().recentPods(namespace, Map.of()).stream())
                .filter(pod ->
                        pod.ready() && !pod.terminating() && !pod.controller().isEmpty())
                .toList();
        var containers = testbed.inspect(pods.stream().map(PodStatus::uid).toList(), List.of());
        return new Sample(clock.nanos(), pods, containers);
    }

    private static ReleaseEvent.ResourcesUsed usage(Sample first, Sample last) {
        var workloads = new TreeMap<String, ReleaseEvent.WorkloadUsage>();
        last.pods().stream()
                .collect(Collectors.groupingBy(PodStatus::controller))
                .forEach((name, pods) -> {
                    var uids = pods.stream().map(PodStatus::uid).toList();
                    var containers = last.containers().stream()
                            .filter(container -> uids.contains(container.podUid()))
                            .toList();
                    // The CPU time of a process that has ended may be gone from the sum.
                    var cpu = containers.stream()
                            .mapToLong(one -> Math.max(0, one.cpu().toNanos() - first.cpuNanos(one.id())))
                            .sum();
                    workloads.put(
                            name,
                            new ReleaseEvent.WorkloadUsage(
                                    pods.get(0).revision(),
                                    Math.round(1_000.0 * cpu / (last.at() - first.at())),
                                    containers.stream()
                                            .mapToLong(InspectedContainer::memory)
                                            .sum()));
                });
        return new ReleaseEvent.ResourcesUsed(last.at(), workloads);
    }
}
