package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Disks.DataMount;
import aeterna.chaos.cluster.Disks.DiskLayout;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.NodeFault;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PowerCutWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.SilenceWitness;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Cuts the power of nodes at once: their PersistentVolumes lose every write that was not synced. Rollback powers the nodes on. Other
 * storage, such as an emptyDir or a hostPath, keeps its unsynced writes. The run is not applicable if the nodes have no volume, or if a
 * target pod has none.
 */
@API(status = STABLE)
public final class PowerCut extends NodeOutage {
    private static final String ONLY_CLAIMS =
            "A power cut drops unsynced writes only on PersistentVolumeClaims of the testbed's"
                    + " StorageClass. Keep the data on one, or use power-off-node, which does not test durability.";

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
        var nodes = TargetResolver.nodes(testbed, target, aimed);
        var layout = testbed.disks().layout(nodes);
        var pods = testbed.cluster().pods();
        if (!aimed.pods().isEmpty()) {
            PodsGoneWitness.victims(aimed.pods(), pods, target).forEach(pod -> requireVolume(pod, layout));
        }
        if (layout.disks().isEmpty()) {
            throw new Problem(
                    "not applicable: there is no volume on " + String.join(", ", nodes) + ", so no write could be lost",
                    ONLY_CLAIMS);
        }
        var spared = spared(pods, aimed.pods(), layout);
        var witness = new PowerCutWitness(testbed.disks(), layout.disks());
        var off = SilenceWitness.around(
                NodeFault.aim(this, testbed, nodes, new Undo.PowerOn(nodes), witness::cutPower, PowerOffNode::off),
                testbed,
                nodes);
        // Taken from last to first. The nodes are frozen during the injection, and stay so if it is interrupted.
        var undo = List.of(new Undo.CollectCanaries(nodes), new Undo.PowerOn(nodes), (Undo) new Undo.Thaw(nodes));
        return new PreparedAct(
                new Injected(off.planned().hit(), undo, spared),
                () -> witness.with(off.witness().look()),
                (PreparedAct.TimedAct) off::inject);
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

    /**
     * The mounts whose unsynced writes survive. A verdict names only the first few, so the targets come first, and then other pods with a
     * volume. Kubernetes' own pods keep no data of the stack.
     */
    private static List<String> spared(List<PodStatus> pods, Set<String> targets, DiskLayout layout) {
        return pods.stream()
                .filter(pod -> !pod.namespace().equals("kube-system"))
                .sorted(Comparator.comparing((PodStatus pod) -> !targets.contains(pod.id()))
                        .thenComparing(pod -> !hasVolume(pod, layout))
                        .thenComparing(PodStatus::id))
                .flatMap(pod -> layout.of(pod).stream()
                        .filter(mount -> mount.disk().isEmpty())
                        .map(mount -> pod.id() + ":" + mount.path())
                        .sorted())
                .toList();
    }

    @Override
    public String toString() {
        return "cut the power of " + target + " (PersistentVolumes lose unsynced writes; emptyDir and hostPath do not)";
    }
}
