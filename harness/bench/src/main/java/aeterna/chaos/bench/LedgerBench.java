package aeterna.chaos.bench;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import aeterna.chaos.workload.RunLedger;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A long run through the real runner and ledger. The store and its latency are simulated; the harness's own time and heap are real. */
public final class LedgerBench {
    private static final Duration SPACING = Duration.ofMillis(33);

    /** How long a store takes to look keys up. */
    public enum StoreSpeed {
        DATABASE("a database", keys -> 30L + keys / 10),
        HTTP("HTTP at 50 ms a request", keys -> 50L * (1 + (keys + 31) / 32)),
        SLOW_HTTP("HTTP at 1 s a request", keys -> 1000L * (1 + (keys + 31) / 32)),
        CONTAINER("a container client that starts in 1 s", keys -> 1000 + 5L * keys);

        private final String words;

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final IntToLongFunction millis;

        StoreSpeed(String words, IntToLongFunction millis) {
            this.words = words;
            this.millis = millis;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /**
     * What a run cost.
     *
     * @param longestCheck the most that old keys added to an experiment
     * @param lastRead how many of them the last sound experiment read
     * @param heapGrowth in bytes, from a quarter of the run to its end
     * @param right whether the sound experiments were HELD, and a loss of the first one's keys was BROKEN once
     */
    public record LedgerCost(Duration longestCheck, int keys, int lastRead, long heapGrowth, boolean right) {}

    private final SimulatedTime time = new SimulatedTime();
    private final RunLedger ledger = new RunLedger();
    private final StoreSpeed speed;
    private final Clock real;
    private final SimulatedRuns runs;

    /** The store keeps only counters, so that the heap shows the harness alone. */
    private int written;

    private String own = "";
    private String first = "";
    private boolean firstDeleted;
    private Optional<Long> realBegan = Optional.empty();

    public LedgerBench(StoreSpeed speed, Path directory, Clock real) {
        this.speed = speed;
        this.real = real;
        runs = new SimulatedRuns(directory, () -> ledger);
    }

    /** Runs that many sound experiments, one with a loss, and a sound one. To be called once. */
    public LedgerCost run(int experiments) throws IOException {
        try {
            var longest = Duration.ZERO;
            var right = true;
            var early = 0L;
            var lastRead = 0;
            for (var number = 1; number <= experiments; number++) {
                var history = experiment(() -> {});
                longest = Collections.max(List.of(longest, checkTime(history)));
                right &= history.judged().verdict() == Verdict.HELD;
                lastRead = history.last(LedgerEvent.OldKeysRead.class)
                        .map(LedgerEvent.OldKeysRead::sampled)
                        .orElse(0);
                if (number == Math.max(1, experiments / 4)) {
                    early = heap();
                }
            }
            var growth = heap() - early;
            var keys = ledger.size();
            right &= experiment(() -> firstDeleted = true).judged().reason() == Reason.OLD_DATA_LOST;
            right &= experiment(() -> {}).judged().verdict() == Verdict.HELD;
            return new LedgerCost(longest, keys, lastRead, growth, right);
        } finally {
            ledger.release();
        }
    }

    /** The serial collector leaves some garbage in place, except in every fourth collection. */
    private static long heap() {
        var memory = ManagementFactory.getMemoryMXBean();
        var least = Long.MAX_VALUE;
        for (var collection = 0; collection < 4; collection++) {
            memory.gc();
            least = Math.min(least, memory.getHeapMemoryUsage().getUsed());
        }
        return least;
    }

    /** The simulated wait after the experiment's own keys, plus all real time from the first old key to the verdict. */
    private Duration checkTime(History history) {
        var ownRead = history.last(LedgerEvent.ReplicaRead.class).orElseThrow().at();
        return Duration.ofNanos(history.began(Phase.EVIDENCE).orElseThrow() - ownRead)
                .plus(realBegan.map(real::since).orElse(Duration.ZERO));
    }

    private History experiment(Runnable fault) throws IOException {
        written = 0;
        realBegan = Optional.empty();
        var client = Client.of(
                ClientOrigin.of("store"), Op.Kind.WRITE, Op.Connection.NEW, SPACING, Duration.ofSeconds(2), 64);
        Connector writer = (key, deadline) -> {
            own = LedgerKeys.prefixOf(key);
            first = first.isEmpty() ? own : first;
            written++;
            return Connector.Answer.ok().now();
        };
        var experiment = Experiment.that("old data is checked")
                .steadyWhen(SteadyCheck.named("the store is up", () -> new SteadyCheck.Look(true, "up")))
                .under(new OpenLoop(client, () -> writer, new CountingReader()))
                .promise(Promises.servedAgainWithin(Duration.ofSeconds(20)), Promises.noAcknowledgedWriteLost());
        return runs.withFault(experiment, time, fault);
    }

    private final class CountingReader implements Reader, KeyLookup {
        @Override
        public List<Found> read(String prefix) {
            var keys = IntStream.range(0, written).mapToObj(new LedgerKeys(prefix)::key);
            return List.of(new Found("the store", true, keys.collect(Collectors.toMap(key -> key, key -> 1))));
        }

        @Override
        public Optional<KeyLookup> lookup() {
            return Optional.of(this);
        }

        @Override
        public Map<String, Boolean> find(List<String> keys) throws InterruptedException {
            if (!keys.get(0).startsWith(own)) {
                realBegan = realBegan.or(() -> Optional.of(real.nanos()));
                time.pause(Duration.ofMillis(speed.millis.applyAsLong(keys.size())));
            }
            var answers = new HashMap<String, Boolean>();
            keys.forEach(key -> answers.put(key, !firstDeleted || !key.startsWith(first)));
            return answers;
        }
    }
}
