package aeterna.chaos.run;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeFault;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The baseline is shorter only directly after an experiment that served the same clients. */
class SharedBaselineTest {
    private Rig rig;

    @BeforeEach
    void runAFirstExperiment(@TempDir Path directory) {
        rig = new Rig(directory);
        assertThat(baselineSeconds(rig.experiment())).isEqualTo(10);
    }

    @AfterEach
    void close() {
        rig.histories.close();
    }

    @Test
    void theSameClientsNeedOnlyTheSecondHalf() {
        assertThat(baselineSeconds(rig.experiment())).isEqualTo(5);
    }

    @Test
    void anotherClientNeedsAllOfIt() {
        var other = rig.service.writes(Histories.writer("other", Rig.SPACING));
        assertThat(baselineSeconds(rig.experiment().under(other))).isEqualTo(10);
    }

    @Test
    void anOldObservationDoesNotCount() throws Exception {
        rig.time.pause(ofSeconds(11));
        assertThat(baselineSeconds(rig.experiment())).isEqualTo(10);
    }

    @Test
    void anOutageBetweenTheExperimentsIsFollowedByAWholeBaseline() {
        rig.service.fail(ofSeconds(2));
        assertThat(baselineSeconds(rig.experiment())).isEqualTo(12);
    }

    @Test
    void aMissIsStillBrokenAndVouchesForNothing() {
        var slow = new FakeFault().doing(() -> rig.service.fail(ofSeconds(31)));
        assertThat(rig.runner().run(rig.experiment().inject(slow)).verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(baselineSeconds(rig.experiment())).isEqualTo(10);
    }

    private long baselineSeconds(Experiment experiment) {
        var result = rig.runner().run(experiment.inject(new FakeFault()));
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        var history = result.history();
        return Duration.ofNanos(history.injectedAt().orElseThrow()
                        - history.began(Phase.WARM_UP).orElseThrow())
                .toSeconds();
    }
}
