package aeterna.chaos.workload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.SimulatedTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A chain of experiments on one store, judged by the real promises. */
class RunLedgerTest {
    private final SimulatedTime time = new SimulatedTime();
    private final RunLedger ledger = new RunLedger();
    private final TreeMap<String, Integer> rows = new TreeMap<>();
    private final ReplicatedStore registers = new ReplicatedStore(time);
    private final Set<String> remembered = new HashSet<>();
    private boolean looksUp = true;
    private boolean lookupFails;
    private boolean keepsKeys = true;
    private int lookedUp;
    private boolean sampling = true;
    private int discards;

    private final Reader reader = new Reader() {
        @Override
        public List<Reader.Found> read(String prefix) {
            remembered.add(prefix);
            return List.of(new Reader.Found("db", true, rows.subMap(prefix, prefix + "z")));
        }

        @Override
        public Optional<KeyLookup> lookup() {
            return looksUp ? Optional.of(RunLedgerTest.this::lookUp) : Optional.empty();
        }

        @Override
        public boolean keepsKeys() {
            return keepsKeys;
        }

        @Override
        public void forget(String prefix) {
            remembered.remove(prefix);
        }
    };

    @BeforeEach
    void own() {
        ledger.ownedBy(new RunLedger.LedgerOwner() {
            @Override
            public boolean sampleSuffices() {
                return sampling;
            }

            @Override
            public void keysDiscarded() {
                discards++;
            }
        });
    }

    @AfterEach
    void release() {
        ledger.release();
    }

    private Map<String, Boolean> lookUp(List<String> keys) throws IOException {
        if (lookupFails) {
            throw new IOException("refused");
        }
        lookedUp += keys.size();
        time.pass(ofMillis(10L * keys.size()));
        return keys.stream().collect(Collectors.toMap(key -> key, rows::containsKey));
    }

    private Finding inserts(Runnable fault) {
        Connector writer = (key, deadline) -> {
            rows.put(key, 1);
            return CompletableFuture.completedFuture(Connector.Answer.ok("", 0));
        };
        var client = new Client("db write new", Op.Kind.WRITE, Op.Connection.NEW, ofMillis(50), ofSeconds(1), 24);
        return Promises.noAcknowledgedWriteLost().judge(experiment(new OpenLoop(client, () -> writer, reader), fault));
    }

    @Test
    void theIdsOfEarlierExperimentsReachANewClient() {
        var stored = new ArrayList<String>();
        var lost = new HashSet<Integer>();
        Supplier<Workload> client = () -> AckedWrites.to(Endpoint.of(
                        "api",
                        key -> {
                            stored.add(key);
                            return "row\t" + (stored.size() - 1);
                        },
                        id -> Optional.of(Integer.valueOf(id.substring(4)))
                                .filter(row -> !lost.contains(row))
                                .map(stored::get)))
                .withReads();
        var promise = Promises.noAcknowledgedWriteLost();

        assertThat(promise.judge(experiment(client.get(), () -> {})).verdict()).isEqualTo(Verdict.HELD);
        assertThat(promise.judge(experiment(client.get(), () -> {})).verdict()).isEqualTo(Verdict.HELD);
        var oldLoss = promise.judge(experiment(client.get(), () -> lost.add(7)));
        assertThat(oldLoss.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(oldLoss.toString()).contains(stored.get(7));
        assertThat(promise.judge(experiment(client.get(), () -> lost.add(stored.size() - 1)))
                        .because())
                .startsWith("1 of ");
    }

    private Finding overwrites(Runnable fault) {
        var client = RegisterClient.of("db", registers::program, ofSeconds(1), false);
        return Promises.noRevertedWrites("db").judge(experiment(new Overwrites(client, ofMillis(200)), fault));
    }

    private History experiment(Workload clients, Runnable fault) {
        var entries = new ArrayList<Entry>(List.of(Histories.began()));
        try (var running = ledger.checking("stretch", true, clients).start(time, entries::add)) {
            time.pass(ofSeconds(5));
            entries.add(Histories.injecting(time.nanos()));
            fault.run();
            time.pass(ofSeconds(5));
            running.stop();
            time.pass(ofSeconds(1));
            try (var readBack = LedgerReader.start(running, time, entries::add, ofMinutes(5))) {
                assertThat(readBack.await(() -> false)).isTrue();
            } catch (InterruptedException stopped) {
                throw new AssertionError(stopped);
            }
        }
        assertThat(registers.containers).hasValue(0);
        return new History(entries);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLossOfTheOldestKeysIsFoundLaterAndOnlyOnce(boolean withLookup) {
        looksUp = withLookup;
        for (var i = 0; i < 6; i++) {
            assertThat(inserts(() -> {}).verdict()).isEqualTo(Verdict.HELD);
        }
        assertThat(inserts(() -> IntStream.range(0, 4).forEach(i -> rows.pollFirstEntry()))
                        .reason())
                .isEqualTo(Reason.OLD_DATA_LOST);
        assertThat(inserts(() -> {}).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void theCostOfASampleStopsGrowing() {
        for (var i = 0; i < 20; i++) {
            lookedUp = 0;
            inserts(() -> {});
            if (i >= 4) {
                // The sample of replicas takes 24 times 16 lookups.
                assertThat(lookedUp).isEqualTo(24 * 16 + 500);
                assertThat(remembered).hasSize(1);
            }
        }
        assertThat(inserts(() -> IntStream.range(0, 4).forEach(i -> rows.pollFirstEntry()))
                        .reason())
                .isEqualTo(Reason.OLD_DATA_LOST);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 777", "false, 1234", "true, 1999"})
    void aCompleteCheckFindsAnySingleLostKey(boolean withLookup, int index) {
        looksUp = withLookup;
        for (var i = 0; i < 10; i++) {
            inserts(() -> {});
        }
        sampling = false;
        var key = List.copyOf(rows.keySet()).get(index);
        var finding = inserts(() -> rows.remove(key));
        assertThat(finding.reason()).isEqualTo(Reason.OLD_DATA_LOST);
        assertThat(Reasons.full(finding)).startsWith("1 of ").contains(key);
    }

    @Test
    void theArchiveReturnsSamplesAndThenEveryOtherKey() {
        var archive = new KeyArchive(1);
        var all = new ArrayList<LedgerKey>();
        for (var experiment = 0; experiment < 50; experiment++) {
            var origin = "s" + experiment;
            var keys = LongStream.range(0, 1000)
                    .mapToObj(number -> new LedgerKey(origin + "-" + number, Set.of(-1L, number), number, origin))
                    .toList();
            archive.add(origin, keys);
            all.addAll(keys);
        }
        var batches = new ArrayList<List<LedgerKey>>();
        archive.inReadingOrder(List.of()).forEachRemaining(batches::add);

        var read = batches.stream().flatMap(List::stream).toList();
        assertThat(read).hasSameSizeAs(all);
        assertThat(new HashSet<>(read).equals(new HashSet<>(all))).isTrue();
        assertThat(batches.get(0))
                .hasSize(32)
                .isNotEqualTo(archive.reserveSample())
                .map(LedgerKey::origin)
                .containsOnly("s0", "s49");
        archive.clear();
    }

    @Test
    void oldKeysThatKeepArrivingAreNotLost() {
        inserts(() -> {});
        var finding = inserts(() -> IntStream.rangeClosed(1, 6).forEach(i -> {
            var key = rows.pollFirstEntry().getKey();
            time.at(time.nanos() + ofSeconds(10L * i).toNanos(), () -> rows.put(key, 1));
        }));
        assertThat(finding.verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aCheckThatAdvancesOutlastsItsTimeout() {
        for (var i = 0; i < 15; i++) {
            overwrites(() -> {});
        }
        sampling = false;
        var began = time.nanos();
        assertThat(overwrites(() -> registers.latency = ofMillis(800)).verdict())
                .isEqualTo(Verdict.HELD);
        assertThat(time.since(began)).isGreaterThan(ofMinutes(6));
    }

    @Test
    void unreadableOldKeysDoNotPass() {
        inserts(() -> {});
        assertThat(inserts(() -> lookupFails = true).reason()).isEqualTo(Reason.UNREADABLE);
    }

    @Test
    void keysThatWereReportedLostDeletedOrConsumedAreNotDemanded() {
        assertThat(inserts(rows::clear).reason()).isEqualTo(Reason.DATA_LOST);
        assertThat(inserts(() -> {}).verdict()).isEqualTo(Verdict.HELD);
        ledger.clear();
        assertThat(discards).isOne();
        rows.clear();
        assertThat(inserts(() -> {}).verdict()).isEqualTo(Verdict.HELD);
        keepsKeys = false;
        rows.clear();
        assertThat(inserts(() -> {}).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aKeyThatComesBackLongAfterItsDeleteIsFound() {
        var stored = registers.copies.get(ReplicatedStore.PRIMARY);
        var snapshot = new HashMap<String, Long>();
        assertThat(overwrites(() -> snapshot.putAll(stored)).verdict()).isEqualTo(Verdict.HELD);
        assertThat(overwrites(() -> {}).verdict()).isEqualTo(Verdict.HELD);

        var finding = overwrites(() -> snapshot.forEach(stored::putIfAbsent));

        assertThat(finding.reason()).isEqualTo(Reason.OLD_DATA_LOST);
        assertThat(Reasons.full(finding)).contains("after its delete");
    }

    @Test
    void anUnknownOverwriteMayTakeEffectInALaterExperiment() {
        var stored = registers.copies.get(ReplicatedStore.PRIMARY);
        var client = RegisterClient.of("db", registers::program, ofSeconds(1), false);
        var unknown = experiment(new Overwrites(client, ofMillis(200)), () -> {
                    var random = new Random(1);
                    registers.losesAcknowledgement = () -> random.nextInt(4) == 0;
                })
                .all(KeyOp.class)
                .filter(op -> op.outcome() == KeyOutcome.UNKNOWN)
                .toList();
        registers.losesAcknowledgement = () -> false;

        assertThat(unknown).anyMatch(op -> stored.getOrDefault(op.key(), 0L) != op.value());
        assertThat(overwrites(() -> unknown.forEach(op -> stored.put(op.key(), op.value())))
                        .verdict())
                .isEqualTo(Verdict.HELD);
    }
}
