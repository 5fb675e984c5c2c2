package aeterna.chaos.fault;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.fakes.FakeFault;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The real faults tell a stack that does not complete an operation from a fault that did nothing. */
class StuckFaultsTest {
    private final FakeTime time = new FakeTime();

    @Test
    void aRollOutWhoseNewRevisionReplacesNoPodIsRequestedAndNotLanded() throws Exception {
        var revised = new AtomicBoolean();
        var world = new FakeWorld() {
            @Override
            public void restart(String namespace, String deployment) {
                revised.set(true);
            }

            @Override
            public List<Rollout> rollouts(String namespace) {
                return pods().stream()
                        .map(pod -> new Rollout(
                                "Deployment",
                                pod.controller(),
                                3,
                                revised.get() ? 4 : 3,
                                revised.get() ? 1 : 3,
                                3,
                                true))
                        .toList();
            }
        };
        world.add("web-1", "node-1", Map.of(), "ReplicaSet/web-5f");
        var rollOut = RollOut.of(random -> BlastRadius.of(List.of("aeterna/web-1"), List.of(), List.of()))
                .prepare(world.testbed(), new Random(1));

        assertThat(rollOut.witness().look().seen()).isEqualTo(Observation.Extent.NOTHING);
        rollOut.inject(time);
        assertThat(rollOut.witness().look().seen()).isEqualTo(Observation.Extent.REQUESTED);
    }

    @Test
    void repeatedKillsAreStuckWhenNoTargetIsLeft() {
        var fault = new FakeFault();
        var acts = new AtomicInteger();
        fault.doing(acts::incrementAndGet).aiming(() -> {
            if (acts.get() > 0) {
                throw new Problem("no pod is the primary", "Look at the pods.");
            }
        });
        var kills = Repeatedly.of(fault, 3, ofSeconds(1)).prepare(new FakeWorld().testbed(), new Random(1));

        assertThatThrownBy(() -> kills.inject(time))
                .isInstanceOf(StuckFault.class)
                .hasMessageContaining("no pod is the primary");
    }

    @Test
    void eachOfSeveralFaultsOccursWithEverySeed() throws Exception {
        for (var seed = 0; seed < 50; seed++) {
            var done = new ArrayList<Integer>();
            var again = new AtomicInteger();
            var faults = IntStream.range(0, 7)
                    .<OneShotFault>mapToObj(number -> new FakeFault().doing(() -> done.add(number)))
                    .toList();

            Repeatedly.eachOf(faults, 7, ofSeconds(1))
                    .prepare(new FakeWorld().testbed(), new Random(seed))
                    .inject(time, next -> again.incrementAndGet());

            assertThat(done).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5, 6);
            assertThat(again).hasValue(6);
        }
    }
}
