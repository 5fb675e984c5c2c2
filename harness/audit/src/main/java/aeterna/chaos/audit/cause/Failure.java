package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.PromiseIds;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that broke a promise.
 *
 * @param all the client's requests since the fault
 * @param bad those that count against the promise, in order; at least one
 * @param outage what the judge measured, if the promise is about outages
 * @param limit the promised time, if there is one
 */
record Failure(Client client, List<Op> all, List<Op> bad, Optional<Outage> outage, Optional<Duration> limit) {
    /** The share of the bad requests that a state must explain to be their cause. */
    static final double MOST = 0.6;

    /** The share that leaves no room for a second cause. */
    static final double NEARLY_ALL = 0.9;

    private static final Pattern REFUSED = Pattern.compile("(?i)refused|failed to connect|ConnectException");
    private static final Pattern UNANSWERED = Pattern.compile(
            "(?i)^(?!HTTP \\d).*(" + REFUSED.pattern() + "|reset|end of stream|EOF|broken pipe|unreachable|no route)");

    /**
     * The longest outage of a finding or, if it has none, the errors of the client that failed for longest. A recovery time begins with
     * the first error of any client, so among equally long outages it is again the client that failed for longest.
     */
    static Optional<Failure> of(Facts facts, Finding finding) {
        var from = PromiseIds.covers("recoveryAfterHealing", finding.id()) ? facts.held.end() : facts.fault;
        ToLongFunction<Outage> length = one -> one.to() - Math.max(from, one.from());
        var longest = finding.outages().stream().mapToLong(length).max().orElse(0);
        return facts.history.externalClients().stream()
                .flatMap(client -> {
                    var outage = finding.outages().stream()
                            .filter(one -> one.client().equals(client.name())
                                    && length.applyAsLong(one) >= longest - Facts.BLUR)
                            .max(Comparator.comparingLong(length));
                    if (outage.isEmpty() && !finding.outages().isEmpty()) {
                        return Stream.empty();
                    }
                    var all = sinceFault(facts, client);
                    var bad = all.stream()
                            .filter(op -> isBad(client, op) && op.ended() >= from)
                            .filter(op -> outage.map(one -> op.ended() >= one.from() && op.scheduled() <= one.to())
                                    .orElse(true))
                            .toList();
                    return Stream.of(new Failure(client, all, bad, outage, finding.limit()));
                })
                .filter(failure -> !failure.bad.isEmpty())
                // The longest outage gives way only to a client that failed for much longer.
                .max(Comparator.comparingDouble(failure -> (double) failure.bad.size()
                        * failure.client.spacing().toNanos()
                        * (failure.outage
                                        .filter(one -> length.applyAsLong(one) == longest)
                                        .isPresent()
                                ? 1
                                : MOST)));
    }

    static List<Op> sinceFault(Facts facts, Client client) {
        return facts.history.ops(client).stream()
                .map(facts.absent::judged)
                .filter(op -> op.ended() >= facts.fault && op.scheduled() <= facts.end)
                .toList();
    }

    static boolean isBad(Client client, Op op) {
        return !op.ok() || op.ended() - op.sent() > client.latencyLimit().toNanos();
    }

    /** Whether the client never recovered. */
    boolean open() {
        return outage.filter(Outage::open).isPresent();
    }

    /** When the recovery time began. That can be with the errors of another client. */
    long began() {
        return outage.map(Outage::from).orElseGet(this::from);
    }

    long from() {
        return bad.get(0).scheduled();
    }

    long to() {
        return bad.getLast().scheduled() + client.spacing().toNanos();
    }

    /** When the recovery time ended, or else when the first request after the bad ones was answered. */
    long servedAgain() {
        if (outage.isPresent()) {
            return outage.get().to();
        }
        var last = bad.getLast().scheduled();
        return all.stream()
                .filter(op -> op.ok() && op.scheduled() > last)
                .mapToLong(Op::ended)
                .min()
                .orElse(to());
    }

    /** Whether requests still failed when the observation ended. */
    boolean lastsToTheEnd(Facts facts) {
        return open() || to() > facts.end - Facts.BLUR;
    }

    Spans span() {
        return Spans.of(from(), to());
    }

    /** The share of the bad requests that were in flight at one of those moments. A Service follows its endpoints with a short delay. */
    double shareIn(Spans spans) {
        return share(op -> spans.touches(op.scheduled() - Spans.SECOND / 2, op.ended()));
    }

    boolean isMostlyIn(Spans spans) {
        return shareIn(spans) >= MOST;
    }

    double share(Predicate<Op> which) {
        return (double) bad.stream().filter(which).count() / bad.size();
    }

    /** Whether the requests that lay entirely in that time show that the client was served. */
    boolean wasServedIn(Spans spans) {
        var sent = all.stream().filter(op -> spans.contains(op.scheduled())).toList();
        var served = sent.stream()
                .filter(op -> !isBad(client, op) && spans.contains(op.ended()))
                .count();
        return served >= 3 && served >= 0.7 * sent.size();
    }

    /**
     * The share of the bad requests that went to such pods, among those that went to a pod of that Service. Empty unless most are known to
     * have, which is only possible for the first Service on their way.
     */
    Optional<Double> shareAt(Facts facts, Hop hop, BiPredicate<Op, PodLife> which) {
        var uids = hop.pods().map(PodLife::uid).collect(Collectors.toSet());
        var known = share(op ->
                facts.requestPods.of(op).filter(pod -> uids.contains(pod.uid())).isPresent());
        var matching = share(op -> facts.requestPods
                .of(op)
                .filter(pod -> uids.contains(pod.uid()) && which.test(op, pod))
                .isPresent());
        return known >= MOST ? Optional.of(matching / known) : Optional.empty();
    }

    /** Whether most bad requests are known to have gone to other pods of that Service. */
    boolean wentElsewhere(Facts facts, Hop hop, Predicate<PodLife> which) {
        return shareAt(facts, hop, (op, pod) -> which.test(pod))
                .filter(share -> share < MOST)
                .isPresent();
    }

    /** Whether most bad requests timed out while the host had no idle CPU. */
    boolean mayBeOverload(Facts facts) {
        var saturated = Spans.of(
                facts.history.all(Entry.Saturated.class).map(sample -> new Spans.Span(sample.began(), sample.at())));
        return share(op -> client.timedOut(op) && saturated.touches(op.scheduled(), op.ended())) >= MOST;
    }

    /**
     * The errors meanwhile that were no timeouts, if they alone are spread over more than the promised time. They can be another client's
     * of the same endpoint, because a reused connection meets few refusals.
     */
    Optional<Failure> withoutTimeouts(Facts facts) {
        var meanwhile = span();
        return facts.history.externalClients().stream()
                .filter(other -> other.origin().equals(client.origin()))
                .map(other -> {
                    var requests = sinceFault(facts, other);
                    var errors = requests.stream()
                            .filter(op -> !op.ok() && !other.timedOut(op) && meanwhile.contains(op.scheduled()))
                            .toList();
                    return new Failure(other, requests, errors, Optional.empty(), limit);
                })
                .max(Comparator.comparingInt(rest -> rest.bad.size()))
                .filter(rest -> rest.bad.size() >= 3
                        && limit.filter(time -> rest.span().length() > time.toNanos())
                                .isPresent());
    }

    /** Whether most bad requests got an answer in time. */
    boolean wasAnswered() {
        return share(op -> !op.ok()
                        && !client.timedOut(op)
                        && !UNANSWERED.matcher(op.error()).find())
                >= MOST;
    }

    /** Whether most bad requests got a status of success, with other content than the client expected. */
    boolean hadWrongAnswers() {
        return share(op -> op.error().startsWith("HTTP 2")) >= MOST;
    }

    /** Whether nothing listened for most requests. */
    boolean wasRefused() {
        return share(op -> REFUSED.matcher(op.error()).find()) >= MOST;
    }
}
