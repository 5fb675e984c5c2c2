package aeterna.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class KillPodTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Random random = new Random(7);

    KillPodTest() {
        cluster.pod("api-1", "node-1", Map.of());
        cluster.pod("api-2", "node-2", Map.of());
    }

    private PreparedFault aim(OneShotFault fault) {
        return fault.prepare(cluster.on(new FakeMachines("node-1", "node-2")), random);
    }

    private static Target pod(String... ids) {
        return new Target() {
            @Override
            public BlastRadius resolve(RandomGenerator ignored) {
                return BlastRadius.of(List.of(ids), List.of(), List.of());
            }

            @Override
            public String toString() {
                return "the victim";
            }
        };
    }

    @Test
    void anAbruptDeathKillsTheProcessesBeforeTheApiIsTold() throws Exception {
        var preparedFault = aim(KillPod.of(pod("aeterna/api-1")).abruptly());
        assertThat(cluster.acts).isEmpty();
        assertThat(preparedFault.planned()).satisfies(planned -> {
            assertThat(planned.hit().pods()).containsExactly("aeterna/api-1");
            assertThat(planned.undo()).isEmpty();
        });

        preparedFault.inject(new FakeTime());

        assertThat(cluster.acts).containsExactly("kill api-1-1 on node-1", "delete aeterna/api-1 PT0S");
    }

    @Test
    void aGracefulDeathIsAnOrdinaryDeletion() throws Exception {
        aim(KillPod.of(pod("aeterna/api-1")).gracefully()).inject(new FakeTime());

        assertThat(cluster.acts).containsExactly("delete aeterna/api-1 own grace");
    }

    @Test
    void landsWhenTheObjectAndTheProcessesAreGone() {
        var witness = aim(KillPod.of(pod("aeterna/api-1")).abruptly()).witness();
        assertThat(witness.look().seen()).isEqualTo(Extent.NOTHING);

        cluster.change("api-1", true, true, "api-1-1", 0);
        assertThat(witness.look().seen()).isEqualTo(Extent.PARTLY);

        cluster.processes.remove("api-1-1");
        assertThat(witness.look().seen()).isEqualTo(Extent.LANDED);

        cluster.change("api-1", true, false, "api-1-2", 0);
        assertThat(witness.look().seen()).isEqualTo(Extent.LANDED);
    }

    @Test
    void aPodThatWasOnlyReplacedInTheApiHasNotDiedYet() {
        var witness = aim(KillPod.of(pod("aeterna/api-1")).abruptly()).witness();

        cluster.change("api-1", true, false, "api-1-2", 0);

        assertThat(witness.look()).satisfies(observation -> {
            assertThat(observation.seen()).isEqualTo(Extent.PARTLY);
            assertThat(observation.what()).contains("2 processes on node-1");
        });
    }

    @Test
    void anotherPodThatGoesOrRestartsWasHitInstead() {
        var fault = KillPod.of(pod("aeterna/api-1")).abruptly();
        var restarted = aim(fault).witness();
        cluster.change("api-2", true, false, "api-2-1", 1);
        assertThat(restarted.look().seen()).isEqualTo(Extent.ELSEWHERE);

        var replaced = aim(fault).witness();
        cluster.change("api-2", true, false, "api-2-2", 0);
        assertThat(replaced.look().what()).contains("aeterna/api-2").contains("without being targeted");
    }

    @Test
    void refusesAVictimThatIsNotThereOrGoingAlready() {
        assertThatThrownBy(() -> aim(KillPod.of(pod("aeterna/api-9")).gracefully()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("the victim resolved to aeterna/api-9");
        assertThatThrownBy(() -> aim(KillPod.of(pod()).gracefully()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("resolves to no pod");
        cluster.change("api-1", true, true, "api-1-1", 0);
        assertThatThrownBy(() -> aim(KillPod.of(pod("aeterna/api-1")).gracefully()))
                .isInstanceOf(Problem.class);
    }

    @Test
    void nothingIsSeenOfAFaultThatDoesNothing() throws Exception {
        var preparedFault = aim(NoFault.on(pod("aeterna/api-1")));

        preparedFault.inject(new FakeTime());

        assertThat(cluster.acts).isEmpty();
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.NOTHING);
    }

    @Test
    void saysWhatItDoes() {
        assertThat(KillPod.of(pod()).abruptly()).hasToString("kill the victim abruptly");
        assertThat(KillPod.of(pod()).gracefully()).hasToString("kill the victim gracefully");
    }
}
