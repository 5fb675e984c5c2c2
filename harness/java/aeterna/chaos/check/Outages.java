package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The outages of one client, measured.
 *
 * <p>Each request is evidence of one of three things. It is <i>light</i> when it was answered well, and promptly or amid a
 * stream of other answers: slow service is service. It is <i>dark</i> when it was not, or when it waited while no request was
 * answered: it waited in the dark, so it is part of the outage and not its end. It is <i>blind</i> when the prober's own
 * stall explains that as well; it widens the error and does not count against the stack. An outage reaches from the last light
 * before it to the first light after it:
 *
 * <pre>
 *   light   light | dark   dark  …  dark   dark | light   light  …
 *            sent   by now                 sent   answered
 *             └ began in here ┘             └ ended in here ┘
 * </pre>
 *
 * The true length lies between the two inner and the two outer ends; the middle is what is reported, ± half the difference.
 */
public final class Outages {
    private enum RequestLight {
        LIGHT,
        DARK,
        BLIND
    }

    /** A blocked request is bad after the default deadline, so that a longer deadline hides no outage. */
    private static final long BLOCKED = Duration.ofSeconds(2).toNanos();

    /** Fewer responses may arrive together by chance. */
    private static final int RELEASED_TOGETHER = 3;

    private final Client client;
    private final List<Op> ops;
    private final Stalls stalls;
    private final long prompt;
    private final long usual;
    /** When its requests were due, in order. */
    private final long[] due;

    /** When they were answered well, in order: all of them, and those that waited long enough to count as blocked. */
    private final long[] answers;

    private final long[] slowAnswers;

    private final RequestLight[] evidence;
    private final boolean[] bad;
    private final List<Outage> unbroken = new ArrayList<>();

    private final long injectedAt;
    private final long judgedUntil;

    private Outages(Client client, List<Op> ops, Stalls stalls, long injectedAt, long judgedUntil) {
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
        this.prompt = Math.max(client.spacing().toNanos(), 4 * quantile(latencies, 0.5));
        // A request that takes longer than nearly all in the baseline shows an outage long before its deadline.
        this.usual = latencies.length == 0 ? prompt : Math.min(prompt, quantile(latencies, 0.99));
        evidence = new RequestLight[ops.size()];
        bad = new boolean[ops.size()];
        classify();
        for (var i = 0; i < ops.size() && due[i] < judgedUntil; i++) {
            if (evidence[i] != RequestLight.LIGHT) {
                Optional.of(spanning(i, i))
                        .filter(outage -> outage.to() >= injectedAt)
                        .ifPresent(unbroken::add);
                i = nextLight(i);
            }
        }
    }

    private void classify() {
        var hungUntil = Long.MIN_VALUE;
        var blocked = false;
        for (var i = 0; i < ops.size(); i++) {
            var op = ops.get(i);
            evidence[i] = classify(op, hungUntil > op.scheduled());
            var dark = evidence[i] == RequestLight.DARK;
            hungUntil = dark ? Math.max(hungUntil, op.ended()) : hungUntil;
            // The requests that join a pause later wait less, and belong to it.
            blocked = dark && (blocked || waitedBeyond(op, Math.max(BLOCKED, prompt)));
            bad[i] = dark && (blocked || !op.ok() || tooSlow(op));
        }
    }

    /** Each client's disruptions, and its unbroken outages outside them, in order. */
    public static Map<Client, List<Outage>> of(History history) {
        Map<Client, List<Outage>> outages = new LinkedHashMap<>();
        for (var served : ServedTime.of(history)) {
            var disruptions = served.disruptions().stream()
                    .map(ServedTime.Unserved::outage)
                    .toList();
            var others = served.requests().unbroken.stream()
                    .filter(gap ->
                            disruptions.stream().noneMatch(each -> each.from() <= gap.from() && gap.to() <= each.to()));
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
        var byName = history.all(Op.class)
                .collect(Collectors.groupingBy(Op::client, Collectors.toCollection(ArrayList::new)));
        byName.values().forEach(each -> each.sort(Comparator.comparingLong(Op::scheduled)));
        history.users().forEach(client -> ops.put(client, byName.getOrDefault(client.name(), new ArrayList<>())));
        Map<String, Stalls> stalls = new HashMap<>();
        return ops.keySet().stream()
                .map(client -> new Outages(
                        client,
                        ops.get(client),
                        stalls.computeIfAbsent(client.process(), process -> Stalls.seenBy(ops, process)),
                        injectedAt,
                        history.judgedUntil(client)))
                .toList();
    }

    Client client() {
        return client;
    }

    /** When the client's observation ended. */
    public long judgedUntil() {
        return judgedUntil;
    }

    /** The requests that were due in an interval. */
    public List<Op> due(long from, long until) {
        var first = by(from - 1, due);
        return ops.subList(first, Math.max(first, by(until - 1, due)));
    }

    /** The requests that ended after the fault and were due before the observation ended. */
    List<Op> observed() {
        return ops.stream()
                .filter(op -> op.ended() >= injectedAt && op.scheduled() < judgedUntil)
                .toList();
    }

    /** Whether a request failed or exceeded the latency limit, and no stall of the prober explains it. */
    boolean failed(Op op) {
        return (!op.ok() || tooSlow(op)) && evidence(op) == RequestLight.DARK;
    }

    Op get(int number) {
        return ops.get(number);
    }

    /** The numbers of the observed requests that were evidently bad in an interval: they failed, or they blocked. */
    int[] badBetween(long from, long until) {
        return IntStream.range(0, by(judgedUntil - 1, due))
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
        var served = nextLight(by(moment, due));
        var first = Math.max(
                1, by(judgedUntil - client.deadline().plus(client.settled()).toNanos(), due));
        return served < ops.size() && IntStream.rangeClosed(first, served).noneMatch(i -> skips(due[i - 1], due[i]));
    }

    private boolean tooSlow(Op op) {
        return waitedBeyond(op, client.latencyLimit().toNanos());
    }

    /** Most requests are too short for their stalls to matter, which saves the search for them. */
    private boolean waitedBeyond(Op op, long nanos) {
        return op.ended() - op.sent() > nanos && waited(op) > nanos;
    }

    /** How long a request took without the prober's stalls; the deadline for one that the client had no room for. */
    long latency(Op op) {
        if (op.outcome() == Op.Outcome.SHED) {
            return evidence(op) == RequestLight.DARK ? client.deadline().toNanos() : 0;
        }
        return waited(op);
    }

    private long waited(Op op) {
        return op.ended() - op.sent() - stalls.within(op.sent(), op.ended());
    }

    /** When it was evident that a request is bad: one that times out shows that long before its deadline. */
    long evident(Op op) {
        return Math.min(op.ended(), op.sent() + prompt);
    }

    /** The unbroken outages during the observation, in order: each ends with the first request that is served. */
    List<Outage> unbroken() {
        return unbroken;
    }

    /** The outage that contains both requests, and whatever was served between them. */
    Outage spanning(int first, int last) {
        var from = first;
        while (from > 0 && evidence[from - 1] != RequestLight.LIGHT) {
            from--;
        }
        return measure(from, nextLight(last));
    }

    private int nextLight(int from) {
        var next = from;
        while (next < ops.size() && evidence[next] != RequestLight.LIGHT) {
            next++;
        }
        return next;
    }

    private Outage measure(int first, int end) {
        var before = first > 0 ? ops.get(first - 1) : null;
        var after = end < ops.size() ? ops.get(end) : null;
        var region = ops.subList(first, end);
        var dark = IntStream.range(first, end)
                .filter(i -> evidence[i] == RequestLight.DARK)
                .mapToObj(ops::get)
                .toList();
        var beganEarliest = before == null ? region.get(0).scheduled() : before.sent();
        var from = before == null ? region.get(0).scheduled() : before.ended();
        if (after == null) {
            return open(from, region, dark);
        }
        var endedLatest = after.ended();
        var beganLatest = dark.isEmpty() ? endedLatest : Math.max(beganEarliest, noticeable(dark.get(0)));
        var endedEarliest = dark.isEmpty()
                ? beganLatest
                : Math.max(beganLatest, Math.min(endedLatest, stillDark(dark.get(dark.size() - 1), after)));
        var longest = endedLatest - beganEarliest;
        var shortest = endedEarliest - beganLatest;
        var stalled = IntStream.range(first, end).anyMatch(i -> evidence[i] == RequestLight.BLIND)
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

    /** Its end was not seen: it lasted at least from when it was noticeable to the last request that was not served. */
    private Outage open(long from, List<Op> region, List<Op> dark) {
        var last = region.get(region.size() - 1);
        var shortest =
                dark.isEmpty() ? 0 : Math.max(0, dark.get(dark.size() - 1).ended() - noticeable(dark.get(0)));
        return new Outage(
                client.name(), from, last.ended(), Duration.ofNanos(shortest), client.spacing(), true, dark.isEmpty());
    }

    /** By when the first dark request shows that it is dark: when it failed, or when it would have been answered in the light. */
    private long noticeable(Op firstDark) {
        return Math.min(firstDark.ended(), stalls.after(firstDark.sent(), usual));
    }

    /**
     * The last moment at which it was certainly dark: when the last dark request was sent, or later when the answer after it was
     * held up, sent while that one still waited. One that was sent afterwards is slow for reasons of its own, such as a new
     * connection.
     */
    private long stillDark(Op lastDark, Op after) {
        var held = after.sent() < lastDark.ended()
                && after.ended() - after.sent() > usual
                && stalls.within(after.sent(), after.ended()) == 0;
        return held ? Math.max(lastDark.sent(), after.ended() - usual) : lastDark.sent();
    }

    private RequestLight evidence(Op op) {
        return evidence[by(op.scheduled(), due) - 1];
    }

    /** @param hung whether an earlier request still hangs that no stall explains: then the stack causes any shedding */
    private RequestLight classify(Op op, boolean hung) {
        if (client.late(op)) {
            return RequestLight.BLIND;
        }
        if (op.outcome() == Op.Outcome.SHED) {
            // What fills the client's room after a stall is what the stall held up.
            var held = stalls.within(op.scheduled() - client.deadline().toNanos(), op.scheduled());
            return held > 0 && !hung ? RequestLight.BLIND : RequestLight.DARK;
        }
        var prompt = !waitedBeyond(op, this.prompt);
        if (op.ok() && !tooSlow(op) && (prompt || !(waitedInSilence(op, answers) || heldBack(op)))) {
            return RequestLight.LIGHT;
        }
        return prompt && stalls.within(op.sent(), op.ended()) > 0 ? RequestLight.BLIND : RequestLight.DARK;
    }

    /** Whether it was blocked while other requests passed, as on one replica: it was then released together with others. */
    private boolean heldBack(Op op) {
        return waitedBeyond(op, BLOCKED)
                && waitedInSilence(op, slowAnswers)
                && by(op.ended() + usual, slowAnswers) - by(op.ended() - usual, slowAnswers) >= RELEASED_TOGETHER;
    }

    /** Whether none of these answers arrived for more than half of the time that this request waited. */
    private boolean waitedInSilence(Op op, long[] answers) {
        // Such a silence contains the middle of the wait.
        var half = (op.ended() - op.sent()) / 2;
        var next = by(op.sent() + half, answers);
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

    /** How many of these moments, which are in order, have come by then. */
    private static int by(long moment, long[] moments) {
        var low = 0;
        var high = moments.length;
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (moments[middle] <= moment) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * How long answers took, in nanoseconds and sorted, of what was answered well before the act; the first half of it tells
     * of clients that were still warming up.
     */
    private static long[] latencies(List<Op> ops, long injectedAt) {
        var before =
                ops.stream().filter(op -> op.ok() && op.ended() < injectedAt).toList();
        return before.subList(before.size() / 2, before.size()).stream()
                .mapToLong(op -> op.ended() - op.sent())
                .sorted()
                .toArray();
    }

    private static long quantile(long[] sorted, double share) {
        return sorted.length == 0 ? 0 : sorted[(int) Math.min(sorted.length - 1L, (long) (share * sorted.length))];
    }
}
