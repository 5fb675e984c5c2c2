package aeterna.chaos.wiring.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TestbedStartTest {
    private final Testbed testbed = new FakeCluster().on(new FakeMachines("node-1"));
    private final List<String> acts = new CopyOnWriteArrayList<>();

    private TestbedStart start(Supplier<Testbed> up) {
        return new TestbedStart(up, () -> acts.add("down"));
    }

    @Test
    void itStartsWhileOtherWorkGoesOn() {
        var otherWork = new CountDownLatch(1);
        try (var start = start(() -> {
            otherWork.countDown();
            return testbed;
        })) {
            start.begin();
            // Ends only when the testbed starts meanwhile.
            assertThat(otherWork).satisfies(CountDownLatch::await);
            assertThat(start.take()).isSameAs(testbed);
        }
        assertThat(acts).isEmpty();
    }

    @Test
    void itIsRemovedWhenTheOtherWorkFails() {
        assertThatThrownBy(() -> {
                    try (var start = start(() -> testbed)) {
                        start.begin();
                        throw new Problem("an image cannot be built", "Look at its log.");
                    }
                })
                .hasMessage("an image cannot be built");
        assertThat(acts).containsExactly("down");
    }

    @Test
    void whatItsStartThrowsIsTold() {
        assertThatThrownBy(() -> {
                    try (var start = start(() -> {
                        throw new Problem("the engine is gone", "Start it.");
                    })) {
                        start.take();
                    }
                })
                .isInstanceOf(Problem.class)
                .hasMessage("the engine is gone");
        assertThat(acts).isEmpty();
    }

    @Test
    void nothingIsRemovedThatNeverBegan() {
        start(() -> testbed).close();
        assertThat(acts).isEmpty();
    }
}
