package aeterna.chaos.check;

import aeterna.chaos.attribution.IntervalIndex;
import aeterna.chaos.attribution.StarvedTime;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.RunEvent;
import java.util.List;
import java.util.Optional;

/**
 * Estimates the history of an experiment without the overload that its host already had before the fault. A backlog of requests can keep
 * itself alive, so unlike {@link UnstarvedHistory}, it also removes outages that never ended. It can only turn BROKEN into VOID.
 */
public final class OverloadedHistory {
    /** An overload also resets a few connections, such as those of a pod that fails its liveness probe. */
    private static final double LEAST_TIMED_OUT = 0.9;

    /** The share of an outage in which Ready pods must have waited for the host. */
    private static final double LEAST_WAITING = 1.0 / 3;

    private OverloadedHistory() {}

    /** The history without the outages that the overload explains; empty if there is none. */
    public static Optional<History> estimate(History history) {
        if (!history.metShortageWith(RunEvent.ShortageResponse.PROCEED)
                || history.injectedAt().isEmpty()) {
            return Optional.empty();
        }
        var waiting = StarvedTime.ofReadyPods(history);
        var explained = ServedTime.of(history).stream()
                .flatMap(served ->
                        served.disruptions().stream().filter(disruption -> timedOut(disruption.bad(), served.client())))
                .map(ServedTime.Unserved::outage)
                .filter(outage -> waiting.between(outage.from(), outage.to()).toNanos()
                        >= LEAST_WAITING * (outage.to() - outage.from()))
                .toList();
        if (explained.isEmpty()) {
            return Optional.empty();
        }
        var outages =
                new IntervalIndex<>(explained, Outage::from, outage -> outage.open() ? Long.MAX_VALUE : outage.to());
        // Pods that time out also fail their probes, which stalls a rollout for as long as the overload lasts.
        var window = history.began().judging().window().toNanos();
        return Optional.of(new History(history.entries().stream()
                .filter(entry -> !(entry instanceof RunEvent.FaultStuck stuck
                        && outages.touching(stuck.at() - window, stuck.at())
                                .findAny()
                                .isPresent()))
                .map(entry -> without(outages, entry))
                .toList()));
    }

    private static boolean timedOut(List<Op> bad, Client client) {
        var late = bad.stream().filter(op -> op.ok() || client.timedOut(op)).count();
        return late >= LEAST_TIMED_OUT * bad.size();
    }

    /** Health checks send requests too, so they fail with the clients. */
    private static Entry without(IntervalIndex<Outage> outages, Entry entry) {
        if (entry instanceof Op op
                && outages.touching(op.scheduled(), op.ended())
                        .anyMatch(outage -> outage.client().equals(op.client()))) {
            return UnstarvedHistory.answered(op, op.sent());
        }
        if (entry instanceof Entry.Looked check
                && outages.touching(check.began(), check.at()).findAny().isPresent()) {
            return new Entry.Looked(check.began(), check.at(), check.check(), true, "");
        }
        return entry;
    }
}
