package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.RunEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreparationTimesTest {
    @Test
    void eachHistoryHasTheTimeSinceTheOneBefore(@TempDir Path folder) {
        var time = new FakeTime();
        var times = new PreparationTimes(time);
        var path = folder.resolve("history.jsonl");
        try (var file = HistoryFile.open(path, times::take)) {
            time.pass(Duration.ofSeconds(2));
            times.launchedAt(time.wallTime().minusSeconds(62));
            times.begin(Activity.IMAGES);
            time.pass(Duration.ofSeconds(30));
            times.begin(Activity.TESTBED);
            time.pass(Duration.ofSeconds(5));
            file.begin(Histories.began()).close();
            time.pass(Duration.ofSeconds(60));
            file.begin(Histories.began()).close();
            time.pass(Duration.ofSeconds(60));
            times.begin(Activity.REPAIR);
            time.pass(Duration.ofSeconds(4));
            file.begin(Histories.began()).close();
        }
        assertThat(HistoryFile.read(path))
                .map(history -> history.all(RunEvent.Prepared.class)
                        .map(spent -> spent.activity() + " " + spent.took().toSeconds())
                        .toList())
                .containsExactly(List.of("START 60", "TESTBED 7", "IMAGES 30"), List.of(), List.of("REPAIR 4"));
    }
}
