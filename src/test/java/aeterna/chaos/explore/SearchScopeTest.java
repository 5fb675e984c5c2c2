package aeterna.chaos.explore;

import static aeterna.chaos.explore.SampleStack.GROUPS;
import static aeterna.chaos.explore.SampleStack.TOPOLOGY;
import static aeterna.chaos.explore.SampleStack.move;
import static aeterna.chaos.fault.spec.FaultType.DNS_LOSS;
import static aeterna.chaos.fault.spec.FaultType.FREEZE_NODE;
import static aeterna.chaos.fault.spec.FaultType.FREEZE_POD;
import static aeterna.chaos.fault.spec.FaultType.KILL_POD_ABRUPTLY;
import static aeterna.chaos.fault.spec.FaultType.LOSE_VOLUME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fault.spec.FaultType;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SearchScopeTest {
    private static final Set<String> EXPECTED_BROKEN =
            Set.of("kill-leader[db]", "kill-pod-abruptly[web-pods]", "frozen-follower");
    private static final KnownFailures KNOWN = new KnownFailures(
            name -> EXPECTED_BROKEN.contains(name)
                    ? new Expectation(Expectation.Word.BROKEN, "known")
                    : Expectation.held(),
            Map.of("frozen-follower", move(FREEZE_POD, "FOLLOWERS db").fault()));

    private final List<String> told = new ArrayList<>();

    private List<Move> moves(Set<FaultType> only, Set<FaultType> without, Tolerance tolerance) {
        return new SearchScope(only, without, tolerance)
                .moves(
                        GROUPS,
                        TOPOLOGY,
                        move -> Optional.of("needs a capability")
                                .filter(any -> move.fault().type() == FREEZE_NODE),
                        KNOWN::of,
                        told::add);
    }

    @Test
    void knownFailuresAndImpossibleFaultsAreLeftOutAndNamed() {
        var moves = moves(Set.of(), Set.of(DNS_LOSS), Tolerance.USUAL);

        assertThat(moves)
                .contains(
                        move(KILL_POD_ABRUPTLY, "FOLLOWERS db"),
                        move(FREEZE_POD, "LEADER db"),
                        move(FREEZE_POD, "FOLLOWERS queue"))
                .doesNotContain(
                        move(KILL_POD_ABRUPTLY, "LEADER db"),
                        move(KILL_POD_ABRUPTLY, "WORKLOAD web"),
                        move(FREEZE_POD, "FOLLOWERS db"));
        assertThat(moves).extracting(move -> move.fault().type()).doesNotContain(FREEZE_NODE, DNS_LOSS, LOSE_VOLUME);
        assertThat(String.join("\n", told)).contains(EXPECTED_BROKEN).contains("freeze-node needs a capability");
    }

    @Test
    void namedFaultsRunEvenIfTheyAreKnownFailures() {
        var moves = moves(Set.of(KILL_POD_ABRUPTLY, LOSE_VOLUME), Set.of(), Tolerance.USUAL);

        assertThat(moves).contains(move(KILL_POD_ABRUPTLY, "LEADER db"));
        assertThat(moves).extracting(move -> move.fault().type()).containsOnly(KILL_POD_ABRUPTLY, LOSE_VOLUME);
    }

    @Test
    void inputThatWouldHaveNoEffectIsRefused() {
        assertThatThrownBy(() -> moves(Set.of(FREEZE_NODE, FREEZE_POD), Set.of(), Tolerance.USUAL))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("freeze-node");
        assertThatThrownBy(() -> moves(Set.of(), Set.of(), Tolerance.parse(Map.of("bd", "2"), 1)))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("bd");
    }
}
