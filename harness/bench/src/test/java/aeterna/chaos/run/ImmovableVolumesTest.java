package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.mutation.When;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImmovableVolumesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(textBlock = """
        # the wait begins, the outage ends, writes are lost
         2,  66, false, VOID
        40,  66, false, BROKEN
         2,  45, false, BROKEN
         2, 110, false, BROKEN
         2,  66, true,  BROKEN
        """)
    void excuseOnlyTheWait(int waitsFrom, int downUntil, boolean loses, Verdict verdict) {
        var judged = new SimulatedRuns(directory)
                .trials(1, simulation -> {
                    simulation
                            .hold(Hold.holdFor(Duration.ofSeconds(60)))
                            .promise(
                                    Promises.servedAgainWithin(Duration.ofSeconds(30)),
                                    Promises.noAcknowledgedWriteLost())
                            .sees(waitsFrom, at -> new RunEvent.WaitingForVolumes(at, Set.of("db")))
                            .sees(62, at -> new RunEvent.WaitingForVolumes(at, Set.of()));
                    simulation.store().refuses(When.between(0, downUntil)).stores(loses ? 0 : 1, When.between(-3, 0));
                })
                .get(0)
                .judged();

        assertThat(judged.verdict()).as(judged.because()).isEqualTo(verdict);
        assertThat(judged.reason() == Reason.IMMOVABLE_VOLUME).isEqualTo(verdict == Verdict.VOID);
    }
}
