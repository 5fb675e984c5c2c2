package aeterna.chaos.journal;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.Healer.Needs;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Undo;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * How each kind of step back is taken. Nodes that the testbed has not are left out: they went with an earlier testbed of the
 * name, and their damage with them.
 */
final class RollbackSteps implements Undo.Visitor<RollbackSteps.StepBack> {
    /**
     * One step back.
     *
     * @param needs what must answer for it
     * @param act takes it
     */
    record StepBack(Needs needs, Consumer<Testbed> act) {}

    @Override
    public StepBack thaw(Undo.Thaw step) {
        return onNodes(
                Needs.MACHINES,
                step.nodes(),
                (testbed, nodes) -> testbed.machines().thaw(nodes));
    }

    @Override
    public StepBack powerOn(Undo.PowerOn step) {
        return onNodes(
                Needs.MACHINES,
                step.nodes(),
                (testbed, nodes) -> testbed.machines().powerOn(nodes));
    }

    @Override
    public StepBack reconnect(Undo.Reconnect step) {
        return onNodes(
                Needs.MACHINES,
                step.nodes(),
                (testbed, nodes) -> testbed.machines().reconnect(nodes));
    }

    @Override
    public StepBack thawPods(Undo.ThawPods step) {
        return new StepBack(
                Needs.INSIDE,
                testbed -> step.pods().stream()
                        .filter(pod -> isThere(testbed, pod.node()))
                        .forEach(testbed.podProcesses()::thaw));
    }

    @Override
    public StepBack uncordon(Undo.Uncordon step) {
        return onNodes(
                Needs.API,
                step.nodes(),
                (testbed, nodes) -> nodes.forEach(node -> testbed.cluster().cordon(node, false)));
    }

    @Override
    public StepBack clearTraffic(Undo.ClearTraffic step) {
        return new StepBack(Needs.INSIDE, testbed -> testbed.traffic().clear(step.tag()));
    }

    @Override
    public StepBack endStrain(Undo.EndStrain step) {
        return new StepBack(Needs.INSIDE, testbed -> testbed.strain().end(step.tag(), step.nodes()));
    }

    @Override
    public StepBack emptyVolume(Undo.EmptyVolume step) {
        return new StepBack(Needs.INSIDE, testbed -> {
            if (isThere(testbed, step.pod().node())) {
                testbed.volumes().empty(step.pod(), step.path());
            }
        });
    }

    @Override
    public StepBack collectCanaries(Undo.CollectCanaries step) {
        return onNodes(
                Needs.INSIDE, step.nodes(), (testbed, nodes) -> testbed.disks().collectCanaries(nodes));
    }

    /** With the machines, because other steps may have to write to the volume or wait for its blocked processes. */
    @Override
    public StepBack resumeDisk(Undo.ResumeDisk step) {
        return onNodes(
                Needs.MACHINES,
                List.of(step.disk().node()),
                (testbed, nodes) -> testbed.disks().resume(step.disk()));
    }

    private static StepBack onNodes(
            Needs needs, Collection<String> named, BiConsumer<Testbed, Collection<String>> act) {
        return new StepBack(needs, testbed -> {
            var there = testbed.topology().nodes().stream()
                    .map(Node::name)
                    .filter(named::contains)
                    .toList();
            if (!there.isEmpty()) {
                act.accept(testbed, there);
            }
        });
    }

    private static boolean isThere(Testbed testbed, String node) {
        return testbed.topology().nodes().stream()
                .anyMatch(there -> there.name().equals(node));
    }
}
