package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Disks.DataMount;
import aeterna.chaos.cluster.Disks.DiskLayout;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Disk;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The volumes that a fault stalls or slows, with its blast radius and rollback. */
public record PodDisks(List<Disk> disks, Injected planned) {
    /** The volume of each target pod at that mount path, or else its only one. */
    public static PodDisks of(Testbed testbed, Target target, Optional<String> path, RandomGenerator random) {
        var bare = path.map(at -> at.replaceFirst("(?<=.)/+$", ""));
        var victims = TargetResolver.pods(testbed, target, random);
        var layout =
                testbed.disks().layout(victims.stream().map(PodStatus::node).collect(Collectors.toSet()));
        var disks = victims.stream()
                .map(pod -> diskOf(pod, bare, layout))
                .distinct()
                .toList();
        // Pods that share a volume are hit with it.
        var hit = testbed.cluster().pods().stream()
                .filter(pod -> layout.of(pod).stream()
                        .flatMap(mount -> mount.disk().stream())
                        .anyMatch(disks::contains))
                .toList();
        return new PodDisks(
                disks,
                TargetResolver.onPods(
                        hit, disks.stream().<Undo>map(Undo.ResumeDisk::new).toList()));
    }

    private static Disk diskOf(PodStatus pod, Optional<String> path, DiskLayout layout) {
        var volumes = layout.of(pod).stream()
                .filter(mount -> mount.disk().isPresent())
                .toList();
        var disks = volumes.stream()
                .filter(mount -> path.map(mount.path()::equals).orElse(true))
                .flatMap(mount -> mount.disk().stream())
                .distinct()
                .toList();
        if (disks.size() == 1) {
            return disks.get(0);
        }
        throw new Problem(
                "not applicable: " + pod.id() + " has " + (disks.isEmpty() ? "no volume" : disks.size() + " volumes")
                        + path.map(at -> " at " + at).orElse(""),
                volumes.isEmpty()
                        ? "Only a writable PersistentVolumeClaim of the testbed's StorageClass can be stalled or slowed."
                        : "Set 'path' to one of: "
                                + volumes.stream().map(DataMount::path).sorted().collect(Collectors.joining(", "))
                                + ".");
    }

    /** A volume that was deleted, or whose node is off, takes no writes at all and is no target any more. */
    public Observation sight(Map<Disk, Boolean> writes, String effect) {
        var left =
                disks.stream().filter(writes::containsKey).map(Disk::toString).toList();
        var blocked =
                writes.keySet().stream().filter(writes::get).map(Disk::toString).toList();
        if (left.isEmpty() && blocked.isEmpty()) {
            return new Observation(Observation.Extent.REMEDIED, "no running node has the volume any more: " + disks);
        }
        return BlastRadiusCheck.compare(
                left,
                blocked,
                "of " + writes.size() + " volumes, " + effect + " on: " + BlastRadiusCheck.some(blocked));
    }
}
