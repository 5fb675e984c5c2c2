package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Disks.DataMount;
import aeterna.chaos.cluster.Disks.DiskLayout;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Nodes that are about to lose power. They go silent at once, and their volumes lose every write that was not synced. */
public final class PowerLoss {
    /** The kernel writes older changes to the disk by itself, so a power failure does not lose them. */
    private static final Duration WRITEBACK = Duration.ofSeconds(35);

    /** A pod that logs a request and stores its data does both within this time. */
    private static final Duration SAME_REQUEST = Duration.ofSeconds(2);

    private final Testbed testbed;
    private final NavigableSet<String> nodes;
    private final Set<String> targets;
    private final DiskLayout layout;

    /** Finds the target's nodes, and their storage. */
    public PowerLoss(Testbed testbed, Target target, BlastRadius aimed) {
        this.testbed = testbed;
        nodes = TargetResolver.nodes(testbed, target, aimed);
        targets = aimed.pods();
        layout = testbed.capabilities().contains(Capability.VOLUMES)
                ? testbed.disks().layout(nodes)
                : new DiskLayout(List.of(), List.of());
    }

    public Set<String> nodes() {
        return nodes;
    }

    public DiskLayout layout() {
        return layout;
    }

    /** Prepares the injection, its witness and its rollback. */
    public PreparedFault prepare(Object fault) {
        if (layout.disks().isEmpty()) {
            var off = silently(fault, testbed.machines()::powerOff);
            return new PreparedAct(
                    planned(off, off.planned().undo()), off.witness(), (PreparedAct.TimedAct) off::inject);
        }
        var witness = new PowerCutWitness(testbed.disks(), layout.disks());
        var off = silently(fault, witness::cutPower);
        // Taken from last to first. The nodes are frozen during the injection, and stay so if it is interrupted.
        var undo = List.of(new Undo.CollectCanaries(nodes), new Undo.PowerOn(nodes), (Undo) new Undo.Thaw(nodes));
        return new PreparedAct(
                planned(off, undo), () -> witness.with(off.witness().look()), (PreparedAct.TimedAct) off::inject);
    }

    private PreparedFault silently(Object fault, Function<Collection<String>, Duration> act) {
        return SilenceWitness.around(
                NodeFault.aim(fault, testbed, nodes, new Undo.PowerOn(nodes), act, PowerLoss::off), testbed, nodes);
    }

    /** A node is off if the host kernel lists none of its processes. */
    private static NodeFault.NodesAffected off(Testbed testbed) {
        var off = testbed.podProcesses().look().entrySet().stream()
                .filter(node -> node.getValue().all().processes() == 0)
                .map(Map.Entry::getKey)
                .toList();
        return new NodeFault.NodesAffected(off, "nodes without any process: " + BlastRadiusCheck.some(off));
    }

    /** A verdict names only the first few spared mounts, so the targets come first. Kubernetes' own pods keep no data of the stack. */
    private Injected planned(PreparedFault off, List<Undo> undo) {
        var mounts = new ArrayList<String>();
        var data = new LinkedHashSet<Injected.SparedData>();
        var pods = testbed.cluster().pods().stream()
                .filter(pod -> !pod.namespace().equals("kube-system"))
                .sorted(Comparator.comparing((PodStatus pod) -> !targets.contains(pod.id()))
                        .thenComparing(PodStatus::id))
                .toList();
        for (var pod : pods) {
            var own = layout.of(pod);
            for (var mount : own) {
                if (mount.disk().isEmpty() && writtenWithin(mount, WRITEBACK)) {
                    mounts.add(pod.id() + ":" + mount.path());
                    if (mount.hasKeys() || !isBesideVolume(mount, own)) {
                        data.add(new Injected.SparedData(
                                pod.workload(),
                                !mount.hasKeys()
                                        && Set.of("Deployment", "DaemonSet").contains(pod.controllerKind()),
                                mount.path()));
                    }
                }
            }
        }
        return new Injected(off.planned().hit(), undo, mounts, List.copyOf(data), Optional.empty());
    }

    /** Whether the pod wrote to a volume as recently. A spared mount without keys then has its logs or temporary files. */
    private static boolean isBesideVolume(DataMount spared, List<DataMount> mounts) {
        var limit = spared.idle().orElseThrow().plus(SAME_REQUEST);
        return mounts.stream().anyMatch(mount -> mount.disk().isPresent() && writtenWithin(mount, limit));
    }

    private static boolean writtenWithin(DataMount mount, Duration limit) {
        return mount.idle().filter(idle -> idle.compareTo(limit) <= 0).isPresent();
    }
}
