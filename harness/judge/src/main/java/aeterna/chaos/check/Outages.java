package aeterna.chaos.check;

import aeterna.chaos.attribution.IntervalIndex;
import aeterna.chaos.consistency.SortedLongs;
import aeterna.chaos.model.AbsentReads;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Quantile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the outages of one client.
 *
 * <p>A request is <i>served</i> if it succeeded promptly, or slowly while other responses kept arriving. It is <i>unserved</i> if it
 * failed, or waited while no response arrived. It is <i>stalled</i> if a stall of the load generator explains that too: it then widens
 * the measurement error, and does not count against the stack. An outage lies between two served requests:
 *
 * <pre>
 *   served | unserved   …   unserved | served
 *   sent      overdue       sent     answered
 *    └─ began here ┘         └─ ended here ┘
 * </pre>
 *
 * The reported length is the mean of the inner and the outer interval, ± half their difference.
 */
public final class Outages {
    private enum RequestEvidence {
        SERVED,
        UNSERVED,
        STALLED
    }

    /** A blocked request is bad after the default deadline, so that a longer deadline hides no outage. */
    private static final long BLOCKED = Duration.ofSeconds(2).toNanos();

    /** Fewer responses may arrive together by chance. */
    private static final int RELEASED_TOGETHER = 3;

    private final Client client;
    private final List<Op> ops;
    private final Stalls stalls;
    /** The longest response time that still counts as prompt. */
    private final long promptLimit;

    private final long usual;
    /** The scheduled times of the requests, sorted. */
    private final long[] due;

    /** The times of the successful responses, sorted. {@code slowAnswers} has those that count as blocked. */
    private final long[] answers;

    private final long[] slowAnswers;

    private final RequestEvidence[] evidence;
    private final boolean[] bad;
    private final List<Outage> unbroken = new ArrayList<>();

    private final Set<Outage> withBadRequest = new HashSet<>();
    private final long injectedAt;
    private final long judgedUntil;
    private final AbsentReads absent;

    private Outages(Client client, List<Op> ops, Stalls stalls, long injectedAt, long judgedUntil, AbsentReads absent) {
        this.absent = absent;
        this.injectedAt = injectedAt;
        this.judgedUntil = judgedUntil;
        this.client = client;
        this.ops = ops;
        this.stalls = stalls;
        var latencies = latencies(ops, injectedAt);
        due = ops.stream().mapToLong(Op::scheduled).toArray();
        slowAnswers = ops.stream()
                .filter(op -> op.ok() && waitedBeyond(op, BLOCKED))
                .mapToLong(Op::ended)
                .sorted()
                .toArray();
        answers = ops.stream().filter(Op::ok).mapToLong(Op::ended).sorted().toArray();
        this.promptLimit = Math.max(client.spacing().toNanos(), 4 * Quantile.UPPER.of(latencies, 0.5));
        // A request that takes longer than nearly all in the baseline shows an outage long before its deadline.
        this.usual = latencies.length == 0 ? promptLimit : Math.min(promptLimit, Quantile.UPPER.of(latencies, 0.99));
        evidence = new RequestEvidence[ops.size()];
        bad = new boolean[ops.size()];
        classify();
        for (var i = 0; i < ops.size() && due[i] < judgedUntil; i++) {
            if (evidence[i] != RequestEvidence.SERVED) {
                var outage = spanning(i, i);
                var served = nextServed(i);
                if (outage.to() >= injectedAt) {
                    unbroken.add(outage);
                    if (IntStream.range(i, served).anyMatch(number -> bad[number])) {
                        withBadRequest.add(outage);
                    }
                }
                i = served;
            }
        }
    }

    private void classify() {
        var hungUntil = Long.MIN_VALUE;
        var blocked = false;
        for (var i = 0; i < ops.size(); i++) {
            var op = ops.get(i);
            evidence[i] = classify(op, hungUntil > op.scheduled());
            var unserved = evidence[i] == RequestEvidence.UNSERVED;
            hungUntil = unserved ? Math.max(hungUntil, op.ended()) : hungUntil;
            // The requests that join a pause later wait less, and belong to it.
            blocked = unserved && (blocked || waitedBeyond(op, Math.max(BLOCKED, promptLimit)));
            bad[i] = unserved && (blocked || !op.ok() || tooSlow(op));
        }
    }

    /** Each client's disruptions, and its unbroken outages outside them, in order. */
    public static Map<Client, List<Outage>> of(History history) {
        Map<Client, List<Outage>> outages = new LinkedHashMap<>();
        for (var served : ServedTime.of(history)) {
            var disruptions = served.disruptions().stream()
                    .map(ServedTime.Unserved::outage)
                    .toList();
            var index = new IntervalIndex<>(disruptions, Outage::from, Outage::to);
            var others = served.requests().unbroken.stream()
                    .filter(gap -> index.touching(gap.from(), gap.to())
                            .noneMatch(each -> each.from() <= gap.from() && gap.to() <= each.to()));
            outages.put(
                    served.client(),
                    Stream.concat(disruptions.stream(), others)
                            .sorted(Comparator.comparingLong(Outage::from))
                            .toList());
        }
        return outages;
    }

    /** The requests of each client to which promises are made. */
    static List<Outages> each(History history) {
        var injectedAt = history.injectedAt().orElse(Long.MAX_VALUE);
        Map<Client, List<Op>> ops = new LinkedHashMap<>();
        // One pass for all clients, because the runner calls this while it measures.
        var absent = AbsentReads.of(history);
        var byName = history.all(Op.class)
                .map(absent::judged)
                .collect(Collectors.groupingBy(Op::client, Collectors.toCollection(ArrayList::new)));
        byName.values().forEach(each -> each.sort(Comparator.comparingLong(Op::scheduled)));
        var unreadable = Ledger.unreadable(history, client -> true);
        if (!unreadable.isEmpty()) {
            byName.values().forEach(each -> leaveToTheLedger(each, unreadable));
        }
        history.externalClients()
                .forEach(client -> ops.put(client, byName.getOrDefault(client.name(), new ArrayList<>())));
        Map<String, Stalls> stalls = new HashMap<>();
        return ops.keySet().stream()
                .map(client -> new Outages(
                        client,
                        ops.get(client),
                        stalls.computeIfAbsent(client.process(), process -> Stalls.seenBy(ops, process)),
                        injectedAt,
                        history.judgedUntil(client),
                        absent))
                .toList();
    }

    /** The errors of unreadable records are damage to data and no outage, as long as other records are served. */
    private static void leaveToTheLedger(List<Op> ops, Set<String> unreadable) {
        var serving = true;
        for (var i = 0; i < ops.size(); i++) {
            var op = ops.get(i);
            if (op.kind() != Op.Kind.READ || !unreadable.contains(op.key())) {
                serving = op.ok();
            } else if (serving && op.outcome() == Op.Outcome.FAIL) {
                ops.set(i, op.asServed());
            }
        }
    }

    /**
     * The history as if the read-back had found each record unreadable whose last read failed before its client read another one.
     * Until the read-back, their errors look like an outage.
     */
    public static History ifRecordsAreUnreadable(History history) {
        var reads = history.all(Op.class)
                .filter(op -> op.kind() == Op.Kind.READ && !op.key().isEmpty())
                .toList();
        var lastFound = reads.stream()
                .filter(op -> op.readResult() == Op.ReadResult.FOUND)
                .collect(Collectors.toMap(Op::key, Op::scheduled, Math::max));
        var lastServed = reads.stream().filter(Op::ok).collect(Collectors.toMap(Op::client, Op::scheduled, Math::max));
        var failed = reads.stream()
                .filter(op -> op.outcome() == Op.Outcome.FAIL
                        && op.scheduled() > lastFound.getOrDefault(op.key(), Long.MIN_VALUE)
                        && op.scheduled() < lastServed.getOrDefault(op.client(), Long.MIN_VALUE))
                .collect(Collectors.toSet());
        return new History(history.entries().stream()
                .map(entry -> entry instanceof Op op && failed.contains(op) ? op.asServed() : entry)
                .toList());
    }

    Client client() {
        return client;
    }

    /** When the client's observation ended. */
    public long judgedUntil() {
        return judgedUntil;
    }

    /** When a read first missed a key that seems to be lost. */
    OptionalLong firstLoss() {
        return absent.firstLoss();
    }

    /** Whether a bad request shows missing data, and is no stray error. */
    boolean showsGap(Op op) {
        return absent.showsGap(op);
    }

    /** Whether the read-back showed that the cause of a bad request outlasted the observation. */
    boolean causeRemained(Op op) {
        return absent.causeRemained(op);
    }

    /** The requests that were due in an interval. */
    public List<Op> due(long from, long until) {
        var first = countUntil(from - 1, due);
        return ops.subList(first, Math.max(first, countUntil(until - 1, due)));
    }

    /** The requests that ended after the fault and were due before the observation ended. */
    List<Op> observed() {
        return ops.stream()
                .filter(op -> op.ended() >= injectedAt && op.scheduled() < judgedUntil)
                .toList();
    }

    /** Whether a request failed or exceeded the latency limit, and no stall of the prober explains it. */
    boolean failed(Op op) {
        return (!op.ok() || tooSlow(op)) && evidence(op) == RequestEvidence.UNSERVED;
    }

    Op get(int number) {
        return ops.get(number);
    }

    /** The numbers of the observed requests that were evidently bad in an interval: they failed, or they blocked. */
    int[] badBetween(long from, long until) {
        return IntStream.range(0, countUntil(judgedUntil - 1, due))
                .filter(i -> bad[i] && evident(ops.get(i)) >= from && evident(ops.get(i)) < until)
                .toArray();
    }

    /** Whether a request succeeded shortly before the observation ended. */
    public boolean answering() {
        return answers.length > 0
                && answers[answers.length - 1] >= judgedUntil - client.settled().toNanos();
    }

    /** Whether every request that was due before a moment has ended, and a later one was served. */
    public boolean decided(long moment) {
        var served = nextServed(countUntil(moment, due));
        var first = Math.max(
                1,
                countUntil(
                        judgedUntil - client.deadline().plus(client.settled()).toNanos(), due));
        return served < ops.size() && IntStream.rangeClosed(first, served).noneMatch(i -> skips(due[i - 1], due[i]));
    }

    private boolean tooSlow(Op op) {
        return waitedBeyond(op, client.latencyLimit().toNanos());
    }

    /** Most requests are too short for their stalls to matter, which saves the search for them. */
    private boolean waitedBeyond(Op op, long nanos) {
        return op.ended() - op.sent() > nanos && waited(op) > nanos;
    }

    /** A request's latency without stalls of the load generator; the deadline for a request that was shed. */
    long latency(Op op) {
        if (op.outcome() == Op.Outcome.SHED) {
            return evidence(op) == RequestEvidence.UNSERVED ? client.deadline().toNanos() : 0;
        }
        return waited(op);
    }

    /** A percentile of the {@linkplain #latency latencies} of these requests. */
    Duration percentile(List<Op> requests, double percentile) {
        return LatencyPeriod.percentile(requests.stream().mapToLong(this::latency), percentile);
    }

    private long waited(Op op) {
        return op.ended() - op.sent() - stalls.within(op.sent(), op.ended());
    }

    /** When it was evident that a request is bad: one that times out shows that long before its deadline. */
    long evident(Op op) {
        return Math.min(op.ended(), op.sent() + promptLimit);
    }

    /** The unbroken outages during the observation, in order: each ends with the first request that is served. */
    List<Outage> unbroken() {
        return unbroken;
    }

    /** Whether a request of an unbroken outage failed, was too slow or blocked. Otherwise the outage is a short pause. */
    boolean hasBadRequest(Outage outage) {
        return withBadRequest.contains(outage);
    }

    /** The outage that contains both requests, and whatever was served between them. */
    Outage spanning(int first, int last) {
        var from = first;
        while (from > 0 && evidence[from - 1] != RequestEvidence.SERVED) {
            from--;
        }
        return measure(from, nextServed(last));
    }

    private int nextServed(int from) {
        var next = from;
        while (next < ops.size() && evidence[next] != RequestEvidence.SERVED) {
            next++;
        }
        return next;
    }

    private Outage measure(int first, int end) {
        var before = first > 0 ? ops.get(first - 1) : null;
        var after = end < ops.size() ? ops.get(end) : null;
        var region = ops.subList(first, end);
        var unserved = IntStream.range(first, end)
                .filter(i -> evidence[i] == RequestEvidence.UNSERVED)
                .mapToObj(ops::get)
                .toList();
        var beganEarliest = before == null ? region.get(0).scheduled() : before.sent();
        var from = before == null ? region.get(0).scheduled() : before.ended();
        if (after == null) {
            return open(from, region, unserved);
        }
        var endedLatest = after.ended();
        var beganLatest = unserved.isEmpty() ? endedLatest : Math.max(beganEarliest, noticeable(unserved.get(0)));
        var endedEarliest = unserved.isEmpty()
                ? beganLatest
                : Math.max(beganLatest, Math.min(endedLatest, stillUnserved(unserved.getLast(), after)));
        var longest = endedLatest - beganEarliest;
        var shortest = endedEarliest - beganLatest;
        var stalled = IntStream.range(first, end).anyMatch(i -> evidence[i] == RequestEvidence.STALLED)
                || stalls.within(beganEarliest, beganLatest) > 0
                || stalls.within(endedEarliest, endedLatest) > 0;
        return new Outage(
                client.name(),
                from,
                after.ended(),
                Duration.ofNanos((longest + shortest) / 2),
                Duration.ofNanos((longest - shortest + 1) / 2),
                false,
                stalled);
    }

    /** An outage whose end was not observed. It lasted at least until the last unserved request. */
    private Outage open(long from, List<Op> region, List<Op> unserved) {
        var last = region.getLast();
        var shortest = unserved.isEmpty() ? 0 : Math.max(0, unserved.getLast().ended() - noticeable(unserved.get(0)));
        return new Outage(
                client.name(),
                from,
                last.ended(),
                Duration.ofNanos(shortest),
                client.spacing(),
                true,
                unserved.isEmpty());
    }

    /** When the first unserved request revealed the outage: when it failed, or when its response was overdue. */
    private long noticeable(Op firstUnserved) {
        return Math.min(firstUnserved.ended(), stalls.after(firstUnserved.sent(), usual));
    }

    /**
     * The last time at which the service was certainly down. That is when the last unserved request was sent, or later if the next
     * request overlapped it and was delayed too. A request that did not overlap may be slow for another reason, such as a new
     * connection.
     */
    private long stillUnserved(Op lastUnserved, Op after) {
        var held = after.sent() < lastUnserved.ended()
                && after.ended() - after.sent() > usual
                && stalls.within(after.sent(), after.ended()) == 0;
        return held ? Math.max(lastUnserved.sent(), after.ended() - usual) : lastUnserved.sent();
    }

    private RequestEvidence evidence(Op op) {
        return evidence[countUntil(op.scheduled(), due) - 1];
    }

    /** @param hung whether an earlier request still hangs that no stall explains: then the stack causes any shedding */
    private RequestEvidence classify(Op op, boolean hung) {
        if (client.late(op)) {
            return RequestEvidence.STALLED;
        }
        if (op.outcome() == Op.Outcome.SHED) {
            // After a stall, the delayed requests use up the in-flight limit.
            var held = stalls.within(op.scheduled() - client.deadline().toNanos(), op.scheduled());
            return held > 0 && !hung ? RequestEvidence.STALLED : RequestEvidence.UNSERVED;
        }
        var prompt = !waitedBeyond(op, promptLimit);
        if (op.ok() && !tooSlow(op) && (prompt || !(waitedInSilence(op, answers) || heldBack(op)))) {
            return RequestEvidence.SERVED;
        }
        return prompt && stalls.within(op.sent(), op.ended()) > 0 ? RequestEvidence.STALLED : RequestEvidence.UNSERVED;
    }

    /** Whether it was blocked while other requests passed, as on one replica: it was then released together with others. */
    private boolean heldBack(Op op) {
        return waitedBeyond(op, BLOCKED)
                && waitedInSilence(op, slowAnswers)
                && countUntil(op.ended() + usual, slowAnswers) - countUntil(op.ended() - usual, slowAnswers)
                        >= RELEASED_TOGETHER;
    }

    /** Whether none of these answers arrived for more than half of the time that this request waited. */
    private boolean waitedInSilence(Op op, long[] answers) {
        // Such a silence contains the middle of the wait.
        var half = (op.ended() - op.sent()) / 2;
        var next = countUntil(op.sent() + half, answers);
        var from = next == 0 ? op.sent() : Math.max(op.sent(), answers[next - 1]);
        // The gap between two consecutive responses is no silence, however slow both are.
        return next < answers.length
                && answers[next] <= op.ended()
                && answers[next] - from > half
                && (next == 0 || skips(answers[next - 1], answers[next]));
    }

    /** Whether a request of the schedule is missing between two moments. */
    private boolean skips(long earlier, long later) {
        return later - earlier > client.spacing().toNanos() * 3 / 2;
    }

    /** The number of sorted timestamps at or before a time. */
    private static int countUntil(long moment, long[] moments) {
        return SortedLongs.countBelow(moments, moments.length, moment + 1);
    }

    /** The sorted latencies of successful requests before the injection, in nanoseconds. The first half is warm-up, and is skipped. */
    private static long[] latencies(List<Op> ops, long injectedAt) {
        var before =
                ops.stream().filter(op -> op.ok() && op.ended() < injectedAt).toList();
        return before.subList(before.size() / 2, before.size()).stream()
                .mapToLong(op -> op.ended() - op.sent())
                .sorted()
                .toArray();
    }
}
