package aeterna.chaos.fault;

import aeterna.chaos.cluster.ContainerLoads.ContainerLoad;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.StressedContainers;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Runs busy threads inside containers, where they compete with the application for its CPU limit.
 *
 * @param container empty for all containers that have a CPU limit
 * @param percent how much of its time each thread is busy
 */
public record StressContainerCpu(Target target, Optional<String> container, int threads, int percent)
        implements HeldFault {
    /** More CPU time than the stress needs to start. */
    private static final Duration BUSY = Duration.ofMillis(50);

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.STRAIN);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var containers = new StressedContainers(
                testbed,
                TargetResolver.pods(testbed, target, random),
                container,
                load -> load.millicores() > 0,
                pod -> new Problem(
                        "not applicable: " + pod.id() + " has no running container"
                                + container.map(name -> " '" + name + "'").orElse("") + " with a CPU limit",
                        "Without a limit, the threads would starve the host. Set one, or stress the node with stress-cpu."));
        var tag = Tag.draw(random);
        return new PreparedAct(
                containers.planned(tag),
                () -> containers.look(
                        load -> load.stressCpu().compareTo(BUSY) >= 0, StressContainerCpu::inWords, false),
                () -> containers
                        .parts()
                        .forEach(part -> testbed.strain()
                                .stressContainerCpu(
                                        tag, TargetResolver.place(part.pod()), part.id(), threads, percent)));
    }

    private static String inWords(ContainerLoad load) {
        return "the stress has used " + load.stressCpu().toMillis() + " ms of CPU time, and the limit of "
                + load.millicores() + " millicores has throttled the container for "
                + load.throttled().toMillis() + " ms";
    }

    @Override
    public String toString() {
        return "stress the CPU inside "
                + container.map(name -> "the container " + name).orElse("the containers") + " of " + target + ": "
                + threads + (threads == 1 ? " thread" : " threads") + " at " + percent + " %";
    }
}
