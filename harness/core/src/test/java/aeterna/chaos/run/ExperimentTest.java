package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Rig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentTest {
    @TempDir
    private Path folder;

    private Rig rig;

    @BeforeEach
    void createRig() {
        rig = new Rig(folder);
    }

    private void assertRejected(UnaryOperator<Experiment> change, String refused) {
        var incomplete = change.apply(rig.experiment().inject(rig.fault));
        assertThatThrownBy(() -> rig.runner().run(incomplete)).hasMessageContaining(refused);
    }

    @Test
    void rejectsAnIncompleteExperiment() {
        var runner = rig.runner();
        assertThatThrownBy(() -> runner.run(Experiment.that("nothing happens")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("add .steadyWhen(…)");
        assertThatThrownBy(() -> runner.run(rig.experiment())).hasMessageContaining("add .inject(…)");
        assertRejected(Experiment::promise, "add .promise(…)");
        assertRejected(Experiment::under, "add .under(…)");
        assertRejected(one -> one.timeout(Duration.ZERO), ".timeout(");
        assertRejected(one -> one.warmUp(0), ".warmUp(");
    }
}
