package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The cause of requests that were too slow only while a fault delayed their packets. */
record InjectedLatency(Facts facts) {
    /** A longer wait is a queue or a retry, which the delay alone does not explain. */
    private static final int MOST_ROUND_TRIPS = 25;

    /** For requests that exceeded their client's own limit. */
    Optional<FoundCause> cause(Failure failure) {
        return failure.share(failure.client()::timedOut) >= Failure.MOST
                ? cause(failure.client().latencyLimit())
                : Optional.empty();
    }

    /** For a limit on the latency. */
    Optional<FoundCause> cause(Duration limit) {
        var undisturbed = facts.workloads.stream()
                .allMatch(workload -> facts.reduced(workload).isEmpty());
        if (!undisturbed) {
            return Optional.empty();
        }
        return facts.injected()
                .latency()
                .flatMap(delay -> facts.history.externalClients().stream()
                        .map(client -> slowerThan(limit, client))
                        .filter(slow -> !slow.bad().isEmpty())
                        .max(Comparator.comparingInt(slow -> slow.bad().size()))
                        .flatMap(slow -> cause(slow, delay)));
    }

    private Failure slowerThan(Duration limit, Client client) {
        var all = Failure.sinceFault(facts, client);
        var slow = all.stream()
                .filter(op -> op.ended() - op.sent() >= limit.toNanos())
                .toList();
        return new Failure(client, all, slow, Optional.empty(), Optional.of(limit));
    }

    private Optional<FoundCause> cause(Failure slow, Duration delay) {
        var before = median(facts.history.ops(slow.client()).stream().filter(op -> op.ended() < facts.fault));
        var during = median(slow.bad().stream());
        var roundTrips = Math.round((double) during.minus(before).toNanos() / (2 * delay.toNanos()));
        if (slow.shareIn(facts.held) < 0.9
                || slow.mayBeOverload(facts)
                || before.compareTo(slow.limit().orElseThrow()) >= 0
                || roundTrips < 1
                || roundTrips > MOST_ROUND_TRIPS) {
            return Optional.empty();
        }
        var atLeast = slow.share(Op::ok) < 0.5 ? "at least " : "";
        return Optional.of(FoundCause.of(
                        "injected-latency",
                        List.of(),
                        Optional.empty(),
                        "The fault's own delay of " + Words.of(delay)
                                + " in each direction exceeds what the limit allows. Slow requests took "
                                + atLeast + Words.of(during) + " instead of " + Words.of(before) + ", which is "
                                + atLeast + roundTrips
                                + (roundTrips == 1 ? " round trip" : " round trips") + " more.")
                .advising(
                        "Cross the delayed network less often in a request, raise the limit, or inject less latency."));
    }

    private static Duration median(Stream<Op> requests) {
        var sorted = requests.mapToLong(op -> op.ended() - op.sent()).sorted().toArray();
        return Duration.ofNanos(Quantile.UPPER.of(sorted, 0.5));
    }
}
