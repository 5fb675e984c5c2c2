package aeterna.chaos.journal;

import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.catalog.ChangeFaults;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.journal.Healer.Needs;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The implementation of a rollback step, and what it depends on. {@code JournalTest} applies every kind of step. */
record RollbackAction(Needs needs, Consumer<Testbed> act) {
    static RollbackAction of(Undo undo, Supplier<FaultCatalog> catalog) {
        if (undo instanceof Undo.Thaw step) {
            return onMachines(Needs.MACHINES, step.nodes(), Machines::thaw);
        } else if (undo instanceof Undo.PowerOn step) {
            return onMachines(Needs.MACHINES, step.nodes(), Machines::powerOn);
        } else if (undo instanceof Undo.Reconnect step) {
            return onMachines(Needs.MACHINES, step.nodes(), Machines::reconnect);
        } else if (undo instanceof Undo.ResumeDisk step) {
            // Early, because other steps may write to the volume or wait for its blocked processes.
            return onNodes(
                    Needs.MACHINES,
                    List.of(step.disk().node()),
                    (testbed, nodes) -> testbed.disks().resume(step.disk()));
        } else if (undo instanceof Undo.ThawPods step) {
            return onNodes(
                    Needs.INSIDE,
                    step.pods().stream().map(Place::node).toList(),
                    (testbed, nodes) -> step.pods().stream()
                            .filter(pod -> nodes.contains(pod.node()))
                            .forEach(testbed.podProcesses()::thaw));
        } else if (undo instanceof Undo.RestoreClock step) {
            return onNodes(
                    Needs.INSIDE,
                    List.of(step.pod().node()),
                    (testbed, nodes) -> testbed.clocks().restore(step.pod()));
        } else if (undo instanceof Undo.RestorePods step) {
            return new RollbackAction(Needs.API, testbed -> testbed.cluster().restorePods(step.tag()));
        } else if (undo instanceof Undo.ClearTraffic step) {
            return new RollbackAction(Needs.INSIDE, testbed -> testbed.traffic().clear(step.tag()));
        } else if (undo instanceof Undo.EndStrain step) {
            return new RollbackAction(Needs.INSIDE, testbed -> testbed.strain().end(step.tag(), step.nodes()));
        } else if (undo instanceof Undo.EmptyVolume step) {
            return onNodes(
                    Needs.INSIDE,
                    List.of(step.pod().node()),
                    (testbed, nodes) -> testbed.volumes().empty(step.pod(), step.path()));
        } else if (undo instanceof Undo.CollectCanaries step) {
            return onNodes(
                    Needs.INSIDE,
                    step.nodes(),
                    (testbed, nodes) -> testbed.disks().collectCanaries(nodes));
        } else if (undo instanceof Undo.Uncordon step) {
            return onNodes(
                    Needs.API,
                    step.nodes(),
                    (testbed, nodes) -> nodes.forEach(node -> testbed.cluster().cordon(node, false)));
        } else if (undo instanceof Undo.Untaint step) {
            return onNodes(
                    Needs.API,
                    step.nodes(),
                    (testbed, nodes) -> nodes.forEach(node -> testbed.cluster().taint(node, false)));
        } else if (undo instanceof Undo.ResumeKubelet step) {
            return onMachines(Needs.INSIDE, step.nodes(), (machines, nodes) -> machines.suspendKubelet(nodes, false));
        } else if (undo instanceof Undo.RestoreObjects step) {
            return new RollbackAction(Needs.API, testbed -> ChangeFaults.rollBack(step, testbed));
        } else if (undo instanceof Undo.UndoCommand step) {
            return new RollbackAction(Needs.API, testbed -> ChangeFaults.rollBack(step, testbed));
        } else if (undo instanceof Undo.RollBackRelease step) {
            return new RollbackAction(Needs.API, testbed -> ChangeFaults.rollBack(step, testbed));
        } else if (undo instanceof Undo.RemovePatchedStack step) {
            return new RollbackAction(
                    Needs.API,
                    testbed -> new Inventory(testbed, step.namespace(), Timekeeper.system()).removeIfPatched());
        } else if (undo instanceof Undo.CustomRollback step) {
            return new RollbackAction(Needs.API, testbed -> FaultCatalog.rollBack(step, testbed, catalog));
        }
        throw new IllegalArgumentException("no rollback for " + undo);
    }

    private static RollbackAction onMachines(
            Needs needs, Collection<String> named, BiConsumer<Machines, Collection<String>> act) {
        return onNodes(needs, named, (testbed, nodes) -> act.accept(testbed.machines(), nodes));
    }

    /** Unknown nodes are skipped, because they belonged to an earlier testbed of the same name. */
    private static RollbackAction onNodes(
            Needs needs, Collection<String> named, BiConsumer<Testbed, Collection<String>> act) {
        return new RollbackAction(needs, testbed -> {
            var present = testbed.topology().nodes().stream()
                    .map(Node::name)
                    .filter(named::contains)
                    .toList();
            if (!present.isEmpty()) {
                act.accept(testbed, present);
            }
        });
    }
}
