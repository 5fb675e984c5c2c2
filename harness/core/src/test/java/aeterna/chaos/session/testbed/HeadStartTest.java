package aeterna.chaos.session.testbed;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeadStartTest {
    private final FakeTime time = new FakeTime();
    private final List<Testbed> created = new ArrayList<>();

    private Testbed create() {
        created.add(new FakeCluster().on(new FakeMachines("node-1")));
        return created.getLast();
    }

    @Test
    void cachedBuildsCreateNoTestbed() {
        var start = new HeadStart(time, this::create);
        time.pass(ofSeconds(4));

        assertThat(start.await()).isEmpty();
        time.pass(ofSeconds(60));
        assertThat(created).isEmpty();
    }

    @Test
    void aTestbedIsCreatedDuringLongerBuilds() {
        var start = new HeadStart(time, this::create);
        time.pass(ofSeconds(6));

        assertThat(created).hasSize(1);
        assertThat(start.await()).containsSame(created.getFirst());
    }

    @Test
    void theUserIsToldBeforeTheWaitForAnAbandonedTestbed() {
        var started = new CompletableFuture<Void>();
        var told = new CompletableFuture<Void>();
        var start = new HeadStart(time, () -> {
            started.complete(null);
            told.orTimeout(10, TimeUnit.SECONDS).join();
            return create();
        });
        var abandoned = started.thenApplyAsync(_ -> start.abandon(() -> told.complete(null)));
        time.pass(ofSeconds(6));

        assertThat(abandoned.join()).containsSame(created.getFirst());
    }

    @Test
    void itsFailureCountsOnlyIfTheTestbedIsNeeded() {
        var full = new Problem("the disk is full", "Free some space.");
        var start = new HeadStart(time, () -> {
            throw full;
        });
        time.pass(ofSeconds(6));

        assertThatThrownBy(start::await).isSameAs(full);
        assertThat(start.abandon(() -> fail("nothing is left to wait for"))).isEmpty();
    }
}
