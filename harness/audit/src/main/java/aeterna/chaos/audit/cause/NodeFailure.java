package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Floor;
import java.util.List;
import java.util.Optional;

/** The cause of an outage that lasted until Kubernetes noticed a failed node. */
final class NodeFailure {
    private NodeFailure() {}

    /** When the first node with an observed pod failed. */
    static long began(Facts facts) {
        return facts.workloads.stream()
                .flatMap(workload -> workload.pods().stream())
                .filter(facts::lostItsNode)
                .mapToLong(facts::silencedAt)
                .min()
                .orElse(facts.fault);
    }

    /** @param noticed when the node's pods left the endpoints, or the fault was removed */
    static FoundCause undetected(Facts facts, Failure failure, List<PodSet> about, long noticed) {
        var timer = facts.history.first(Entry.FloorComputed.class).stream()
                .flatMap(computed -> computed.floor().parts().stream())
                .filter(part -> part.name().equals(Floor.NODE_DETECTION))
                .map(part -> " (" + part.timer() + ")")
                .findFirst()
                .orElse("");
        var took = (noticed < facts.held.end() ? "took " : "had not, after ") + Spans.seconds(noticed - began(facts));
        var pods = about.size() == 1 ? "the pods of " + about.get(0).title() + " on it" : "its pods";
        var found = FoundCause.of(
                "node-not-detected",
                about,
                Optional.empty(),
                "Kubernetes " + took + (noticed < facts.held.end() ? " to notice" : ", noticed") + " the failed node"
                        + timer + ", and until then " + pods + " got requests.");
        if (noticed < facts.held.end()
                && (failure.open()
                        || failure.limit()
                                .filter(limit -> failure.to() - noticed >= limit.toNanos())
                                .isPresent())) {
            // Faster detection alone cannot keep the promise.
            return found;
        }
        var tuned = facts.history.began().setting().conditions().nodeTimers().equals("stock")
                ? " (try --timers tuned)"
                : "";
        return found.advising("Lower the node timers" + tuned
                + ", let clients or a proxy retry on another pod, or promise more time.");
    }
}
