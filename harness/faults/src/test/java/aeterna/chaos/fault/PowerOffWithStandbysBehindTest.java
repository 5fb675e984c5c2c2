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
import aeterna.chaos.model.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // Planted faults are deprecated for users only.
class PowerOffWithStandbysBehindTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeMachines machines = new FakeMachines("node-1", "node-2", "node-3");
    private final FakeTime time = new FakeTime();

    PowerOffWithStandbysBehindTest() {
        for (var number = 1; number <= 3; number++) {
            cluster.pod("pg-" + number, "node-" + number, Map.of());
            cluster.node("node-" + number, true);
        }
    }

    private PreparedFault aim(List<String> primary, List<String> standbys) {
        return new PowerOffWithStandbysBehind(pods(primary), pods(standbys), Duration.ofSeconds(2), time)
                .prepare(cluster.on(machines), new Random(7));
    }

    private static Target pods(List<String> ids) {
        return random -> BlastRadius.of(ids, List.of(), List.of());
    }

    @Test
    void theStandbysAreBackOnlyWhenThePrimaryIsOff() throws Exception {
        var preparedFault = aim(List.of("aeterna/pg-1"), List.of("aeterna/pg-2", "aeterna/pg-3"));
        var before = time.nanos();

        preparedFault.inject(time);

        assertThat(machines.acts())
                .containsExactly("cutOff [node-2, node-3]", "powerOff [node-1]", "reconnect [node-2, node-3]");
        assertThat(time.since(before)).isEqualTo(Duration.ofSeconds(2));
        assertThat(preparedFault.planned().undo())
                .containsExactly(
                        new Undo.Reconnect(new TreeSet<>(List.of("node-2", "node-3"))),
                        new Undo.PowerOn(new TreeSet<>(List.of("node-1"))));
    }

    @Test
    void itsWitnessIsTheLease() {
        var witness = aim(List.of("aeterna/pg-1"), List.of("aeterna/pg-2", "aeterna/pg-3"))
                .witness();
        assertThat(witness.look().seen()).isEqualTo(Extent.NOTHING);

        cluster.node("node-1", false);
        assertThat(witness.look().seen()).isEqualTo(Extent.LANDED);

        cluster.node("node-3", false);
        assertThat(witness.look().seen()).isEqualTo(Extent.ELSEWHERE);
    }

    @Test
    void refusesWhenBothAreOnOneMachine() {
        cluster.pod("pg-2", "node-1", Map.of());

        assertThatThrownBy(() -> aim(List.of("aeterna/pg-1"), List.of("aeterna/pg-2")))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("same node");
    }
}
