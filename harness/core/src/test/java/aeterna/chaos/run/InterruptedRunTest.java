package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.testbed.Machine;
import java.nio.file.Path;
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
}
