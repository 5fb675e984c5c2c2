package aeterna.chaos.extension.testing;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * A history for testing a promise. The client {@code app} reads and writes every 100 ms, from 10 s before the injection until 120 s
 * after it. The fault is removed after 60 s. Times count from the injection.
 */
@API(status = STABLE)
public final class SampleHistory {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final long INJECTED = Duration.ofSeconds(10).toNanos();
    private static final long REMOVED = INJECTED + Duration.ofMinutes(1).toNanos();
    private static final long END = INJECTED + Duration.ofMinutes(2).toNanos();

    private record SampleResponse(Op.Outcome outcome, Duration latency, int copies) {}

    private static final SampleResponse HEALTHY = new SampleResponse(Op.Outcome.OK, Duration.ofMillis(5), 1);

    private final Function<Duration, SampleResponse> responses;

    private SampleHistory(Function<Duration, SampleResponse> responses) {
        this.responses = responses;
    }

    /** Every request succeeds in 5 ms, and every write is stored once. */
    public static SampleHistory healthy() {
        return new SampleHistory(at -> HEALTHY);
    }

    /** A copy in which the requests of a period are refused. */
    public SampleHistory failing(Duration from, Duration until) {
        return with(from, until, new SampleResponse(Op.Outcome.FAIL, HEALTHY.latency(), 0));
    }

    /** A copy in which the requests of a period take that long. After 2 s they time out. */
    public SampleHistory slow(Duration from, Duration until, Duration latency) {
        var late = latency.compareTo(DEADLINE) > 0;
        return with(
                from,
                until,
                new SampleResponse(late ? Op.Outcome.UNKNOWN : Op.Outcome.OK, late ? DEADLINE : latency, 1));
    }

    /** A copy in which the writes of a period are acknowledged and stored that often: 0 loses them. */
    public SampleHistory storing(Duration from, Duration until, int copies) {
        return with(from, until, new SampleResponse(Op.Outcome.OK, HEALTHY.latency(), copies));
    }

    private SampleHistory with(Duration from, Duration until, SampleResponse response) {
        return new SampleHistory(
                at -> at.compareTo(from) >= 0 && at.compareTo(until) < 0 ? response : responses.apply(at));
    }

    /** The promise's result for this history. */
    public Finding judge(Promise promise) {
        return promise.judge(history());
    }

    History history() {
        var setting = new Setting(
                "sample", "sample", new Trial(1, 1, 1), 1, "", "", "", new TreeMap<>(), Expectation.held(), List.of());
        var hold = Hold.holdFor(Duration.ofNanos(REMOVED - INJECTED));
        var entries = new ArrayList<Entry>(List.of(
                new Entry.Began(
                        0,
                        Instant.EPOCH,
                        setting,
                        "sample",
                        "sample",
                        hold,
                        List.of(),
                        Entry.FORMAT,
                        JudgeSettings.DEFAULT),
                new Entry.Injecting(INJECTED, new Injected(BlastRadius.none(), List.of())),
                new Entry.InjectionDone(INJECTED),
                new Entry.Healed(REMOVED),
                new Entry.PhaseBegan(END, Phase.READ_BACK)));
        var stored = new TreeMap<String, Integer>();
        for (var kind : Op.Kind.values()) {
            var client = Client.of(ClientOrigin.of("app"), kind, Op.Connection.NEW, INTERVAL, DEADLINE, 64);
            var name = client.name();
            entries.add(new Entry.ClientBegan(0, client));
            for (long at = 0; at < END; at += INTERVAL.toNanos()) {
                var response = responses.apply(Duration.ofNanos(at - INJECTED));
                var key = "key-" + at / INTERVAL.toNanos();
                var ended = at + response.latency().toNanos();
                var error = response.outcome() == Op.Outcome.OK ? "" : "sample error";
                entries.add(
                        new Op(name, kind, Op.Connection.NEW, at, at, ended, response.outcome(), key, error, "", 0));
                stored.put(key, response.copies());
            }
        }
        stored.values().removeIf(copies -> copies == 0);
        entries.add(new Entry.ReadBack(END, "app write new", "", true, stored));
        entries.sort(Comparator.comparingLong(Entry::at));
        return new History(entries);
    }
}
