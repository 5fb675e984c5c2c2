package aeterna.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.Ruling;
import aeterna.chaos.simulation.truth.GroundTruth;
import aeterna.chaos.simulation.truth.GroundTruth.WorldClass;
import aeterna.chaos.simulation.truth.WorldGenerator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorldScoreTest {
    @ParameterizedTest
    @CsvSource({
        "BROKEN, HELD, 1, false",
        "UNPROVEN, HELD, 1, false",
        "BROKEN, VOID, 1, true",
        "BORDERLINE, BROKEN, 99, true",
        "SOUND, BROKEN, 5, true",
        "SOUND, BROKEN, 6, false",
        "SOUND, VOID, 20, true",
        "SOUND, VOID, 21, false"
    })
    void checksEachTarget(WorldClass truth, Verdict verdict, int ofAThousand, boolean met) {
        var score = new WorldScore();
        for (var number = 0; number < 1000; number++) {
            score.add(number < ofAThousand ? judged(truth, verdict) : judged(WorldClass.SOUND, Verdict.HELD));
        }
        assertThat(score.met()).isEqualTo(met);
    }

    @ParameterizedTest
    @CsvSource({"HELD, false", "VOID, true", "BROKEN, true"})
    void aWorsenedWorldMustNotBeHeldWhateverItsGroundTruth(Verdict verdict, boolean met) {
        var score = new WorldScore();
        score.addWorsened(judged(WorldClass.BORDERLINE, Verdict.BROKEN), judged(WorldClass.BORDERLINE, verdict));
        assertThat(score.met()).isEqualTo(met);
        assertThat(score.failures()).hasSize(met ? 0 : 1);
    }

    @Test
    void namesEveryWrongWorld() {
        var score = new WorldScore();
        for (var seed = 1; seed <= 10; seed++) {
            var wrong = judged(seed, WorldClass.SOUND, Verdict.BROKEN);
            score.add(wrong);
            score.addWorsened(wrong, judged(WorldClass.SOUND, Verdict.HELD));
        }
        assertThat(score.failures())
                .hasSize(2)
                .allSatisfy(kind -> assertThat(kind).contains("Seeds: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10\n"));
    }

    @Test
    void aSeedAlwaysGivesTheSameResult() {
        for (var seed = 1; seed <= 5; seed++) {
            var world = WorldGenerator.generate(seed);
            assertThat(WorldGenerator.generate(seed)).isEqualTo(world);
            // An overloaded world runs until its timeout in each attempt, which takes a minute to simulate twice.
            assertThat(JudgedWorld.of(world.onIdleHost())).isEqualTo(JudgedWorld.of(world.onIdleHost()));
        }
    }

    private static JudgedWorld judged(WorldClass truth, Verdict verdict) {
        return judged(1, truth, verdict);
    }

    private static JudgedWorld judged(long seed, WorldClass truth, Verdict verdict) {
        return new JudgedWorld(
                WorldGenerator.generate(seed), new GroundTruth(truth, ""), new Ruling(verdict, ""), List.of());
    }
}
