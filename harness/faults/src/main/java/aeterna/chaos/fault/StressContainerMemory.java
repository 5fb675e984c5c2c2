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
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Allocates memory inside containers. A container that exceeds its limit is OOM-killed, which ends the fault there.
 *
 * @param container empty for all containers
 */
public record StressContainerMemory(Target target, Optional<String> container, int mebibytes) implements HeldFault {
    public StressContainerMemory {
        if (mebibytes < 8 || mebibytes > 65_536) {
            throw new IllegalArgumentException("memory stress in a container needs 8 to 65536 MiB");
        }
    }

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
                load -> true,
                pod -> new Problem(
                        pod.id() + " has no running container to stress",
                        "Run the experiment again when the pod is running."));
        var bytes = (long) mebibytes << 20;
        var wanted = containers.parts().stream()
                .mapToLong(part -> part.before().limitBytes())
                .map(limit -> limit == 0 ? bytes : Math.min(limit, bytes))
                .sum();
        StressMemory.requireSpare(this, wanted, testbed.strain().containers().freeBytes());
        var tag = Tag.draw(random);
        return new PreparedAct(
                containers.planned(tag),
                () -> containers.look(load -> load.stressBytes() >= bytes, StressContainerMemory::inWords, true),
                () -> containers
                        .parts()
                        .forEach(part -> testbed.strain()
                                .stressContainerMemory(tag, TargetResolver.place(part.pod()), part.id(), mebibytes)));
    }

    private static String inWords(ContainerLoad load) {
        return "the stress holds " + (load.stressBytes() >> 20) + " MiB"
                + (load.limitBytes() == 0
                        ? ", without a limit"
                        : " of the limit of " + (load.limitBytes() >> 20) + " MiB");
    }

    @Override
    public String toString() {
        return "stress the memory inside "
                + container.map(name -> "the container " + name).orElse("the containers") + " of " + target + ": "
                + mebibytes + " MiB";
    }
}
