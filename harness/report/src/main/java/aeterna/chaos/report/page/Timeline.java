package aeterna.chaos.report.page;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.ServiceSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The data of a timeline chart. Times are seconds from the injection, or from the run's beginning when there was none. Requests are counted
 * in time slots, at most one per pixel; outages keep their exact edges.
 *
 * @param act true when zero is the injection
 * @param view where the first view begins
 * @param slot the width of a slot, in seconds
 * @param phases the run's steps
 * @param fault while it was in place; null when nothing was injected
 * @param windows the baseline and the observation window; empty if the history has none
 * @param lanes one per client
 * @param pods one per pod that changed; what else changed is in the page's table of changes
 * @param quietPods how many pods have no lane, since they did not change
 * @param morePods how many changed pods exceed the lane limit
 */
record Timeline(
        boolean act,
        double from,
        double to,
        double view,
        double slot,
        List<NamedSpan> phases,
        NamedSpan fault,
        List<NamedSpan> windows,
        List<ClientLane> lanes,
        List<PodRow> pods,
        int quietPods,
        int morePods) {
    private static final int FEWEST_SLOTS = 150;
    /** The minimum slot in seconds. A slot also spans two request intervals, so that none is empty by chance. */
    private static final double SHORTEST_SLOT = 0.1;

    /** A named interval. */
    record NamedSpan(double from, double to, String name, String text) {}

    /**
     * An outage.
     *
     * @param limit what was promised, in seconds; null when the promise has no number
     * @param label its length in words
     * @param verdict the verdict of the promise that reports it
     */
    record OutageBar(double from, double to, Double limit, String label, boolean open, String verdict) {}

    /**
     * A client's requests.
     *
     * @param ok how many were OK, per slot
     * @param median their median latency in milliseconds, per slot; null for none
     * @param slowest the slowest of them
     * @param bad what was not OK: slot, FAIL, UNKNOWN, SHED, and the longest that one of them took in milliseconds
     */
    record ClientLane(
            String name,
            List<OutageBar> outages,
            List<Integer> ok,
            List<Double> median,
            List<Double> slowest,
            List<List<Number>> bad) {}

    /** What a pod went through, and its roles. */
    record PodRow(String name, List<NamedSpan> states, List<NamedSpan> roles) {}

    /**
     * The timeline of a run; empty when no client ever worked in it.
     *
     * @param most into how many slots a client's requests are counted at most
     */
    static Optional<Timeline> of(History history, int most) {
        var clients = history.clients();
        if (clients.isEmpty()) {
            return Optional.empty();
        }
        var zero = zero(history);
        var start =
                history.all(Entry.ClientBegan.class).mapToLong(Entry::at).min().orElse(zero);
        // Excludes the cleanup, which can be long and has no requests.
        var end = history.began(Phase.EVIDENCE).orElse(history.lastTimestamp());
        var from = seconds(start - zero);
        var to = Math.max(seconds(end - zero), from + 1);
        var slots = Math.max(FEWEST_SLOTS, most);
        var spacing = clients.stream()
                        .mapToLong(client -> client.spacing().toNanos())
                        .max()
                        .orElseThrow()
                / 1e9;
        var shortest = Math.min(1, Math.max(SHORTEST_SLOT, 2 * spacing));
        var slot = Math.max(shortest, Math.ceil((to - from) / slots * 1000) / 1000);
        var pods = PodLanes.of(history, start, end);
        var windows = windows(history, zero);
        var baseline = windows.isEmpty() ? 0 : windows.get(0).from();
        return Optional.of(new Timeline(
                history.injectedAt().isPresent(),
                from,
                to,
                Math.max(from, Math.min(baseline, -Math.max(5, to / 5))),
                slot,
                phases(history),
                fault(history, zero, end),
                windows,
                clients.stream()
                        .map(client -> lane(history, client, zero, from, to, slot))
                        .toList(),
                pods.lanes().stream()
                        .map(pod -> new PodRow(pod.pod(), spans(pod.states(), zero), spans(pod.roles(), zero)))
                        .toList(),
                pods.quiet(),
                pods.more()));
    }

    private static List<NamedSpan> windows(History history, long zero) {
        return ServiceSummary.levels(history)
                .map(levels -> List.of(
                        window("baseline", levels.baselineFrom() - zero, levels.observedFrom() - zero),
                        window("observation", levels.observedFrom() - zero, levels.observedUntil() - zero)))
                .orElse(List.of());
    }

    private static NamedSpan window(String name, long from, long to) {
        return new NamedSpan(seconds(from), seconds(to), name, name + ", " + Words.of(Duration.ofNanos(to - from)));
    }

    private static List<NamedSpan> spans(List<PodLanes.Stay> stays, long zero) {
        return stays.stream()
                .map(stay -> new NamedSpan(
                        seconds(stay.from() - zero), seconds(stay.to() - zero), stay.state(), stay.text()))
                .toList();
    }

    /** The origin of the time axis. */
    static long zero(History history) {
        return history.injectedAt().orElse(history.began().at());
    }

    /** Gzipped JSON in Base64. Uncompressed, a long run's timelines would dominate the page's size. */
    String packed() {
        var bytes = new ByteArrayOutputStream();
        try (var zipped = new GZIPOutputStream(bytes)) {
            zipped.write(JsonMapper.shared().writeValueAsBytes(this));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** To the tenth of a millisecond. */
    private static double seconds(long nanos) {
        return Math.round(nanos / 100_000.0) / 10_000.0;
    }

    /** Each step with its beginning and its end. */
    static List<NamedSpan> phases(History history) {
        var zero = zero(history);
        var began = history.all(Entry.PhaseBegan.class).toList();
        var spans = new ArrayList<NamedSpan>();
        for (var i = 0; i < began.size(); i++) {
            var next = i + 1 < began.size() ? began.get(i + 1).at() : history.lastTimestamp();
            var phase = began.get(i).phase();
            spans.add(new NamedSpan(
                    seconds(began.get(i).at() - zero),
                    seconds(next - zero),
                    phase.label(),
                    phase.number() + " " + phase.label()));
        }
        return spans;
    }

    /** A one-shot fault spans its injection. A fault that was never removed lasts to the end. */
    private static NamedSpan fault(History history, long zero, long end) {
        var act = history.injectedAt();
        if (act.isEmpty()) {
            return null;
        }
        var done = history.first(Entry.InjectionDone.class).map(Entry::at).orElse(end);
        var held = history.began().hold().kind() != Hold.Kind.ONE_SHOT;
        var over = held ? history.healedAt().orElse(end) : done;
        var length = Words.of(Duration.ofNanos(over - act.getAsLong()));
        return new NamedSpan(
                seconds(act.getAsLong() - zero),
                seconds(over - zero),
                held ? "active for " + length : "one-shot",
                history.began().fault());
    }

    private static ClientLane lane(History history, Client client, long zero, double from, double to, double slot) {
        var slots = Stream.generate(ArrayList<Op>::new)
                .limit((int) Math.ceil((to - from) / slot) + 1)
                .toList();
        for (var op : history.ops(client)) {
            var due = seconds(op.scheduled() - zero);
            if (due >= from && due <= to) {
                slots.get((int) ((due - from) / slot)).add(op);
            }
        }
        var ok = slots.stream().map(ops -> latencies(ops, Op::ok)).toList();
        return new ClientLane(
                client.name(),
                outages(history, client, zero),
                ok.stream().map(List::size).toList(),
                ok.stream()
                        .map(times -> times.isEmpty() ? null : Quantile.UPPER.of(times, 0.5))
                        .toList(),
                ok.stream()
                        .map(times -> times.isEmpty() ? null : Collections.max(times))
                        .toList(),
                IntStream.range(0, slots.size())
                        .filter(index -> !slots.get(index).stream().allMatch(Op::ok))
                        .mapToObj(index -> bad(index, slots.get(index)))
                        .toList());
    }

    /** Sorted, in milliseconds. Measured from the scheduled time, because queueing is part of the latency that a user sees. */
    private static List<Double> latencies(List<Op> ops, Predicate<Op> which) {
        return ops.stream()
                .filter(which)
                .map(op -> digits((op.ended() - op.scheduled()) / 1e6))
                .sorted()
                .toList();
    }

    /** Describes the requests of one slot that were not OK. */
    private static List<Number> bad(int slot, List<Op> ops) {
        var outcomes = ops.stream().map(Op::outcome).toList();
        return List.of(
                slot,
                Collections.frequency(outcomes, Op.Outcome.FAIL),
                Collections.frequency(outcomes, Op.Outcome.UNKNOWN),
                Collections.frequency(outcomes, Op.Outcome.SHED),
                Collections.max(latencies(ops, op -> !op.ok())));
    }

    private static List<OutageBar> outages(History history, Client client, long zero) {
        Map<Outage, Finding> findings = new LinkedHashMap<>();
        history.all(Finding.class)
                .forEach(finding -> finding.outages().stream()
                        .filter(outage -> outage.client().equals(client.name()))
                        .forEach(outage -> findings.putIfAbsent(outage, finding)));
        var bars = new ArrayList<OutageBar>();
        findings.forEach((outage, finding) -> bars.add(new OutageBar(
                seconds(outage.from() - zero),
                seconds(outage.to() - zero),
                finding.limit().map(limit -> seconds(limit.toNanos())).orElse(null),
                words(outage, history),
                outage.open(),
                finding.verdict().toString())));
        return bars;
    }

    /** Its length, such as {@code 3.2 s (±0.1 s)}, in the light of the findings that contain it. */
    static String words(Outage outage, History history) {
        var length = outage.open()
                ? "at least " + Words.of(outage.measured())
                : Words.of(outage.measured()) + " (±" + Words.of(outage.error()) + ")";
        var intermittent = history.all(Finding.class)
                .anyMatch(finding -> finding.intermittent()
                        && finding.outages().contains(outage)
                        && outage.measured().compareTo(finding.limit().orElseThrow()) > 0);
        return intermittent ? length + ", with requests served in between" : length;
    }

    /** Three significant digits: no screen shows more. */
    private static double digits(double value) {
        if (value <= 0) {
            return 0;
        }
        var scale = Math.pow(10, 2 - Math.floor(Math.log10(value)));
        return Math.round(value * scale) / scale;
    }
}
