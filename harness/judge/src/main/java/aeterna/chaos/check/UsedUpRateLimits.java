package aeterna.chaos.check;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent.ClientNoticed;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tells a rate limit that the clients' own load used up from a stack that sheds load because of the fault. */
public final class UsedUpRateLimits {
    /** HTTP 429 that begins this soon after an injection or a removal is its effect. */
    private static final Duration EFFECT = Duration.ofSeconds(5);

    private UsedUpRateLimits() {}

    /** Replaces a BROKEN finding with a VOID one if the promise is broken only by such refusals. */
    public static Optional<Finding> excuse(
            Promise promise, Finding finding, History history, Function<History, Finding> checker) {
        var refused = finding.verdict() == Verdict.BROKEN ? refused(history) : List.<Op>of();
        if (refused.isEmpty() || checker.apply(without(refused, history)).verdict() == Verdict.BROKEN) {
            return Optional.empty();
        }
        var first = refused.get(0);
        var after = Duration.ofNanos(first.ended() - history.injectedAt().orElseThrow());
        return Optional.of(Finding.of(
                        promise,
                        Verdict.VOID,
                        "client " + history.endpoints().apply(first.client()) + " used up a rate limit: HTTP 429 began "
                                + Words.of(after) + " after the fault. Raise that limit, or the client's 'every'")
                .asStandalone()
                .with(Remark.background(finding.statement()))
                .withReason(Reason.CLIENT_FAILED));
    }

    /** The requests of each run of refusals that did not begin with an event, in order. */
    private static List<Op> refused(History history) {
        var events = FaultEvent.of(history);
        var window = history.began().judging().window().toNanos();
        var own = new ArrayList<Op>();
        var previous = Long.MIN_VALUE;
        var usedUp = false;
        for (var op : events.isEmpty() ? List.<Op>of() : rateLimited(history)) {
            if (op.ended() - window > previous) {
                usedUp = op.ended() >= events.get(0).at()
                        && events.stream().noneMatch(event -> event.precedes(op.ended(), EFFECT.toNanos()));
            }
            previous = op.ended();
            if (usedUp) {
                own.add(op);
            }
        }
        return own;
    }

    private static List<Op> rateLimited(History history) {
        var periods = history.all(ClientNoticed.class)
                .filter(notice -> notice.kind().isAboutRateLimit())
                .collect(Collectors.groupingBy(
                        ClientNoticed::endpoint,
                        Collectors.toMap(
                                ClientNoticed::at, ClientNoticed::kind, (earlier, later) -> later, TreeMap::new)));
        var endpoints = history.endpoints();
        return history.all(Op.class)
                .filter(op -> op.outcome() != Op.Outcome.SHED && !op.ok())
                .filter(op -> Optional.ofNullable(periods.get(endpoints.apply(op.client())))
                        .map(changes -> changes.floorEntry(op.ended()))
                        .filter(change -> change.getValue() == Notice.RATE_LIMITED)
                        .isPresent())
                .sorted(Comparator.comparingLong(Op::ended))
                .toList();
    }

    /** The health checks send the same requests, so their failures since the first refusal prove nothing either. */
    private static History without(List<Op> refused, History history) {
        var served = new HashSet<>(refused);
        var since = refused.get(0).ended() - Duration.ofSeconds(1).toNanos();
        return new History(history.entries().stream()
                .filter(entry -> !(entry instanceof Entry.Looked look && !look.steady() && look.at() >= since))
                .map(entry -> entry instanceof Op op && served.contains(op) ? op.asServed() : entry)
                .toList());
    }
}
