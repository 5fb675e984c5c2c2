package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.RunEvent;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cause of jobs that never finished, because the worker that had taken them ended. */
record AbandonedJobs(Facts facts) {
    Optional<FoundCause> cause() {
        var unfinished = Ledger.marked(Ledger.UNFINISHED, facts.history, client -> true);
        var hit = facts.hit();
        if (unfinished.isEmpty()
                || !unfinished.containsAll(Ledger.of(facts.history).lost())
                || hit.size() != 1
                || facts.hitUnobserved()
                || !isWorker(hit.get(0))) {
            return Optional.empty();
        }
        var worker = hit.get(0);
        var gone = worker.before().stream()
                .filter(facts::isHit)
                .mapToLong(this::ended)
                .max()
                .orElse(Spans.NEVER);
        var later = Ledger.writes(facts.history)
                .filter(write -> write.acknowledged() && write.sent() > gone + Facts.BLUR)
                .map(Op::key)
                .toList();
        if (later.isEmpty() || !Collections.disjoint(unfinished, later)) {
            return Optional.empty();
        }
        return Optional.of(
                FoundCause.of(
                                "jobs-abandoned",
                                worker,
                                "Jobs that were under way when a pod of " + worker.title()
                                        + " ended were never finished. Later jobs were.")
                        .advising(
                                "Let a worker acknowledge a job only when it is done, and return it to the queue when that worker ends."
                                        + " If the queue does so after a timeout, shorten it, or set the observation's 'quiet' above it."));
    }

    private long ended(PodLife pod) {
        return pod.deleted() < Spans.NEVER
                ? pod.deleted()
                : pod.exits().stream().findFirst().orElse(Spans.NEVER);
    }

    /** A workload that others connect to may be the queue itself. */
    private boolean isWorker(PodSet workload) {
        var looks = facts.history
                .all(RunEvent.ConnectionsSeen.class)
                .filter(RunEvent.ConnectionsSeen::observed)
                .toList();
        var called = looks.stream()
                .flatMap(look -> Stream.concat(
                        look.entered().stream(), look.calls().values().stream().flatMap(Set::stream)))
                .collect(Collectors.toSet());
        return !called.contains(workload.id())
                && looks.stream()
                        .anyMatch(look -> !look.calls()
                                .getOrDefault(workload.id(), Set.of())
                                .isEmpty());
    }
}
