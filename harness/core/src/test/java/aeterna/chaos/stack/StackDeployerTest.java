package aeterna.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StackDeployerTest {

    private final AtomicInteger writes = new AtomicInteger();

    /** A former primary of PostgreSQL that was rewound is one: an idle database would keep it waiting for ever. */
    private final class CatchesUpWithTheNextWrite implements Component, NeedsRepair {
        @Override
        public String id() {
            return "database";
        }

        @Override
        public List<String> controllers() {
            return List.of();
        }

        @Override
        public List<Endpoint> endpoints() {
            return List.of();
        }

        @Override
        public Optional<String> repair() {
            if (writes.incrementAndGet() == 1) {
                throw new IllegalStateException("it is choosing a primary");
            }
            return Optional.of("wrote");
        }
    }

    @Test
    void whatWaitsForAWriteIsNotWaitedForInVain() {
        var settings = new StackSettings(
                new FakeCluster().on(new FakeMachines("node-1")),
                new Profile("any", new TreeMap<>()),
                Map.of(),
                new FakeTime());
        var progress = new RecordedProgress();
        var whole = SteadyCheck.named("the database is whole", () -> new Look(writes.get() > 1, "one member waits"));

        new StackDeployer(
                        new StackDefinition("aeterna", List.of()),
                        settings,
                        progress,
                        Duration.ofMinutes(1),
                        ExpectedIssues.none())
                .carryOut(List.of(), List.of(), List.of(new CatchesUpWithTheNextWrite()), List.of(whole));

        assertThat(writes).hasValue(2);
        assertThat(progress.lines()).contains("begin " + "stack: database: wrote");
    }

    @Test
    void whatAStartingOperatorRefusesHoldsUpNoOtherManifest() {
        var cluster = new FakeCluster();
        var accepted = new ArrayList<String>();
        var refusals = new AtomicInteger(3);
        cluster.applied = manifest -> {
            if (manifest.equals("database") && refusals.getAndDecrement() > 0) {
                throw new Problem("the webhook does not answer", "Wait.");
            }
            accepted.add(manifest);
        };
        var settings = new StackSettings(
                cluster.on(new FakeMachines("node-1")), new Profile("any", new TreeMap<>()), Map.of(), new FakeTime());

        new StackDeployer(
                        new StackDefinition("aeterna", List.of()),
                        settings,
                        new RecordedProgress(),
                        Duration.ofMinutes(1),
                        ExpectedIssues.none())
                .carryOut(List.of("operator"), List.of("namespace", "database", "plugin"), List.of(), List.of());

        assertThat(accepted).containsExactly("operator", "namespace", "plugin", "database");
    }

    @Test
    void aRefusalEndsTheWait() {
        record Refusing(String id, List<String> controllers, List<Endpoint> endpoints, Optional<Problem> refusal)
                implements Component, NeedsSetup {
            @Override
            public void settle(Profile profile) {}
        }
        var refusal = new Problem("it needs consent", "Give it.");
        var settings = new StackSettings(
                new FakeCluster().on(new FakeMachines("node-1")),
                new Profile("any", new TreeMap<>()),
                Map.of(),
                new FakeTime());
        var deployer = new StackDeployer(
                new StackDefinition("aeterna", List.of()),
                settings,
                new RecordedProgress(),
                Duration.ofMinutes(1),
                ExpectedIssues.none());

        assertThatThrownBy(() -> deployer.carryOut(
                        List.of(),
                        List.of(),
                        List.of(new Refusing("db", List.of(), List.of(), Optional.of(refusal))),
                        List.of(SteadyCheck.named("writes", () -> new Look(false, "refused")))))
                .isSameAs(refusal);
    }
}
