package aeterna.chaos.workload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.SimulatedTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both workloads through a container client, judged by the real promises. */
class ConsistencyWorkloadsTest {
    private static final String REPLICA = "10.0.0.2";
    private static final Promise FRESH = Promises.staleReadsAtMost("db", ofSeconds(2));
    private static final Promise MONOTONIC = Promises.monotonicReads("db");
    private static final Promise KEPT = Promises.noSeenValueLost("db");
    private static final Promise WRITTEN = Promises.noUnwrittenValueRead("db");
    private static final Promise LINEARIZABLE = Promises.linearizable("db");

    private final SimulatedTime time = new SimulatedTime();
    private final ReplicatedStore store = new ReplicatedStore(time);
    private final FakeCluster cluster = new FakeCluster();
    private final List<Entry> entries = new ArrayList<>(List.of(Histories.began()));
    private boolean compares = true;
    private boolean whileStarting;

    ConsistencyWorkloadsTest() {
        store.synchronize(REPLICA);
        cluster.pods.put("db-0", pod("db-0", ReplicatedStore.PRIMARY, true));
        cluster.pods.put("db-1", pod("db-1", REPLICA, true));
        cluster.pod("web", "node-1", Map.of());
    }

    private static PodStatus pod(String name, String address, boolean ready) {
        return new PodStatus(
                "aeterna",
                name,
                "node-1",
                "Running",
                ready,
                false,
                name + address,
                0,
                address,
                Map.of("app", "db"),
                "StatefulSet/db",
                "");
    }

    private Workload.Running start() {
        var client = RegisterClient.of("db", store::program, ofSeconds(1), compares);
        var instances = new StoreInstances(
                cluster.on(new FakeMachines("node-1")), "aeterna", StoreInstances.labelled(Map.of("app", "db")), 7000);
        var reads = new InstanceReads(client, instances.whileStarting(whileStarting), ofMillis(100));
        return (compares ? Workload.together(reads, new CasRegister(client, ofMillis(100))) : reads)
                .start(time, entries::add);
    }

    private History run(Runnable inject, Runnable heal) {
        try (var running = start()) {
            time.pass(ofSeconds(2));
            entries.add(Histories.injecting(time.nanos()));
            inject.run();
            entries.add(new Entry.InjectionDone(time.nanos()));
            time.pass(ofSeconds(12));
            heal.run();
            entries.add(new Entry.Healed(time.nanos()));
            time.pass(ofSeconds(3));
            entries.add(new Entry.PhaseBegan(time.nanos(), Phase.READ_BACK));
            running.stop();
            time.pass(ofSeconds(1));
            try (var reader = LedgerReader.start(running, time, entries::add, ofMinutes(2))) {
                time.pass(ofSeconds(90));
                assertThat(reader.done()).isTrue();
            }
        }
        assertThat(store.containers).hasValue(0);
        assertThat(cluster.listener).isNull();
        return new History(entries);
    }

    private static void assertVerdict(History history, Verdict verdict, Promise... promises) {
        assertThat(promises)
                .allSatisfy(promise -> assertThat(promise.judge(history).verdict())
                        .as("%s", promise.judge(history))
                        .isEqualTo(verdict));
    }

    @Test
    void aSoundStoreHoldsThroughAnOutageThatIsNotCountedAsRequests() {
        var history = run(() -> store.down.add(ReplicatedStore.PRIMARY), store.down::clear);

        assertVerdict(history, Verdict.HELD, FRESH, MONOTONIC, KEPT, WRITTEN, LINEARIZABLE);
        assertThat(history.all(Op.class)).isEmpty();
        assertThat(history.voided()).isEmpty();
        assertThat(history.all(KeyOp.class).map(KeyOp::instance)).containsOnly("", "db-0", "db-1");
        assertThat(history.all(KeyOp.class).map(KeyOp::outcome)).contains(KeyOutcome.MISMATCH, KeyOutcome.FAIL);
    }

    @Test
    void writesWithUnknownOutcomesAreNoViolationAndKeysStaySmall() {
        var random = new Random(1);
        var history = run(
                () -> store.losesAcknowledgement = random::nextBoolean, () -> store.losesAcknowledgement = () -> false);

        assertVerdict(history, Verdict.HELD, FRESH, MONOTONIC, KEPT, WRITTEN, LINEARIZABLE);
        var unknown = history.all(KeyOp.class)
                .filter(op -> op.outcome() == KeyOutcome.UNKNOWN)
                .collect(Collectors.groupingBy(
                        KeyOp::workload, Collectors.groupingBy(KeyOp::key, Collectors.counting())));
        assertThat(unknown.get(KeyWorkload.SEQUENCE).values()).containsOnly(1L);
        assertThat(unknown.get(KeyWorkload.REGISTER).values())
                .hasSizeGreaterThan(2)
                .allMatch(count -> count <= 13);
    }

    @Test
    void aChangeOfKeyDoesNotHideHowFarAReplicaIsBehind() {
        var random = new Random(1);
        store.losesAcknowledgement = () -> store.cutOff.contains(REPLICA) && random.nextInt(3) == 0;
        var history = run(() -> store.cutOff.add(REPLICA), () -> store.synchronize(REPLICA));

        assertVerdict(history, Verdict.BROKEN, Promises.staleReadsAtMost("db", ofSeconds(10)));
        assertVerdict(
                history, Verdict.HELD, Promises.staleReadsAtMost("db", ofSeconds(13)), MONOTONIC, KEPT, LINEARIZABLE);
    }

    @Test
    void aLossThatCausesNoErrorIsNotCoveredUpByTheNextWrite() {
        var history = run(() -> store.copies.values().forEach(Map::clear), () -> {});

        assertVerdict(history, Verdict.BROKEN, FRESH, MONOTONIC, KEPT, LINEARIZABLE);
    }

    @ParameterizedTest
    @CsvSource({"false, HELD", "true, BROKEN"})
    void anEmptyReplacementCountsOnceItIsReady(boolean ready, Verdict verdict) {
        var history = run(
                () -> {
                    store.copies.put("10.0.0.3", new HashMap<>());
                    store.cutOff.add("10.0.0.3");
                    cluster.listener.seen(pod("db-1", "10.0.0.3", ready));
                },
                () -> {
                    store.synchronize("10.0.0.3");
                    cluster.listener.seen(pod("db-1", "10.0.0.3", true));
                });

        assertVerdict(history, verdict, MONOTONIC, FRESH);
    }

    @Test
    void aPodThatOnlyStopsBeingReadyIsStillRead() {
        var history = run(
                () -> {
                    store.cutOff.add(REPLICA);
                    cluster.listener.seen(pod("db-1", REPLICA, false));
                },
                () -> store.synchronize(REPLICA));

        assertVerdict(history, Verdict.BROKEN, FRESH);
    }

    @ParameterizedTest
    @CsvSource({"20, HELD", "10, BROKEN", "0, BROKEN"})
    void finalReadsWaitWhileValuesArrive(int arriving, Verdict verdict) {
        compares = false;
        // After the writer has stopped, the Service is 20 writes behind, and gets one of them each second.
        var history = run(() -> {}, () -> {
            for (var second = 0; second <= arriving; second++) {
                var change = second == 0 ? -20 : 1;
                time.at(
                        time.nanos() + ofMillis(3_500).plusSeconds(second).toNanos(),
                        () -> store.copies.get(ReplicatedStore.PRIMARY).replaceAll((key, value) -> value + change));
            }
        });

        assertVerdict(history, verdict, KEPT, Promises.staleReadsAtMost("db", ofSeconds(60)));
    }

    @ParameterizedTest
    @CsvSource({"22, HELD", "40, BROKEN"})
    void finalReadsWaitOutThePauseOfAnOutage(int seconds, Verdict verdict) {
        compares = false;
        var primary = store.copies.get(ReplicatedStore.PRIMARY);
        var before = new HashMap<String, Long>();
        // After the writer has stopped, the Service shows only what it had before the outage of 12 s.
        var history = run(
                () -> {
                    store.down.add(ReplicatedStore.PRIMARY);
                    before.putAll(primary);
                },
                () -> {
                    store.down.clear();
                    time.at(
                            time.nanos() + ofMillis(3_500).toNanos(),
                            () -> store.copies.put(ReplicatedStore.PRIMARY, before));
                    time.at(time.nanos() + ofSeconds(4 + seconds).toNanos(), () -> before.putAll(primary));
                });

        assertVerdict(history, verdict, KEPT);
    }

    @Test
    void aReplacedPodCanBeReadAtItsNewAddressBeforeItIsReady() {
        whileStarting = true;
        var history = run(() -> cluster.listener.gone(cluster.pods.get("db-1")), () -> {
            store.copies.put("10.0.0.3", new HashMap<>());
            cluster.listener.seen(pod("db-1", "10.0.0.3", false));
            store.synchronize("10.0.0.4");
            cluster.listener.seen(pod("db-2", "10.0.0.4", false));
            time.at(time.nanos() + 1_000_000_000, () -> store.synchronize("10.0.0.3"));
            store.cutOff.add("10.0.0.3");
        });

        assertVerdict(history, Verdict.BROKEN, MONOTONIC);
        assertThat(history.all(KeyOp.class)
                        .filter(op -> op.instance().equals("db-1"))
                        .map(KeyOp::process)
                        .distinct())
                .hasSize(1);
        assertThat(history.all(KeyOp.class).filter(KeyOp::ok).map(KeyOp::instance))
                .contains("db-2");
    }

    @Test
    void anInstanceThatNeverAnswersAgainProvesNothing() {
        assertVerdict(run(() -> store.down.add(REPLICA), () -> {}), Verdict.VOID, FRESH, MONOTONIC);
    }

    @Test
    void aClientWithoutCasNeverGetsOne() {
        compares = false;

        assertVerdict(run(() -> {}, () -> {}), Verdict.HELD, FRESH, MONOTONIC, KEPT);
        assertThat(store.requests).isNotEmpty().noneMatch(request -> request.contains(" cas "));
    }

    @Test
    void aClientThatBreaksDuringTheFaultVoidsTheRun() {
        var history = run(() -> store.printed = line -> "", () -> store.printed = line -> line);

        assertThat(history.all(Entry.Voided.class).map(Entry.Voided::reason)).containsOnly(Reason.CLIENT_FAILED);
    }

    @Test
    void aWriteInFlightAtTheEndIsRecordedAsUnknown() {
        var running = start();
        store.printed = line -> "";
        time.pass(ofSeconds(1));
        running.close();

        assertThat(new History(entries).all(KeyOp.class))
                .anyMatch(op ->
                        op.workload() == KeyWorkload.SEQUENCE && !op.reads() && op.outcome() == KeyOutcome.UNKNOWN);
        assertThat(entries).noneMatch(Entry.Voided.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"swapped\":false | \"swapped\":true | refuse a cas with a wrong value",
                "\"swapped\":true | \"swapped\":false | apply a cas with the right value",
                "\"value\":\\d+ | \"value\":0 | read the value 7",
                "\"value\":\\d+ | \"value\":7 | read a missing key",
                ",\"value\":\\d+ | '' | is required for a successful get",
                ",\"swapped\":\\w+ | '' | is required for a successful cas"
            })
    void theSelfTestCatchesAClientThatFakesResults(String real, String faked, String message) {
        store.printed = line -> line.replaceAll(real, faked);

        assertThatThrownBy(this::start).isInstanceOf(Problem.class).hasMessageContaining(message);
        assertThat(store.containers).hasValue(0);
    }

    @Test
    void theSelfTestCatchesAClientThatIgnoresTheAddressOfItsInstance() {
        store.ignoresAddress = true;

        assertThatThrownBy(this::start).isInstanceOf(Problem.class).hasMessageContaining("nothing listens");
    }

    @Test
    void aReadyInstanceThatCannotBeReadIsNamedBeforeTheFault() {
        store.down.add(REPLICA);

        assertThatThrownBy(this::start).isInstanceOf(Problem.class).hasMessageContainingAll("db-1", "refused");
        assertThat(store.containers).hasValue(0);
    }
}
