package aeterna.chaos.check;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.check.data.NoAcknowledgedWriteLost;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * A read-only view of one experiment's history, for {@linkplain Promises#custom custom promises}. Times count from the start of the
 * injection. If the history lacks the evidence that a method returns, the method throws, and the promise is VOID.
 */
@API(status = STABLE)
public final class HistoryView {
    /**
     * One request.
     *
     * @param at when it was due
     * @param latency how long it took, without stalls of the load generator
     * @param failed whether it failed or exceeded the client's latency limit
     * @param op its outcome, key, error and instance
     */
    public record ObservedRequest(Duration at, Duration latency, boolean failed, Op op) {}

    /**
     * A client's requests of one kind on one type of connection, in the order of their schedule.
     *
     * @param name such as {@code web read new}
     * @param beforeFault the requests that ended before the injection
     * @param requests the others, up to the end of the observation; never empty
     */
    public record RequestStream(
            String name, Op.Kind kind, List<ObservedRequest> beforeFault, List<ObservedRequest> requests) {}

    private final Promise promise;
    private final History history;
    private final boolean stallsFail;
    private boolean read;
    private boolean stalled;
    private Optional<Finding> missing = Optional.empty();
    private Optional<Finding> gap = Optional.empty();

    /** @param stallsFail whether a failure counts even if a stall of the load generator explains it */
    HistoryView(Promise promise, History history, boolean stallsFail) {
        this.promise = promise;
        this.history = history;
        this.stallsFail = stallsFail;
    }

    /** The request streams of all clients; never empty. */
    public List<RequestStream> streams() {
        return streams(client -> true, "no client sent a request after the fault");
    }

    /** The request streams of one client; never empty. */
    public List<RequestStream> streams(String client) {
        return streams(
                stream -> stream.origin().belongsTo(client),
                "the client " + client + " sent no request after the fault");
    }

    private List<RequestStream> streams(Predicate<Client> wanted, String none) {
        var streams = Outages.each(history).stream()
                .filter(stream ->
                        wanted.test(stream.client()) && !stream.observed().isEmpty())
                .map(this::stream)
                .toList();
        if (streams.isEmpty()) {
            throw missing(Finding.of(promise, Verdict.VOID, none));
        }
        read = true;
        gap = gap.or(() -> ClientCoverage.gap(promise, history, wanted));
        return streams;
    }

    private RequestStream stream(Outages stream) {
        var injected = history.injectedAt().orElseThrow();
        Function<Op, ObservedRequest> request = op -> {
            var excused = !op.ok() && !stream.failed(op);
            stalled |= excused;
            return new ObservedRequest(
                    Duration.ofNanos(op.scheduled() - injected),
                    Duration.ofNanos(stream.latency(op)),
                    excused ? stallsFail : stream.failed(op),
                    op);
        };
        var before = history.ops(stream.client()).stream().filter(op -> op.ended() < injected);
        return new RequestStream(
                stream.client().name(),
                stream.client().kind(),
                before.map(request).toList(),
                stream.observed().stream().map(request).toList());
    }

    /** How often the final read-back found each key that the client wrote. A key that was not found has no entry. */
    public Map<String, Integer> stored(String client) {
        var endpoints = history.endpoints();
        Predicate<String> writers = name -> endpoints.apply(name).equals(client);
        NoAcknowledgedWriteLost.unproven(promise, Ledger.of(history, writers), history)
                .ifPresent(finding -> {
                    throw missing(finding);
                });
        read = true;
        return history.all(Entry.ReadBack.class)
                .filter(back -> back.authoritative() && writers.test(back.client()))
                .flatMap(back -> back.copies().entrySet().stream())
                .filter(found -> found.getValue() >= 0)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
    }

    /** When the fault's rollback was complete; empty for a one-shot fault. */
    public Optional<Duration> faultRemoved() {
        return history.healedAt().stream()
                .mapToObj(at -> Duration.ofNanos(at - history.injectedAt().orElseThrow()))
                .findFirst();
    }

    /** The finding is kept here, so that a checker cannot pass by catching the exception. */
    private IllegalStateException missing(Finding finding) {
        missing = Optional.of(finding);
        return new IllegalStateException(finding.because());
    }

    /** Whether the checker saw a failure that a stall of the load generator explains. */
    boolean stalled() {
        return stalled;
    }

    /** The checker's result, or VOID if the evidence that it read cannot support one. */
    Finding judgedBy(Function<HistoryView, Assessment> checker) {
        Assessment result;
        try {
            result = Objects.requireNonNull(checker.apply(this), "it returned null");
        } catch (OutOfMemoryError fatal) {
            throw fatal;
        } catch (Throwable crash) {
            return missing.orElseGet(() -> Finding.of(promise, Verdict.VOID, "the checker crashed: " + crash)
                    .withReason(Reason.HARNESS_ERROR));
        }
        var finding = read || result.verdict() == Verdict.VOID
                ? Finding.of(promise, result.verdict(), result.because())
                : Finding.of(promise, Verdict.VOID, "the checker read neither requests nor stored writes");
        return missing.orElse(
                promise.safety() && finding.verdict() == Verdict.BROKEN
                        ? finding.withReason(Reason.INVARIANT_VIOLATED)
                        : gap.orElse(finding));
    }
}
