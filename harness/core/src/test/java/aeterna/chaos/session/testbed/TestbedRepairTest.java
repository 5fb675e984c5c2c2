package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.MovesLeader;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.verdict.trial.TrialAttempts;
import aeterna.chaos.workload.RunLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TestbedRepairTest {
    private final FakeTime time = new FakeTime();
    private final List<String> failures = new ArrayList<>();
    private final List<Long> switchovers = new ArrayList<>();
    private long steadyAt;

    /** Each switchover elects the next of those leaders, and disturbs the stack for 10 s. */
    private void returnLeader(String wanted, String... leaders) {
        var began = time.nanos();
        var component = new MovesLeader() {
            @Override
            public Map<String, String> roles() {
                return Map.of(leaders[switchovers.size() % leaders.length], "leader");
            }

            @Override
            public void switchOverTo(String pod) {
                switchovers.add(time.since(began).toSeconds());
                steadyAt = time.nanos() + Duration.ofSeconds(10).toNanos();
            }
        };
        new TestbedRepair(null, null, time, failures::add)
                .returnLeader(
                        component,
                        wanted,
                        () -> Optional.of("electing").filter(any -> time.nanos() < steadyAt),
                        step -> {});
    }

    @Test
    void aRepeatDoesNotCarryTheDataOfEarlierAttempts() {
        var settings = new StackSettings(
                new FakeCluster().on(new FakeMachines("node-1")), new Profile("test", new TreeMap<>()), Map.of(), time);
        var stack = new ComponentStack(new StackDefinition("shop", List.of()), settings) {
            private boolean archived;

            @Override
            public void archiveEarlierWrites() {
                archived = true;
            }
        };

        new TestbedRepair(null, null, time, failures::add)
                .prepareRepeat(stack, new TrialAttempts(List.of(), Expectation.held()), new RunLedger());

        assertThat(stack.archived).isTrue();
    }

    @Test
    void electionsAreRepeatedOnASteadyStackUntilThePodWins() {
        returnLeader("c", "a", "b", "b", "c");

        assertThat(switchovers).containsExactly(0L, 10L, 20L);
        assertThat(time.nanos()).isEqualTo(steadyAt);
        assertThat(failures).isEmpty();
    }

    @Test
    void aPodThatLeadsIsLeftAlone() {
        returnLeader("a", "a", "b");

        assertThat(switchovers).isEmpty();
    }

    @Test
    void aPodThatNeverWinsIsReported() {
        returnLeader("c", "a", "b");

        assertThat(failures).containsExactly("the switchover failed: c is not the leader");
    }
}
