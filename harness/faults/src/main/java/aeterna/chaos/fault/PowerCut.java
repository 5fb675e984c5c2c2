package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Disks.DataMount;
import aeterna.chaos.cluster.Disks.DiskLayout;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PowerLoss;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** As {@link PowerOffNode}, but not applicable if the nodes have no volume, or if a target pod has none. */
@API(status = STABLE)
public final class PowerCut extends NodeOutage {
    private static final String ONLY_CLAIMS =
            "A power cut drops unsynced writes only on PersistentVolumeClaims of the testbed's"
                    + " StorageClass. Keep the data on one, or use power-off-node, which needs no volume.";

    private PowerCut(Target target) {
        super(target, FailureMode.SILENT, Capability.MACHINE_POWER, Capability.POD_PROCESSES, Capability.VOLUMES);
    }

    /** Cuts the power of the target node, all nodes of the target zone, or the nodes of the target pods. */
    public static PowerCut of(Target target) {
        return new PowerCut(target);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var aimed = target.resolve(random);
        var loss = new PowerLoss(testbed, target, aimed);
        var layout = loss.layout();
        var pods = testbed.cluster().pods();
        if (!aimed.pods().isEmpty()) {
            PodsGoneWitness.victims(aimed.pods(), pods, target).forEach(pod -> requireVolume(pod, layout));
        }
        if (layout.disks().isEmpty()) {
            throw new Problem(
                    "not applicable: there is no volume on " + String.join(", ", loss.nodes())
                            + ", so no write could be lost",
                    ONLY_CLAIMS);
        }
        return loss.prepare(this);
    }

    private static boolean hasVolume(PodStatus pod, DiskLayout layout) {
        return layout.of(pod).stream().anyMatch(mount -> mount.disk().isPresent());
    }

    private static void requireVolume(PodStatus pod, DiskLayout layout) {
        if (!hasVolume(pod, layout)) {
            var paths = layout.of(pod).stream().map(DataMount::path).toList();
            throw new Problem(
                    "not applicable: " + pod.id() + " writes to no volume that a power cut affects"
                            + (paths.isEmpty()
                                    ? ""
                                    : "; unsynced writes to " + String.join(", ", paths) + " would survive"),
                    ONLY_CLAIMS);
        }
    }

    @Override
    public String toString() {
        return "cut the power of " + target + " (PersistentVolumes lose unsynced writes; emptyDir and hostPath do not)";
    }
}
