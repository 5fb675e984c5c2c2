package aeterna.chaos.check.data;

import aeterna.chaos.attribution.CallGraph;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the clients' data may lie on storage that kept its unsynced writes through a power failure. */
final class SparedStorage {
    private static final int NAMED = 3;

    private SparedStorage() {}

    /** A VOID finding if it may. A pod without an identity that calls other workloads is taken to keep its data in those. */
    static Optional<Finding> unproven(Promise promise, History history) {
        var graph = CallGraph.of(history);
        var reached = graph.reached();
        var spared = Stream.concat(
                        history.all(Entry.Injecting.class).map(Entry.Injecting::planned),
                        history.all(StepEvent.StepBegan.class).map(StepEvent.StepBegan::planned))
                .flatMap(fault -> fault.sparedData().stream())
                .filter(data -> reached.contains(data.workload()))
                .filter(data -> !data.interchangeable() || !graph.callsOthers(data.workload()))
                .map(data -> data.path() + " of "
                        + data.workload().substring(data.workload().indexOf('/') + 1))
                .distinct()
                .toList();
        if (spared.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.of(
                        promise,
                        Verdict.VOID,
                        "durability was not tested, because the unsynced writes to " + Words.first(NAMED, spared)
                                + " survive a power failure on a testbed. Keep the data on a ReadWriteOnce PersistentVolumeClaim"));
    }
}
