package aeterna.chaos.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.gate.SlowdownTolerance;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A later gate and a resumed run see the reference and the unfinished experiments of a stored run. */
class StoredRoundsTest {
    private static final Optional<RoundsFile.MeasuredReference> MAIN =
            Optional.of(new RoundsFile.MeasuredReference("main", "c0ffee"));
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private RunDirectory run;

    @BeforeEach
    void storeTheRelease(@TempDir Path reports) {
        run = new Reports(reports).begin("run");
        store(run, "A.a", 18_000);
    }

    private static void store(RunDirectory directory, String name, long millis) {
        try (var file = HistoryFile.open(directory.history())) {
            for (var history : new JudgedTrials("run", name)
                    .recovered(millis, millis, millis, millis)
                    .histories()) {
                try (var recording = file.begin(history.began())) {
                    history.entries().stream().skip(1).forEach(recording::record);
                }
            }
        }
    }

    private int gate(String margin, GateScope scope) {
        var policy =
                new GateRequest(Optional.empty(), SlowdownTolerance.parse(margin, ""), false).policy(run.path(), run);
        return new RunGate(policy, Printed.console(out))
                .inspect(Report.read(run), scope)
                .exitCode();
    }

    @Test
    void theStoredReferenceIsComparedAndCannotBeMissing() {
        new RoundsFile(MAIN, Map.of()).write(run);
        assertThat(gate("", GateScope.ALL)).isEqualTo(3);
        store(run.reference(), "A.a", 10_000);
        assertThat(gate("", GateScope.ALL)).isOne();
        assertThat(gate("50", GateScope.ALL)).isZero();
    }

    @Test
    void anExperimentThatTheBudgetLeftOutIsUnprovenUntilItHasRun() {
        new RoundsFile(Optional.empty(), Map.of("B.b", new RoundsFile.PendingTrials(0, "no time"))).write(run);
        assertThat(gate("", GateScope.ALL)).isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .contains("✓ proven        A.a", "? UNPROVEN      B.b: no time");
        assertThat(gate("", GateScope.only(List.of("A.a")))).isZero();
        store(run, "B.b", 1_000);
        assertThat(gate("", GateScope.ALL)).isZero();
    }

    @Test
    void aRunThatEndedWithItsUpgradeDoesNotPass() {
        var reference = new RoundsFile(MAIN, Map.of());
        store(run.reference(), "A.a", 18_000);
        var notTested = List.of("the rollback, because the run has --upgrade forward-only");

        reference
                .with(Optional.of(new RoundsFile.UpgradeState(Optional.of("A.a"), notTested, List.of(), true, false)))
                .write(run);
        assertThat(gate("", GateScope.ALL)).isEqualTo(3);

        reference
                .with(Optional.of(new RoundsFile.UpgradeState(Optional.of("A.a"), notTested, List.of(), false, false)))
                .write(run);
        assertThat(gate("", GateScope.ALL)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("not tested    " + notTested.get(0));
    }

    @Test
    void aStepThatTheUserDidNotWaiveIsUnproven() {
        store(run.reference(), "A.a", 18_000);
        var state = new RoundsFile.UpgradeState(
                Optional.empty(), List.of(), List.of("the command `./migrate`"), false, false);
        new RoundsFile(MAIN, Map.of()).with(Optional.of(state)).write(run);

        assertThat(gate("", GateScope.ALL)).isEqualTo(3);
    }

    @Test
    void anExperimentThatTheReferenceLacksNeedsOnlyItsPromises() {
        new RoundsFile(
                        Optional.of(new RoundsFile.MeasuredReference("main", "c0ffee", Set.of("A.a", "B.b"), false)),
                        Map.of())
                .write(run);
        assertThat(gate("", GateScope.ALL)).isZero();

        store(run, "B.b", 31_000);
        assertThat(gate("", GateScope.ALL)).isOne();
    }

    @Test
    void readsTheUpgradeOfFormat2() throws IOException {
        Files.writeString(run.path().resolve("rounds.json"), """
        {"format":2,"reference":{"name":"main","id":"c0ffee"},"pending":{},
         "upgrade":{"experiment":"A.a","notTested":["the rollback"],"othersPending":false}}""");

        assertThat(RoundsFile.read(run).upgrade())
                .contains(new RoundsFile.UpgradeState(
                        Optional.of("A.a"), List.of("the rollback"), List.of(), false, false));
    }

    @Test
    void aRunIsResumedOnlyAgainstItsOwnReference() {
        var resumed = ResumedRun.read(run);
        assertThatThrownBy(() -> resumed.reference(MAIN)).hasMessageContaining("against no reference");
        new RoundsFile(MAIN, Map.of()).write(run);
        store(run.reference(), "A.a", 10_000);
        assertThat(resumed.reference(MAIN).attempts("A.a")).hasSize(4);
        assertThatThrownBy(() -> resumed.reference(Optional.empty())).hasMessageContaining("against c0ffee");
        assertThatThrownBy(() -> resumed.reference(Optional.of(new RoundsFile.MeasuredReference("main", "moved"))))
                .hasMessageContaining("against c0ffee");
    }

    @Test
    void readsAFileWithoutAFormatAndRejectsANewerOne() throws IOException {
        new RoundsFile(MAIN, Map.of()).write(run);
        var file = run.path().resolve("rounds.json");
        var written = Files.readString(file);
        assertThat(written).contains("\"format\":3,");
        Files.writeString(file, "{\"reference\":{\"name\":\"main\",\"id\":\"c0ffee\"},\"pending\":{}}");
        assertThat(RoundsFile.read(run)).isEqualTo(new RoundsFile(1, MAIN, Map.of(), Optional.empty()));

        Files.writeString(file, "{\"format\":4,\"pending\":7}");
        assertThatThrownBy(() -> RoundsFile.read(run)).hasMessageContaining("has format 4");
    }
}
