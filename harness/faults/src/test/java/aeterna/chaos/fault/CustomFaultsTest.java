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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Faults of single experiments, on a Deployment of two pods and a StatefulSet of two. */
class CustomFaultsTest {
    private final FakeCluster cluster = new FakeCluster();

    CustomFaultsTest() {
        for (var number = 1; number <= 2; number++) {
            cluster.pod("api-" + number, "node-" + number, Map.of());
            cluster.owned("api-" + number, "ReplicaSet/api-5f");
            cluster.pod("pg-" + number, "node-" + number, Map.of());
            cluster.owned("pg-" + number, "StatefulSet/pg");
        }
    }

    private PreparedFault aim(Fault fault) {
        return fault.prepare(cluster.on(new FakeMachines("node-1", "node-2")), new Random(7));
    }

    private static Target pod(String name) {
        return random -> BlastRadius.of(List.of("aeterna/" + name), List.of(), List.of());
    }

    private void gone(String name) {
        cluster.processes.remove(cluster.pods.remove(name).uid());
    }

    @Test
    void aRollOutHasLandedWhenNoneOfTheOldRevisionIsLeft() throws Exception {
        var preparedFault = aim(RollOut.of(pod("api-1")));
        assertThat(preparedFault.planned().hit().pods()).containsExactly("aeterna/api-1", "aeterna/api-2");
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.NOTHING);

        preparedFault.inject(new FakeTime());

        assertThat(cluster.acts).containsExactly("restart aeterna/api");
        gone("api-1");
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.PARTLY);
        gone("api-2");
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.LANDED);
    }

    @Test
    void aPodThatOnlyTheApiServerHasForgottenIsNotGone() {
        var preparedFault = aim(RollOut.of(pod("api-1")));
        cluster.pods.keySet().removeIf(name -> name.startsWith("api"));
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.NOTHING);
    }

    @Test
    void anOperatorsOwnPodsAreNotRolledOut() {
        cluster.owned("pg-1", "Cluster/pg");

        assertThatThrownBy(() -> aim(RollOut.of(pod("pg-1"))))
                .isInstanceOf(Problem.class)
                .hasMessage("aeterna/pg-1 does not belong to a Deployment, StatefulSet or DaemonSet");
    }

    @Test
    void aTruncationIsSeenByTheTablesFileOnEveryInstance() throws Exception {
        cluster.exec = command -> "1";
        var preparedFault = aim(TruncateTable.of(pod("pg-1"), "aeterna", "writes"));
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.NOTHING);

        preparedFault.inject(new FakeTime());

        assertThat(cluster.acts).anyMatch(act -> act.startsWith("exec pg-1") && act.endsWith("truncate writes"));
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.NOTHING);
        cluster.exec = command -> "2";
        assertThat(preparedFault.witness().look().seen()).isEqualTo(Extent.LANDED);
    }

    @Test
    void whatIsNoPlainNameOfATableIsRefused() {
        assertThatThrownBy(() -> TruncateTable.of(pod("pg-1"), "aeterna", "writes; drop"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theSameSeedDrawsTheSameLosses() {
        var losses = Repeatedly.oneOf(
                List.of(
                        KillPod.of(pod("api-1")).abruptly(),
                        KillPod.of(pod("pg-2")).abruptly()),
                2,
                Duration.ofSeconds(1));
        var testbed = cluster.on(new FakeMachines("node-1", "node-2"));
        var drawn = IntStream.range(0, 200)
                .mapToObj(seed -> losses.prepare(testbed, new Random(seed * 0x9E3779B97F4A7C15L))
                        .planned()
                        .hit())
                .toList();
        var again = IntStream.range(0, 200)
                .mapToObj(seed -> losses.prepare(testbed, new Random(seed * 0x9E3779B97F4A7C15L))
                        .planned()
                        .hit())
                .toList();
        assertThat(drawn).isEqualTo(again);
        assertThat(drawn.stream().distinct()).hasSize(2);
    }
}
