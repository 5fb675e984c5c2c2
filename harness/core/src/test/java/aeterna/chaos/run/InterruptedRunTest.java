package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.testbed.Machine;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run that is ended early leaves nothing broken. */
class InterruptedRunTest {
    @TempDir
    Path folder;

    private Rig rig;

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
    }

    @Test
    void anInterruptHealsAndIsPassedOn() {
        rig.fault
                .freezing(rig.machines, "node-1")
                .doing(() -> Thread.currentThread().interrupt());
        var result = rig.runner().run(rig.experiment().inject(rig.fault.untilServed()));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.because()).startsWith("interrupted ");
        assertThat(rig.machines.all()).allMatch(Machine::available);
    }

    @Test
    void anInterruptInTheMiddleOfHealingDoesNotLeaveTheFaultInPlace() {
        rig.fault.freezing(rig.machines, "node-1");
        rig.onStep = step -> {
            if (step.startsWith(Phase.HEAL.label())) {
                Thread.currentThread().interrupt();
            }
        };
        var result = rig.runner().run(rig.experiment().inject(rig.fault.untilServed()));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.because()).isEqualTo("interrupted during the phase 'remove fault'");
        assertThat(rig.machines.all()).allMatch(Machine::available);
        assertThat(rig.journal.open("fake")).isEmpty();
    }

    @Test
    void endingARunHealsItAndLetsNoOtherBegin() throws Exception {
        var runner = rig.runner();
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            var ending = new Thread(() -> {
                try {
                    runner.end(Duration.ofMillis(1));
                } catch (InterruptedException never) {
                    throw new IllegalStateException(never);
                }
            });
            ending.start();
            try {
                ending.join();
            } catch (InterruptedException asked) {
                // It must have given up before the run is over, or it is the one to whom the turn goes.
                ending.join();
                throw asked;
            }
        });
        var result = runner.run(rig.experiment().inject(rig.fault.untilServed()));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.because()).startsWith("interrupted ");
        assertThat(rig.machines.all()).allMatch(Machine::available);
        assertThat(runner.end(Duration.ofMillis(1))).isTrue();
        assertThat(runner.end(Duration.ofMillis(1)))
                .as("a turn that was taken is not given again")
                .isFalse();
    }
}
