package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** What the tests of the runner begin with, and what holds after each of their runs. */
abstract class RunnerRig {
    static final Undo THAW = new Undo.Thaw(new TreeSet<>(Set.of("node-1")));

    @TempDir
    Path folder;

    Rig rig;

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
    }

    Experiment failover(int seconds) {
        rig.fault.doing(() -> rig.service.fail(Duration.ofSeconds(seconds)));
        return rig.experiment().inject(rig.fault);
    }

    Result run(Experiment experiment) {
        var result = rig.runner().run(experiment);
        // Whatever became of it: the steps that have to run have run, the journal knows of no damage, the file has it
        // all.
        assertThat(phases(result.history())).contains(Phase.HEAL, Phase.READ_BACK, Phase.EVIDENCE, Phase.JUDGE);
        return result;
    }

    Result runVoid(Experiment experiment) {
        var result = run(experiment);
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.VOID);
        assertThat(result.findings()).allMatch(finding -> finding.verdict() == Verdict.VOID);
        assertThat(rig.machines.all()).allMatch(Machine::available);
        return result;
    }

    static List<Phase> phases(History history) {
        return history.all(Entry.PhaseBegan.class).map(Entry.PhaseBegan::phase).toList();
    }
}
