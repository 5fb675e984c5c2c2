package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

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
import aeterna.chaos.time.SimulatedTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Several experiments through the real runner and ledger. The store and its latency are simulated. */
class LedgerCostTest {
    private static final Duration SPACING = Duration.ofMillis(33);

    /** How long a store takes to look keys up. */
    enum StoreSpeed {
        DATABASE(keys -> 30L + keys / 10),
        HTTP(keys -> 50L * (1 + (keys + 31) / 32)),
        SLOW_HTTP(keys -> 1000L * (1 + (keys + 31) / 32)),
        CONTAINER(keys -> 1000 + 5L * keys);

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final IntToLongFunction millis;

        StoreSpeed(IntToLongFunction millis) {

            this.millis = millis;
        }
    }

    private final SimulatedTime time = new SimulatedTime();
    private final RunLedger ledger = new RunLedger();
    private StoreSpeed speed;
    private SimulatedRuns runs;

    private int written;

    private String own = "";
    private String first = "";
    private boolean firstDeleted;

    @Tag("large")
    @ParameterizedTest
    @EnumSource
    void everyStoreIsCheckedWithinTheBudget(StoreSpeed store, @TempDir Path directory) throws IOException {
        speed = store;
        runs = new SimulatedRuns(directory, () -> ledger);
        try {
            var sound = new ArrayList<History>();
            for (var number = 0; number < 4; number++) {
                sound.add(experiment(() -> {}));
            }

            assertThat(sound).extracting(history -> history.judged().verdict()).containsOnly(Verdict.HELD);
            assertThat(sound.get(3)
                            .last(LedgerEvent.OldKeysRead.class)
                            .orElseThrow()
                            .sampled())
                    .isGreaterThanOrEqualTo(32);
            assertThat(Collections.max(
                            sound.stream().map(LedgerCostTest::checkTime).toList()))
                    .isBetween(Duration.ofMillis(500), Duration.ofSeconds(5));
            assertThat(experiment(() -> firstDeleted = true).judged().reason()).isEqualTo(Reason.OLD_DATA_LOST);
            assertThat(experiment(() -> {}).judged().verdict()).isEqualTo(Verdict.HELD);
        } finally {
            ledger.release();
        }
    }

    /** The simulated wait for old keys, after the experiment's own. */
    private static Duration checkTime(History history) {
        var ownRead = history.last(LedgerEvent.ReplicaRead.class).orElseThrow().at();
        return Duration.ofNanos(history.began(Phase.EVIDENCE).orElseThrow() - ownRead);
    }

    private History experiment(Runnable fault) throws IOException {
        written = 0;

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

                time.pause(Duration.ofMillis(speed.millis.applyAsLong(keys.size())));
            }
            var answers = new HashMap<String, Boolean>();
            keys.forEach(key -> answers.put(key, !firstDeleted || !key.startsWith(first)));
            return answers;
        }
    }
}
