package aeterna.chaos.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Reason;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code ./chaos bench judge} runs: every planted defect and control gets its ruling from the real runner and checkers. */
class MutantsTest {
    static Stream<Named<Mutant>> mutants() {
        return Mutant.all().stream().map(mutant -> Named.of(mutant.name(), mutant));
    }

    /** The benchmark runs every naming scheme. This one fails a checker that parses names, or judges each pod by itself. */
    @Tag("large")
    @ParameterizedTest
    @MethodSource("mutants")
    void getsTheRightVerdictAndCause(Mutant mutant, @TempDir Path directory) {
        assertThat(mutant.judged().apply(new SimulatedRuns(directory).with(ClientNaming.OPAQUE)))
                .isEqualTo(mutant.right());
    }

    @Test
    void thereAreEnoughOfBothKinds() {
        var controls = Mutant.all().stream()
                .collect(
                        Collectors.partitioningBy(mutant -> mutant.right().equals(Ruling.HELD), Collectors.counting()));
        assertThat(controls.get(false)).isGreaterThanOrEqualTo(60);
        assertThat(controls.get(true)).isGreaterThanOrEqualTo(20);
    }

    @Test
    void theScoreFailsOnAHeldDefectAWrongCauseAndABrokenControl() {
        var late = Ruling.broken("recoveryTime", Reason.LATE);
        assertThat(met(late, late)).isTrue();
        assertThat(met(late, Ruling.HELD)).isFalse();
        assertThat(met(late, Ruling.broken("recoveryTime", Reason.ERRORS))).isFalse();
        assertThat(met(Ruling.HELD, late)).isFalse();
    }

    private static boolean met(Ruling right, Ruling given) {
        var score = new MutationScore(line -> {});
        score.add("case", right, given);
        return score.met();
    }
}
