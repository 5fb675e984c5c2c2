package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.PodState.PodStep;
import java.util.Optional;
import java.util.regex.Pattern;

/** A workload whose pods serve only while they hold a lease. More replicas or a better probe do not shorten the wait for it. */
record Leases(Facts facts, PodSet workload) {
    private static final Pattern MENTION = Pattern.compile("(?i)\\b(lease|lock|locked|leader|leadership)\\b");

    /** A Kubernetes Lease that a lost pod kept while another pod ran, until about the end of the failures. */
    Optional<FoundCause> cause(Failure failure) {
        var leases = facts.in(workload.namespace(), Entry.LockSeen.class).toList();
        return leases.stream()
                .filter(held -> held.at() < facts.fault
                        && workload.before().stream().anyMatch(pod -> facts.isHit(pod) && holds(pod, held)))
                .reduce((earlier, later) -> later)
                .flatMap(held -> leases.stream()
                        .filter(next -> next.at() > facts.fault
                                && next.lock().equals(held.lock())
                                && !next.holder().equals(held.holder()))
                        .findFirst())
                .filter(next -> Math.abs(next.at() - failure.to()) < 2 * Facts.BLUR
                        && failure.isMostlyIn(candidateRan().and(Spans.of(facts.fault, next.at()))))
                .map(next -> FoundCause.of(
                                "no-leader",
                                workload,
                                "Lease " + next.lock() + " stayed with the lost pod of " + workload.title() + " for "
                                        + Spans.seconds(next.at() - facts.fault)
                                        + ", and requests failed until another pod took it over.")
                        .advising("Shorten the lease's duration, and release the lease at shutdown."
                                + " Further replicas would wait for it too."));
    }

    /** A holder's identity is its pod's name, often with a suffix after an underscore. */
    private static boolean holds(PodLife pod, Entry.LockSeen lease) {
        return (lease.holder() + "_").startsWith(pod.name() + "_");
    }

    private Spans candidateRan() {
        return Spans.union(workload.pods().stream()
                .map(pod -> pod.in(PodStep.STARTING, PodStep.UNREADY, PodStep.READY, PodStep.EXITED)
                        .without(facts.silenced(pod))));
    }

    /** A lease in a database or a file cannot be watched. A log line proves no wait for it, but leaves that rival standing. */
    boolean mayHaveWaited(Spans window) {
        return facts.log(workload).stream()
                .anyMatch(line -> window.touches(line.first(), line.last())
                        && MENTION.matcher(line.text()).find());
    }
}
