package aeterna.chaos.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.TestedRelease;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resuming a stored run never replaces a BROKEN result. */
class ResumedRunTest {
    private static final TrialRequest ONCE = new TrialRequest(OptionalLong.empty(), 1, true, Optional.empty(), false);

    private RunDirectory run;

    @BeforeEach
    void storeABrokenAndAHeldExperiment(@TempDir Path reports) {
        run = new Reports(reports).begin("run");
        append("A.a", Trial.ONLY, Verdict.BROKEN);
        append("B.b", Trial.ONLY, Verdict.HELD);
    }

    private void append(String scenario, Trial trial, Verdict verdict) {
        try (var file = HistoryFile.open(run.history());
                var recording = file.begin(Histories.began(scenario, trial, Expectation.held()))) {
            recording.record(new Entry.Judged(9, verdict, "because"));
        }
    }

    @Test
    void aRunThatWasKilledInTheMiddleOfALineRepeatsOnlyThatExperiment() throws IOException {
        var text = Files.readString(run.history());
        Files.writeString(run.history(), text.substring(0, text.length() - 10));

        var killed = ResumedRun.read(run);
        assertThat(ONCE.after(killed.attempts("A.a")).complete()).isTrue();
        assertThat(ONCE.after(killed.attempts("B.b")).trials()).containsExactly(Trial.ONLY.again());

        append("B.b", Trial.ONLY.again(), Verdict.HELD);
        var finished = ResumedRun.read(run);
        assertThat(ONCE.after(finished.attempts("B.b")).complete()).isTrue();
        assertThat(new RunResult(run, finished.histories()).exitCode()).isEqualTo(1);
    }

    @Test
    void aDamagedHistoryIsRefused() throws IOException {
        Files.writeString(run.history(), Files.readString(run.history()).replace("\"BROKEN\"", "?"));

        assertThatThrownBy(() -> ResumedRun.read(run))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("damaged");
    }

    @Test
    void anotherBuildCannotBeResumedButCanBeGated() {
        var first = new JudgedTrials("run", "A.a")
                .image("app:dev", "first")
                .recovered(1)
                .histories();
        var second = new JudgedTrials("next", "A.a")
                .image("app:dev", "second")
                .recovered(1)
                .histories()
                .get(0)
                .began()
                .setting();
        var resumed = new ResumedRun(run, first);

        resumed.requireSame(first.get(0).began().setting().conditions());
        ResumedRun.read(run).requireSame(second.conditions());
        assertThatThrownBy(() -> resumed.requireSame(second.conditions())).hasMessageContaining("first and second");
        assertThat(Baseline.of(first).mismatch(second)).isEmpty();
    }

    @Test
    void aRunWithOtherFaultsIsNotResumed() {
        var resumed =
                new ResumedRun(run, new JudgedTrials("old", "A.a").recovered(1).histories());

        var conditions = resumed.histories().get(0).began().setting().conditions();

        resumed.requireSame(conditions);
        assertThatThrownBy(() -> resumed.requireSame(conditions.withFaultRevision(2)))
                .hasMessageContaining("different faults");
    }

    @Test
    void aRunOfAnotherReleaseIsNotResumed() {
        var histories = new JudgedTrials("old", "A.a").release("1").recovered(1).histories();
        var resumed = new ResumedRun(run, histories);

        var conditions = histories.get(0).began().setting().conditions();

        resumed.requireSame(conditions);
        assertThatThrownBy(() -> resumed.requireSame(conditions.withRelease(TestedRelease.UNKNOWN)))
                .hasMessageContaining("another chart");
    }
}
