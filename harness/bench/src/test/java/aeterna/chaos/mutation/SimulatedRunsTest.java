package aeterna.chaos.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import aeterna.chaos.time.SimulatedTime;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatedRunsTest {
    @Test
    void aRunOnAnotherClockLeavesItsHistoryForAReport(@TempDir Path directory) throws IOException {
        var time = new SimulatedTime();

        var history = new SimulatedRuns(directory)
                .withFault(new Simulation(time, 1, ClientNaming.TESTBED).experiment(), time, () -> {});

        assertThat(HistoryFile.read(directory.resolve("history.jsonl")))
                .extracting(History::judged)
                .containsExactly(history.judged());
    }
}
