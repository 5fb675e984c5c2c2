package aeterna.chaos.run;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.History;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.mutation.When;
import aeterna.chaos.verdict.trial.Repetition;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Killing the harness during a miss and resuming the run does not draw the attempt again. */
class KilledAttemptTest {
    @ParameterizedTest
    @CsvSource({"20, true", "40, false"})
    void isRepeatedOnlyIfItHadNotMissedItsLimit(int killedAfter, boolean repeated, @TempDir Path directory) {
        var whole = new SimulatedRuns(directory)
                .trials(1, simulation -> simulation.store().refuses(When.between(0, 60)))
                .get(0);
        var killed = whole.injectedAt().orElseThrow() + ofSeconds(killedAfter).toNanos();
        var onDisk = new History(
                whole.entries().stream().takeWhile(entry -> entry.at() < killed).toList());

        assertThat(Repetition.toComplete(List.of(onDisk), 1, true).trials()).hasSize(repeated ? 1 : 0);
    }
}
