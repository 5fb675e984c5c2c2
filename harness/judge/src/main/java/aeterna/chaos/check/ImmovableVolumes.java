package aeterna.chaos.check;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.function.Function;

/** Makes a miss VOID if the promise would have been kept without the time in which drained pods waited for the testbed's volumes. */
public final class ImmovableVolumes {
    private ImmovableVolumes() {}

    /**
     * The finding, or a VOID one.
     *
     * @param checker computes the finding from a history
     */
    public static Finding weigh(Finding finding, History history, Function<History, Finding> checker) {
        var changes = history.all(RunEvent.WaitingForVolumes.class).toList();
        if (finding.verdict() != Verdict.BROKEN || changes.isEmpty()) {
            return finding;
        }
        var estimate = history;
        for (var wait : changes) {
            if (!wait.pods().isEmpty()) {
                var end = changes.stream()
                        .filter(later -> later.at() > wait.at() && later.pods().isEmpty())
                        .mapToLong(Entry::at)
                        .findFirst();
                estimate = without(estimate, wait, end.orElse(Long.MAX_VALUE));
            }
        }
        var moved = checker.apply(estimate);
        return moved.verdict() == Verdict.BROKEN || moved.reason() == Reason.HARNESS_ERROR
                ? finding
                : finding.voidedBy(
                        Reason.IMMOVABLE_VOLUME,
                        "the testbed cannot move a drained pod's volume to another node of its zone, as a cloud does");
    }

    /** The pods' shutdown and their later start stay in the history, as does an outage that ended while they still waited. */
    private static History without(History history, RunEvent.WaitingForVolumes wait, long end) {
        var downSince = new HashMap<String, Long>();
        Outages.of(history)
                .forEach((client, outages) -> outages.stream()
                        .filter(outage -> outage.from() < end && (outage.open() || outage.to() >= end))
                        .forEach(outage ->
                                downSince.merge(client.name(), Math.max(wait.at(), outage.from()), Math::min)));
        var entries = new ArrayList<Entry>();
        for (var entry : history.entries()) {
            if (entry instanceof Op op
                    && op.scheduled() < end
                    && op.scheduled() >= downSince.getOrDefault(op.client(), end)) {
                entries.add(UnstarvedHistory.answered(op, op.sent()));
            } else if (entry instanceof Entry.PodSeen pod
                    && wait.pods().contains(pod.uid())
                    && pod.node().isEmpty()) {
                entries.add(new Entry.PodSeen(
                        pod.at(),
                        pod.pod(),
                        pod.uid(),
                        pod.restarts(),
                        pod.owner(),
                        "another node",
                        !pod.gone(),
                        pod.gone()));
            } else {
                entries.add(entry);
            }
        }
        return new History(entries);
    }
}
