package aeterna.chaos.workload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.RateLimitedException;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.client.Reply;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three replicas behind a Service get writes for 60 s. */
class ReplicaCheckTest {
    private final FakeTime time = new FakeTime();
    private final long start = time.nanos();
    private final List<Entry> entries = new ArrayList<>(List.of(Histories.began()));
    private final Map<String, Double> written = new TreeMap<>();
    private final Set<String> read = new HashSet<>();
    private final Map<String, Predicate<String>> pods =
            new TreeMap<>(Map.of("db-0", key -> true, "db-1", key -> true, "db-2", key -> true));
    private final Random service = new Random(1);
    private Function<String, KeyLookup> direct = this::lookupOn;
    private Optional<Duration> expiry = Optional.empty();
    private Duration timeout = Duration.ofMinutes(5);
    private boolean shortened;
    private Predicate<String> inFullRead = key -> true;

    private double now() {
        return time.since(start).toMillis() / 1000.0;
    }

    private KeyLookup lookupOn(String pod) {
        return keys -> keys.stream().collect(Collectors.toMap(key -> key, pods.get(pod)::test));
    }

    private Map<String, Boolean> throughService(List<String> keys) throws Exception {
        return lookupOn("db-" + service.nextInt(pods.size())).find(keys);
    }

    private final class Store implements Endpoint, ClientSession {
        private final boolean named;

        Store(boolean named) {
            this.named = named;
        }

        @Override
        public ClientSession open(Op.Connection connection) {
            return this;
        }

        @Override
        public Map<String, Integer> storedKeys(String prefix) {
            return written.keySet().stream()
                    .filter(key -> key.startsWith(prefix))
                    .filter(inFullRead)
                    .collect(Collectors.toMap(key -> key, key -> 1));
        }

        @Override
        public Optional<KeyLookup> lookup() {
            return Optional.of(ReplicaCheckTest.this::throughService);
        }

        @Override
        public Optional<Replicas> replicas() {
            return named
                    ? Optional.of(() -> pods.keySet().stream().collect(Collectors.toMap(pod -> pod, direct)))
                    : Optional.empty();
        }

        @Override
        public Reply ping() {
            return Reply.ok("", 0);
        }

        @Override
        public Reply write(String key, Duration within) {
            written.put(key, now());
            return ping();
        }

        @Override
        public Reply read(Duration within) {
            return Reply.fail("a writer's reads must ask for keys");
        }

        @Override
        public Reply readKey(String key, Duration within) {
            read.add(key);
            return ping();
        }

        @Override
        public void close() {}

        @Override
        public String toString() {
            return "db";
        }
    }

    private Finding run(boolean named) throws InterruptedException {
        try (var running = new ClientWork(true, ofMillis(200), ofSeconds(2), ofSeconds(2), expiry, false)
                .through(new Store(named))
                .start(time, entries::add)) {
            time.pass(ofSeconds(60));
            running.stop();
            if (shortened) {
                running.parts().forEach(Workload.Running::shortenReadBack);
            }
            try (var reader = LedgerReader.start(running, time, entries::add, timeout)) {
                time.until(timeout, ofMillis(100), reader::done);
            }
        }
        return Promises.noAcknowledgedWriteLost().judge(new History(entries));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void completeReplicasAreHeldWithoutWaiting(boolean named) throws InterruptedException {
        assertThat(run(named).verdict()).isEqualTo(Verdict.HELD);
        assertThat(now()).isLessThan(62);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShortenedReadBackReadsThePodsOnlyIfItMissedAKey(boolean missed) throws InterruptedException {
        shortened = true;
        pods.put("db-2", key -> written.get(key) > 10);
        inFullRead = key -> !missed || now() > 61 || written.get(key) > 10;

        assertThat(run(true).reason() == Reason.REPLICA_INCOMPLETE).isEqualTo(missed);
    }

    @Test
    void aWriterAlsoReadsItsKeys() throws InterruptedException {
        run(true);

        assertThat(new History(entries).clients())
                .extracting(Client::name)
                .containsExactlyInAnyOrder("db write new", "db write reused", "db read new", "db read reused");
        assertThat(read).hasSizeGreaterThan(100).isSubsetOf(written.keySet());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaThatCameBackEmptyIsBroken(boolean named) throws InterruptedException {
        pods.put("db-2", key -> written.get(key) > 10);

        var finding = run(named);

        assertThat(finding.reason()).isEqualTo(Reason.REPLICA_INCOMPLETE);
        assertThat(finding.toString()).contains(named ? "pod db-2" : "new connections");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaThatLagsIsHeld(boolean named) throws InterruptedException {
        pods.put("db-2", key -> now() - written.get(key) > 50);

        assertThat(run(named).verdict()).isEqualTo(Verdict.HELD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaThatCopiesOldKeysSlowlyIsHeld(boolean named) throws InterruptedException {
        pods.put("db-2", key -> written.get(key) > 10 || now() - 60 > 10 * written.get(key));

        assertThat(run(named).verdict()).isEqualTo(Verdict.HELD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaThatIsCatchingUpAtTheTimeoutIsVoid(boolean named) throws InterruptedException {
        pods.put("db-2", key -> now() - written.get(key) > 50);
        timeout = ofSeconds(30);

        assertThat(run(named).reason()).isEqualTo(Reason.UNREADABLE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keysThatAllReplicasLackAreBroken(boolean named) throws InterruptedException {
        pods.replaceAll((pod, has) -> key -> written.get(key) > 10);

        var finding = run(named);
        assertThat(finding.reason()).isEqualTo(Reason.REPLICA_INCOMPLETE);
        assertThat(Reasons.full(finding).contains("'expiry'")).isEqualTo(named);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keysThatExpireAsDeclaredAreNoGap(boolean named) throws InterruptedException {
        expiry = Optional.of(ofSeconds(50));
        pods.replaceAll((pod, has) -> key -> now() - written.get(key) < 50);

        assertThat(run(named).verdict()).isEqualTo(Verdict.HELD);
        assertThat(now()).isLessThan(62);
    }

    @Test
    void podsThatAnswerOnlyThroughTheirServiceAreHeld() throws InterruptedException {
        direct = pod -> keys -> keys.stream().collect(Collectors.toMap(key -> key, key -> false));

        assertThat(run(true).verdict()).isEqualTo(Verdict.HELD);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "true, 3", "false, 1", "false, 3"})
    void readyPodsThatFailEveryLookupAreVoid(boolean named, int damaged) throws InterruptedException {
        for (var pod = 0; pod < damaged; pod++) {
            pods.put("db-" + pod, key -> {
                throw new IllegalStateException("table is corrupt");
            });
        }

        assertThat(run(named).reason()).isEqualTo(Reason.UNREADABLE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPodThatFailsForSomeSecondsIsHeld(boolean named) throws InterruptedException {
        pods.put("db-2", key -> {
            if (now() < (named ? 70 : 61)) {
                throw new IllegalStateException("loading");
            }
            return true;
        });

        assertThat(run(named).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void podsThatDoNotReplicateAreBroken() throws InterruptedException {
        pods.replaceAll((pod, has) -> key -> pod.equals("db-" + Math.floorMod(key.hashCode(), 3)));

        assertThat(run(true).reason()).isEqualTo(Reason.REPLICA_INCOMPLETE);
    }

    @Test
    void aPodThatStopsBeingReadyIsNotJudged() throws InterruptedException {
        pods.put("db-2", key -> false);
        time.at(start + ofSeconds(65).toNanos(), () -> pods.remove("db-2"));

        assertThat(run(true).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void podsThatCannotBeReachedAreSampled() throws InterruptedException {
        pods.put("db-2", key -> false);
        direct = pod -> keys -> {
            throw new IOException("connection refused");
        };

        assertThat(run(true).reason()).isEqualTo(Reason.REPLICA_INCOMPLETE);
    }

    @ParameterizedTest
    @CsvSource({"90, REPLICA_INCOMPLETE", "9000, UNREADABLE"})
    void aRateLimitDoesNotLeaveASmallGapToTheSample(int limitedUntil, Reason reason) throws InterruptedException {
        pods.put("db-2", key -> Math.abs(written.get(key) - 10) > 0.3);
        direct = pod -> keys -> {
            if (now() < limitedUntil) {
                throw new RateLimitedException("HTTP 429");
            }
            return lookupOn(pod).find(keys);
        };

        assertThat(run(true).reason()).isEqualTo(reason);
    }

    @Test
    void proxiesDoNotHideAnEmptyReplicaBehindThem() throws InterruptedException {
        pods.put("db-2", key -> false);
        direct = pod -> this::throughService;

        assertThat(run(true).reason()).isEqualTo(Reason.REPLICA_INCOMPLETE);
    }

    @Test
    void aLossWindowAlsoLimitsWhatAReplicaLacks() throws InterruptedException {
        pods.put("db-2", key -> Math.abs(written.get(key) - 10) > 1);
        run(true);
        var history = new History(entries);

        assertThat(Promises.lossWindowWithin(ofSeconds(3), "db").judge(history).verdict())
                .isEqualTo(Verdict.HELD);
        assertThat(Promises.lossWindowWithin(ofSeconds(1), "db").judge(history).reason())
                .isEqualTo(Reason.REPLICA_INCOMPLETE);
    }
}
