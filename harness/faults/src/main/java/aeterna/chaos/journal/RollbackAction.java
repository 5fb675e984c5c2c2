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
        return switch (undo) {
            case Undo.Thaw step -> onMachines(Needs.MACHINES, step.nodes(), Machines::thaw);
            case Undo.PowerOn step -> onMachines(Needs.MACHINES, step.nodes(), Machines::powerOn);
            case Undo.Reconnect step -> onMachines(Needs.MACHINES, step.nodes(), Machines::reconnect);
            // Early, because other steps may write to the volume or wait for its blocked processes.
            case Undo.ResumeDisk step ->
                onNodes(
                        Needs.MACHINES,
                        List.of(step.disk().node()),
                        (testbed, nodes) -> testbed.disks().resume(step.disk()));
            case Undo.ThawPods step ->
                onNodes(
                        Needs.INSIDE,
                        step.pods().stream().map(Place::node).toList(),
                        (testbed, nodes) -> step.pods().stream()
                                .filter(pod -> nodes.contains(pod.node()))
                                .forEach(testbed.podProcesses()::thaw));
            case Undo.RestoreClock step ->
                onNodes(
                        Needs.INSIDE,
                        List.of(step.pod().node()),
                        (testbed, nodes) -> testbed.clocks().restore(step.pod()));
            case Undo.RestorePods step ->
                new RollbackAction(Needs.API, testbed -> testbed.cluster().restorePods(step.tag()));
            case Undo.ClearTraffic step ->
                new RollbackAction(Needs.INSIDE, testbed -> testbed.traffic().clear(step.tag()));
            case Undo.EndStrain step ->
                new RollbackAction(Needs.INSIDE, testbed -> testbed.strain().end(step.tag(), step.nodes()));
            case Undo.EmptyVolume step ->
                onNodes(
                        Needs.INSIDE,
                        List.of(step.pod().node()),
                        (testbed, nodes) -> testbed.volumes().empty(step.pod(), step.path()));
            case Undo.CollectCanaries step ->
                onNodes(
                        Needs.INSIDE,
                        step.nodes(),
                        (testbed, nodes) -> testbed.disks().collectCanaries(nodes));
            case Undo.Uncordon step ->
                onNodes(
                        Needs.API,
                        step.nodes(),
                        (testbed, nodes) ->
                                nodes.forEach(node -> testbed.cluster().cordon(node, false)));
            case Undo.Untaint step ->
                onNodes(
                        Needs.API,
                        step.nodes(),
                        (testbed, nodes) ->
                                nodes.forEach(node -> testbed.cluster().taint(node, false)));
            case Undo.ResumeKubelet step ->
                onMachines(Needs.INSIDE, step.nodes(), (machines, nodes) -> machines.suspendKubelet(nodes, false));
            case Undo.RestoreObjects step ->
                new RollbackAction(Needs.API, testbed -> ChangeFaults.rollBack(step, testbed));
            case Undo.UndoCommand step ->
                new RollbackAction(Needs.API, testbed -> ChangeFaults.rollBack(step, testbed));
            case Undo.RollBackRelease step ->
                new RollbackAction(Needs.API, testbed -> ChangeFaults.rollBack(step, testbed));
            case Undo.RemovePatchedStack step ->
                new RollbackAction(
                        Needs.API,
                        testbed -> new Inventory(testbed, step.namespace(), Timekeeper.system()).removeIfPatched());
            case Undo.CustomRollback step ->
                new RollbackAction(Needs.API, testbed -> FaultCatalog.rollBack(step, testbed, catalog));
        };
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
