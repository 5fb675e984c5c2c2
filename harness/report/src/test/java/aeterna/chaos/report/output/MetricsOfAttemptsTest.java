package aeterna.chaos.report.output;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.Trial;
import org.junit.jupiter.api.Test;

class MetricsOfAttemptsTest {
    @Test
    void aTrialExportsItsSlowestDecidingAttempt() {
        var trials = new JudgedTrials("run", "Db.a").as(new Trial(1, 1, 1)).starved();
        trials.as(new Trial(1, 1, 2)).recovered(22_000).as(new Trial(1, 1, 3)).recovered(27_000);

        assertThat(Metrics.of(trials.histories()).lines().filter(line -> line.startsWith("chaos_measured_seconds")))
                .singleElement()
                .asString()
                .endsWith(" 27.0");
    }
}
