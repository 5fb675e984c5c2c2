package aeterna.chaos.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.StackImages;
import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.client.Entrance;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Session;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fault.NoFault;
import aeterna.chaos.fault.PowerOffWithStandbysBehind;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Target;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.RestoredDatabase;
import aeterna.chaos.stack.Stack;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Rounds;
import aeterna.chaos.time.Ticker;
import aeterna.chaos.time.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The names that are kept for released programs behave as they did. */
@SuppressWarnings("deprecation")
class DeprecatedNamesTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeMachines machines = new FakeMachines("node-1", "node-2");
    private final FakeTime time = new FakeTime();
    private final Stack stack = new Stack(new StackSources(Path.of("stack"), StackImages.OPERATORS)
            .settings(cluster.on(machines), Profile.read(Path.of("stack"), "recommended"), StackImages.of(), time));

    private Target pod(String name, String node) {
        cluster.pod(name, node, Map.of());
        cluster.node(node, true);
        return random -> BlastRadius.of(List.of("aeterna/" + name), List.of(), List.of());
    }

    @Test
    void anyOperatorResolvesToAPodOfTheOperator() {
        cluster.pod("cache-0", "node-1", Map.of("app", "aeterna-dragonfly"));
        cluster.pod("operator-0", "node-1", Map.of("app.kubernetes.io/name", "aeterna-dragonfly-operator"));

        assertThat(stack.cache().anyOperator().resolve(new Random(1)).pods()).containsExactly("aeterna/operator-0");
    }

    @Test
    void aComponentAnswersForItsAbilities() {
        cluster.pod("cache-0", "node-1", Map.of("app", "aeterna-dragonfly", "role", "master"));
        Component cache = stack.cache();
        Component pooler = stack.pooler();

        assertThat(cache.roles()).isEqualTo(Map.of("cache-0", "primary"));
        assertThat(cache.steady(stack.profile())).hasSize(1);
        assertThat(cache.images()).containsExactly("redis", "dragonfly-operator");
        assertThat(pooler.roles()).isEmpty();
    }

    @Test
    void aDeploymentCallsAnOverrideOfDemandAccepted() {
        var settings = new StackSettings(cluster.on(machines), new Profile("shop", new TreeMap<>()), Map.of(), time);
        var subclass = new ComponentStack(new StackDefinition("shop", List.of()), settings) {
            @Override
            protected void demandAccepted() {
                throw new IllegalStateException("rejected");
            }
        };

        assertThatThrownBy(() -> subclass.deploy(Progress.none(), Duration.ofSeconds(1)))
                .hasMessage("rejected");
    }

    @Test
    void aRestoredDatabaseIsQueriedAndRemoved() {
        cluster.objects.put("Cluster/aeterna-postgres-restored", """
            {"status": {"currentPrimary": "a", "targetPrimary": "a", "readyInstances": 1, "phase": "Cluster in healthy state"}}
            """);
        cluster.exec = command -> "1|run-1\n";

        try (RestoredDatabase database = stack.backup().restoreTo(Instant.EPOCH)) {
            assertThat(database.kept("run-")).isEqualTo(Map.of("run-1", 1));
        }

        assertThat(cluster.acts).last().asString().startsWith("delete ");
    }

    @Test
    void noFaultTouchesNothing() throws Exception {
        var prepared = NoFault.on(pod("pg-1", "node-1")).prepare(cluster.on(machines), new Random(1));

        prepared.inject(time);

        assertThat(prepared.planned().hit().pods()).containsExactly("aeterna/pg-1");
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.NOTHING);
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void theStandbysAreIsolatedBeforeThePrimaryIsPoweredOff() throws Exception {
        var delay = Duration.ofSeconds(2);
        var prepared = new PowerOffWithStandbysBehind(pod("pg-1", "node-1"), pod("pg-2", "node-2"), delay, time)
                .prepare(cluster.on(machines), new Random(1));
        var before = time.nanos();

        prepared.inject(time);

        assertThat(machines.acts()).containsExactly("cutOff [node-2]", "powerOff [node-1]", "reconnect [node-2]");
        assertThat(time.since(before)).isEqualTo(delay);
        cluster.node("node-1", false);
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.LANDED);
    }

    @Test
    void waitingRepeatsAFailedPollAndEndsAtTheTimeout() {
        var polls = new AtomicInteger();
        var waiting = Waiting.atMost(Duration.ofMinutes(1)).every(Duration.ofMillis(1));

        // The first poll divides by zero.
        assertThat(waiting.until(() -> 6 / polls.getAndIncrement(), value -> value == 2))
                .contains(2);
        assertThat(Waiting.atMost(Duration.ZERO).untilTrue(() -> false)).isFalse();
    }

    @Test
    void theSystemClockAndTickerRun() throws InterruptedException {
        var clock = Clock.system();
        var before = clock.nanos();
        var ticks = new CountDownLatch(2);

        try (var ticking = Ticker.system().every(Duration.ofMillis(1), ticks::countDown)) {
            assertThat(ticks.await(1, TimeUnit.MINUTES)).isTrue();
        }

        assertThat(clock.since(before)).isGreaterThanOrEqualTo(Duration.ofMillis(2));
    }

    @Test
    void roundsRepeatUntilTheyAreEnded() {
        var answers = new ArrayList<String>();
        var second = Duration.ofSeconds(1);
        var rounds = Rounds.begin(time, second, second, () -> "answer", answers::add, (why, first) -> answers.add(why));

        time.pass(second);
        rounds.end();
        time.pass(second.multipliedBy(5));

        assertThat(answers).containsExactly("answer", "answer");
    }

    @Test
    void theRequestsOfAWorkloadReachAProgramsOwnSession() throws Exception {
        var requests = new ArrayList<String>();
        Entrance entrance = connection -> new Session() {
            @Override
            public Reply write(String key, Duration within) {
                requests.add(key);
                return Reply.ok("", 0);
            }

            @Override
            public Reply read(Duration within) {
                return Reply.fail("unreadable");
            }

            @Override
            public void close() {
                requests.add("closed");
            }
        };

        try (var session = entrance.endpoint().open(Op.Connection.NEW)) {
            assertThat(session.write("key", Duration.ZERO).outcome()).isEqualTo(Op.Outcome.OK);
            assertThat(session.read(Duration.ZERO).error()).isEqualTo("unreadable");
        }

        assertThat(requests).containsExactly("key", "closed");
    }
}
