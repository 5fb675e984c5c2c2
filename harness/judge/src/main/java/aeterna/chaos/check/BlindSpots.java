package aeterna.chaos.check;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a HELD verdict tolerated or could not see. A note appears only if it applies and no promise covers its subject. */
public final class BlindSpots {
    private final History history;
    private final List<Finding> findings;
    private final List<FaultEvent> events;
    private final Optional<Duration> recoveryLimit;

    private BlindSpots(History history, List<Finding> findings) {
        this.history = history;
        this.findings = findings;
        events = FaultEvent.of(history);
        recoveryLimit = promised("recoveryTime")
                .flatMap(finding -> finding.limit().stream())
                .min(Comparator.naturalOrder());
    }

    /**
     * The notes; usually none.
     *
     * @param timed whether the experiment judges availability as well as safety
     */
    public static List<String> notes(History history, List<Finding> findings, boolean timed) {
        var spots = new BlindSpots(history, findings);
        var notes = new ArrayList<>(UncheckedReads.notes(history));
        if (timed && !spots.events.isEmpty()) {
            var clients = ServedTime.of(history);
            UnusedDependencies.note(history).ifPresent(notes::add);
            spots.errors(clients).ifPresent(notes::add);
            spots.slowResponses(clients).ifPresent(notes::add);
            TimedOutConnections.note(history).ifPresent(notes::add);
            LoginOutages.notes(history).forEach(notes::add);
        }
        if (spots.promised("isolation").findAny().isPresent()) {
            notes.add("isolation not tested for predicate reads");
        }
        return notes;
    }

    private Optional<String> errors(List<ServedTime> clients) {
        var count = clients.stream()
                .flatMap(served -> later(served).stream().filter(served.requests()::failed))
                .count();
        return count > 1 && promised("errorRate").findAny().isEmpty()
                ? Optional.of(count + " later errors count as background errors")
                : Optional.empty();
    }

    private Optional<String> slowResponses(List<ServedTime> clients) {
        var slow = clients.stream().flatMap(this::slowLatencies).sorted().toList();
        return slow.isEmpty() || promised("latency", "totalDowntime").findAny().isPresent()
                ? Optional.empty()
                : Optional.of(
                        slow.size() + " later responses of up to " + Words.of(slow.getLast()) + " count as served");
    }

    /** Empty unless they would exceed the error budget. A tail that the baseline had too is not slow. */
    private Stream<Duration> slowLatencies(ServedTime served) {
        var requests = served.requests();
        var settings = history.began().judging();
        var baseline = LatencyPeriod.baseline(requests, history);
        var median = requests.percentile(baseline, 50);
        var tail = requests.percentile(baseline, 99);
        var later = later(served);
        var slow = later.stream()
                .filter(op -> op.ok() && !requests.failed(op))
                .map(op -> Duration.ofNanos(requests.latency(op)))
                .filter(latency -> latency.toNanos() > settings.slowFactor() * median.toNanos()
                        && latency.compareTo(tail.plus(settings.slowMargin())) > 0)
                .toList();
        return !baseline.isEmpty() && slow.size() > Math.max(1, settings.errorBudget() * later.size())
                ? slow.stream()
                : Stream.empty();
    }

    /** The requests outside the disruptions that were due in the last window, or when the recovery's limit had passed. */
    private List<Op> later(ServedTime served) {
        var requests = served.requests();
        var lastWindow =
                requests.judgedUntil() - history.began().judging().window().toNanos();
        return requests.due(events.get(0).at(), requests.judgedUntil()).stream()
                .filter(op -> op.scheduled() >= lastWindow || afterTheLimit(op))
                .filter(op -> served.disruptions().stream()
                        .map(ServedTime.Unserved::outage)
                        .noneMatch(outage -> outage.from() <= op.ended() && op.scheduled() <= outage.to()))
                .toList();
    }

    private boolean afterTheLimit(Op op) {
        return recoveryLimit
                .filter(limit -> events.stream().noneMatch(event -> event.precedes(op.scheduled(), limit.toNanos())))
                .isPresent();
    }

    private Stream<Finding> promised(String... ids) {
        return ImplicitChecks.named(findings, ids);
    }
}
