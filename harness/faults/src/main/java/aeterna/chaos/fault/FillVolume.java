package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Fills a pod's volume, and fills it again whenever the pod frees space. The volume must have its own file system of at most 8 GiB.
 * Otherwise the run is not applicable, because the fault would fill the host's disk.
 */
@API(status = STABLE)
public final class FillVolume extends TargetedFault implements HeldFault {
    /** A larger file system is refused: it is a real disk of this machine. */
    private static final long LARGEST = 8L << 30;

    /** A file system keeps a few blocks to itself. */
    private static final long FULL = 1L << 20;

    private final String path;

    private FillVolume(Target target, String path) {
        super(target, Capability.VOLUMES);
        this.path = path;
    }

    /**
     * Fills a volume of each target pod.
     *
     * @param path the mount path of the volume in the pod
     */
    public static FillVolume of(Target target, String path) {
        return new FillVolume(target, path);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var all = testbed.cluster().pods();
        var victims = PodsGoneWitness.victims(target.resolve(random).pods(), all, target);
        for (var victim : victims) {
            var room = testbed.volumes().look(TargetResolver.place(victim), path);
            if (!room.own() || room.totalBytes() > LARGEST) {
                throw new Problem(
                        "not applicable: " + path + " of " + victim.id() + " is on a file system of "
                                + (room.totalBytes() >> 20) + " MiB "
                                + (room.own() ? "of its own" : "that it shares with its node"),
                        "Filling it would fill the host's disk. Give the volume its own file system of at most "
                                + (LARGEST >> 20) + " MiB.");
            }
        }
        var siblings = all.stream()
                .filter(pod -> !victims.contains(pod)
                        && !pod.terminating()
                        && !pod.node().isEmpty())
                .filter(pod -> victims.stream()
                        .anyMatch(victim -> !victim.owner().isEmpty()
                                && victim.owner().equals(pod.owner())
                                && victim.namespace().equals(pod.namespace())))
                .toList();
        PreparedAct.Act fill =
                () -> victims.forEach(victim -> testbed.volumes().fill(TargetResolver.place(victim), path, LARGEST));
        return new PreparedAct(
                TargetResolver.onPods(
                        victims,
                        victims.stream()
                                .<Undo>map(victim -> new Undo.EmptyVolume(TargetResolver.place(victim), path))
                                .toList()),
                () -> sight(testbed, victims, siblings),
                fill,
                fill);
    }

    /** Reads the free space of the targets' volumes and of their siblings' volumes. */
    private Observation sight(Testbed testbed, List<PodStatus> victims, List<PodStatus> siblings) {
        var looked = new ArrayList<>(victims);
        looked.addAll(siblings);
        var full = looked.stream()
                .filter(pod ->
                        testbed.volumes().look(TargetResolver.place(pod), path).freeBytes() < FULL)
                .map(PodStatus::id)
                .toList();
        return BlastRadiusCheck.compare(
                TargetResolver.ids(victims), full, "pods whose volume is full: " + BlastRadiusCheck.some(full));
    }

    @Override
    public String toString() {
        return "fill the volume " + path + " of " + target;
    }
}
