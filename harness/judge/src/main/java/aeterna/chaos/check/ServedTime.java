package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * When one client was served: the definition that the runner and all checkers share. A client is served except during its disruptions.
 * A disruption is a {@linkplain ErrorBursts burst of bad requests} that puts a window over the error budget, or a time in which
 * reads missed stored data.
 *
 * <p>Take a client that sends ten requests a second. Its window is 10 s, and one request in each window may be bad.
 *
 * <pre>
 *  0 s        the fault
 *  0 to 12 s  every request fails    a burst over budget: the first disruption
 * 12 to 30 s  served
 * 30 to 32 s  every request fails    a second disruption, so the recovery time is 32 s
 * 60 s        one request fails      a stray error, which the budget has covered at 70 s
 * </pre>
 */
public final class ServedTime {
    /** Why a promise is VOID if it depends on errors that may be chance. */
    static final String TOO_FEW_ERRORS =
            "errors exceeded the error budget, but were too few to tell from background errors. Increase the client's rate";

    /** Sparse errors have ended only after this many of their average intervals without one. */
    private static final int INTERVALS = 10;

    /** Stray errors that need the budget of more windows than this may be a disruption that is too faint to prove. */
    private static final int DOUBTFUL_WINDOWS = 3;

    private static final Duration CLEARLY_LONGER = Duration.ofMillis(250);

    /**
     * A disruption.
     *
     * @param began when its first bad request became evident
     * @param proof how long the client must be served afterwards to show that the errors have ended
     * @param confirmed when a window without them had followed
     */
    record Unserved(Outage outage, List<Op> bad, long began, long proof, long confirmed) {}

    private final Outages requests;
    private final JudgeSettings settings;
    private final long window;
    private final int allowed;
    private final double background;
    private final List<Unserved> disruptions = new ArrayList<>();

    /** The indexes, among the bad requests, of those in a disruption. Disruptions only grow, so no index is ever cleared. */
    private final BitSet disrupted = new BitSet();

    /** The bad requests outside the disruptions, in order. */
    private final List<Op> strays;

    /** When the budget has made up for all bad requests outside the disruptions. */
    private final long budgetRestoredAt;

    /** When a window was last over budget after the disruptions. That may be chance, or the next failure of a flapping service. */
    private final long lastOverBudget;

    /** One for each client that promises cover. It describes the time since the fault, or the baseline if there is no fault yet. */
    public static List<ServedTime> of(History history) {
        return of(history, Outages.each(history), 1);
    }

    private static List<ServedTime> of(History history, List<Outages> clients, int compared) {
        var events = FaultEvent.of(history);
        return clients.stream()
                .map(requests -> new ServedTime(requests, history.began(), events, compared))
                .toList();
    }

    /**
     * Applies a checker to all clients. A burst that is unlikely for its own client rules out HELD. BROKEN needs more, because each
     * further client is a further chance for background errors to cluster: the burst must be unlikely among all clients, or another
     * client must have such a burst too.
     */
    static Finding judged(History history, Function<List<ServedTime>, Finding> checker) {
        var clients = Outages.each(history);
        var suspected = of(history, clients, 1);
        var finding = checker.apply(suspected);
        if (finding.verdict() != Verdict.BROKEN) {
            return finding;
        }
        var certain = of(history, clients, clients.size());
        var faint = IntStream.range(0, clients.size())
                .filter(i -> !suspected.get(i).disruptions.equals(certain.get(i).disruptions))
                .count();
        if (faint != 1) {
            return finding;
        }
        var proven = checker.apply(certain);
        return proven.verdict() == Verdict.BROKEN ? proven : finding.voidedBy(Reason.NO_EVIDENCE, TOO_FEW_ERRORS);
    }

    /** @param compared the number of clients among which a burst must be unlikely */
    private ServedTime(Outages requests, Entry.Began began, List<FaultEvent> events, int compared) {
        this.requests = requests;
        settings = began.judging();
        window = settings.window(client()).toNanos();
        allowed = settings.allowed(client());
        var fault = events.isEmpty() ? began.at() : events.get(0).at();
        background = background(fault);
        var numbers = requests.badBetween(fault, Long.MAX_VALUE);
        var bad = Arrays.stream(numbers).mapToObj(requests::get).toList();

        var afterBursts = addBursts(numbers, bad, events, compared);
        var afterGaps = addGaps(numbers, bad, events);
        var later = bad.subList(Math.max(afterBursts, afterGaps), bad.size());
        strays = IntStream.range(0, bad.size())
                .filter(index -> !disrupted.get(index))
                .mapToObj(bad::get)
                .toList();
        budgetRestoredAt = whenBudgetCovers(later, began.at());
        lastOverBudget = lastOverBudget(later, fault);
    }

    /**
     * Adds a disruption for each burst that puts a window over budget.
     *
     * @param numbers the number of each bad request among all requests
     * @return the index in {@code bad} after the last of these disruptions
     */
    private int addBursts(int[] numbers, List<Op> bad, List<FaultEvent> events, int compared) {
        var settled = client().settled().toNanos();
        IntPredicate followsEvent = number ->
                events.stream().anyMatch(event -> event.precedes(requests.evident(requests.get(number)), settled));
        var first = 0;
        var next = 0;
        for (var burst : ErrorBursts.in(numbers, background, settings.errorBudget(), followsEvent, compared)) {
            if (anyOverBudget(bad, burst.first(), burst.last() + 1)) {
                // A few good responses in between do not end a disruption.
                var continuesLast = next > 0
                        && bad.get(burst.first()).scheduled()
                                        - bad.get(next - 1).scheduled()
                                < settled;
                if (continuesLast) {
                    disruptions.removeLast();
                } else {
                    first = burst.first();
                }
                next = burst.last() + 1;
                disrupted.set(first, next);
                add(requests.spanning(numbers[first], numbers[burst.last()]), bad.subList(first, next));
            }
        }
        return next;
    }

    /** Adds a disruption for the reads that missed data after each event, and returns the index after the last one. */
    private int addGaps(int[] numbers, List<Op> bad, List<FaultEvent> events) {
        var byEvent = IntStream.range(0, bad.size())
                .filter(index -> requests.showsGap(bad.get(index)))
                .boxed()
                .collect(Collectors.groupingBy(
                        index -> events.stream()
                                .filter(event -> event.at() <= requests.evident(bad.get(index)))
                                .count(),
                        TreeMap::new,
                        Collectors.toList()));
        var next = 0;
        for (var reads : byEvent.values()) {
            next = Math.max(next, addGap(numbers, bad, reads));
        }
        return next;
    }

    /** Each bad request uses the budget of a share of one window, after those before it have used theirs. */
    private long whenBudgetCovers(List<Op> bad, long start) {
        var covered = start;
        for (var stray : bad) {
            covered = Math.max(covered, stray.scheduled()) + window / allowed;
        }
        return covered;
    }

    private long lastOverBudget(List<Op> bad, long fault) {
        return IntStream.range(0, bad.size())
                .filter(from -> overBudget(bad, from))
                .mapToLong(from -> bad.get(from + allowed).scheduled())
                .reduce(fault, Math::max);
    }

    /** The baseline's error rate, from half of the budget up to the budget. A baseline is too short to prove a lower one. */
    private double background(long fault) {
        var budget = settings.errorBudget();
        var from = fault - settings.baseline().toNanos();
        var rate = (requests.badBetween(from, fault).length + 1)
                / (requests.due(from, fault).size() + 2 / budget);
        return Math.max(budget / 2, Math.min(budget, rate));
    }

    /** Whether a window that begins at one of these indexes is over budget. */
    private boolean anyOverBudget(List<Op> bad, int from, int to) {
        return IntStream.range(from, to).anyMatch(first -> overBudget(bad, first));
    }

    private boolean overBudget(List<Op> bad, int first) {
        return first + allowed < bad.size()
                && bad.get(first + allowed).scheduled() - bad.get(first).scheduled() < window;
    }

    private void add(Outage outage, List<Op> bad) {
        var proof = proof(bad);
        disruptions.add(
                new Unserved(outage, bad, requests.evident(bad.get(0)), proof, outage.to() + Math.min(proof, window)));
    }

    private long proof(List<Op> bad) {
        var interval = (bad.getLast().scheduled() - bad.get(0).scheduled()) / Math.max(1, bad.size() - 1);
        return Math.max(settings.window().toNanos(), INTERVALS * interval);
    }

    /**
     * Joins the reads that missed data after one event, however rare, into a disruption. It includes those that it overlaps. It does not
     * make the stack unhealthy at the end, because the runner may have taken the missing keys for lost and not waited for them.
     *
     * @param reads their indexes in {@code bad}, in order
     * @return the index after that disruption
     */
    private int addGap(int[] numbers, List<Op> bad, List<Integer> reads) {
        int first = reads.get(0);
        int last = reads.getLast();
        var proof = proof(reads.stream().map(bad::get).toList());
        var confirmed = Math.min(requests.judgedUntil(), bad.get(last).ended() + Math.min(proof, window));
        for (var other : List.copyOf(disruptions)) {
            var from = bad.indexOf(other.bad().get(0));
            var to = from + other.bad().size() - 1;
            if (from <= first && last <= to) {
                return to + 1;
            }
            if (from <= last && first <= to) {
                disruptions.remove(other);
                first = Math.min(first, from);
                last = Math.max(last, to);
                proof = Math.max(proof, other.proof());
                confirmed = Math.max(confirmed, other.confirmed());
            }
        }
        disruptions.add(new Unserved(
                requests.spanning(numbers[first], numbers[last]),
                bad.subList(first, last + 1),
                requests.evident(bad.get(first)),
                proof,
                confirmed));
        disrupted.set(first, last + 1);
        disruptions.sort(Comparator.comparingLong(Unserved::began));
        return last + 1;
    }

    public Client client() {
        return requests.client();
    }

    public Outages requests() {
        return requests;
    }

    /**
     * Whether a disruption that became evident after that moment had begun before it. Its first request had then waited clearly longer
     * than any that was served.
     */
    boolean wasBlockedAt(long moment) {
        return disruptions.stream()
                .filter(each -> each.began() >= moment && each.bad().get(0).sent() < moment)
                .anyMatch(each -> moment - each.bad().get(0).sent() > slowestBefore(moment) + CLEARLY_LONGER.toNanos());
    }

    private long slowestBefore(long moment) {
        return requests.due(Long.MIN_VALUE + 1, moment).stream()
                .filter(op -> op.ok() && op.ended() < moment)
                .mapToLong(op -> op.ended() - op.sent())
                .max()
                .orElse(0);
    }

    List<Unserved> disruptions() {
        return disruptions;
    }

    /** @param until the next event, which explains the errors after it */
    Optional<DoubtfulErrors> doubtfulErrors(Unserved disruption, long until) {
        var end = disruption.bad().getLast().scheduled();
        var later = strays.stream()
                .filter(stray -> stray.scheduled() > end && requests.evident(stray) < until)
                .toList();
        var spacing = (double) client().spacing().toNanos();
        var numbers = later.stream()
                .mapToInt(stray -> (int) Math.round((stray.scheduled() - end) / spacing))
                .toArray();
        var doubtful = later.subList(0, ErrorBursts.continuing(numbers, background, settings.errorBudget()));
        return anyOverBudget(doubtful, 0, doubtful.size())
                ? Optional.of(new DoubtfulErrors(client(), end, doubtful))
                : Optional.empty();
    }

    /** Since when the client has been served, and not before {@code earliest}. Silence is not service. */
    public long since(long earliest) {
        return requests.answering()
                ? disruptions.stream().mapToLong(each -> each.outage().to()).reduce(earliest, Math::max)
                : requests.judgedUntil();
    }

    /** When the observation of an event may end, if no further request is bad. */
    public long quietAt(long event) {
        var quiet = LongStream.of(
                        since(event) + settings.quiet(client()).toNanos(),
                        lastOverBudget + settings.quiet().toNanos(),
                        budgetRestoredAt - window,
                        // Keys that seem to be lost may come back. Their absence was then an outage, whose end must be
                        // seen.
                        requests.firstLoss().isPresent()
                                ? requests.firstLoss().getAsLong()
                                        + 3 * settings.quiet().toNanos()
                                : event)
                .max()
                .orElseThrow();
        return disruptions.stream()
                .mapToLong(each -> each.outage().to() + each.proof())
                .reduce(quiet, Math::max);
    }

    /** Whether the history ends with a baseline: a period that is served and within the budget. */
    public boolean hasBaseline() {
        var from = requests.judgedUntil() - settings.baseline().toNanos();
        var windows = Math.max(1, (double) settings.baseline().toNanos() / window);
        return requests.answering()
                && since(from) == from
                && requests.badBetween(from, Long.MAX_VALUE).length <= allowed * windows;
    }

    /** The disruption that was not shown to be over when the observation ended. */
    Optional<Unserved> unfinished() {
        return disruptions.stream()
                .filter(each -> each.confirmed() > requests.judgedUntil())
                .reduce((earlier, later) -> later);
    }

    /**
     * Whether the observation ended with errors above the budget that are too few to tell from background errors, or while the cause of
     * some errors remained.
     */
    boolean doubtful() {
        return budgetRestoredAt - DOUBTFUL_WINDOWS * window > requests.judgedUntil()
                || disruptions.stream().flatMap(each -> each.bad().stream()).anyMatch(requests::causeRemained);
    }
}
