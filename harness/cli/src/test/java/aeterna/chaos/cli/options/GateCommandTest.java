package aeterna.chaos.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.Main;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.report.GateFile;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Reports;
import aeterna.chaos.wiring.RunGate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./chaos baseline} and {@code ./chaos gate} on stored runs. */
class GateCommandTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private static JudgedTrials trials(String run, String loss, long millis) {
        return new JudgedTrials(run, "shop." + loss).recovered(millis, millis + 50, millis - 50, millis, millis);
    }

    private void store(String run, JudgedTrials... experiments) {
        try (var file = HistoryFile.open(new Reports(folder).begin(run).history())) {
            for (var experiment : experiments) {
                for (var history : experiment.histories()) {
                    try (var recording = file.begin(history.began())) {
                        history.entries().stream().skip(1).forEach(recording::record);
                    }
                }
            }
        }
    }

    private int chaos(String command) {
        said.reset();
        var stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        var console = new Console(stream, stream, false, 100);
        var usual = CliContext.ofProcess();
        var arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(List.of("--reports=" + folder, "--baseline=" + folder.resolve("baseline.json")));
        var context = new CliContext(usual.home(), usual.environment(), console, usual.clock(), usual.programs());
        return new Main(console, Main.commands(context)).run(arguments.toArray(String[]::new));
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    @BeforeEach
    void makeTheBaseline() {
        store("run-1", trials("run-1", "kill-pod", 3_000), trials("run-1", "drain-node", 5_000));
        assertThat(chaos("baseline run-1")).as(this::said).isZero();
    }

    @Test
    void aMissingExperimentIsUnprovenUnlessItIsNotRequired() {
        store("run-2", trials("run-2", "kill-pod", 3_000));
        assertThat(chaos("gate run-2")).isEqualTo(3);
        assertThat(said())
                .contains("UNPROVEN      1 of 2 required experiments were not run: shop.drain-node", "UNPROVEN");
        assertThat(chaos("gate run-2 --require kill-pod")).isZero();
        assertThat(said()).contains("Gate passed; 1 of 1 times compared", "baseline 3 s; could miss +3 s");
        assertThat(chaos("gate run-2 --require shop")).isEqualTo(3);
        assertThat(chaos("gate run-2 --require kill-pod --require smoke")).isEqualTo(3);
        assertThat(chaos("gate run-2 --require smok")).isEqualTo(2);
        assertThat(said()).contains("unknown scenario 'smok'");
    }

    @Test
    void whatGotWorseFailsEvenIfMoreIsMissing() {
        store("run-2", trials("run-2", "kill-pod", 29_000));
        assertThat(chaos("gate run-2")).isOne();
        assertThat(said()).contains("FAILED        shop.kill-pod: recoveryTime: 3 s became 29 s");
    }

    @Test
    void otherFlavoursAreRefused() {
        store(
                "run-2",
                new JudgedTrials("run-2", "shop.kill-pod")
                        .under("real", "tuned")
                        .recovered(3_000));
        assertThat(chaos("gate run-2")).isEqualTo(2);
        assertThat(said()).contains("Run with --flavor postgres=offline");
    }

    @Test
    void otherSubstitutesAreRefusedWithTheWayToANewBaseline() throws IOException {
        store(
                "run-2",
                new JudgedTrials("run-2", "shop.kill-pod")
                        .substitutes("node image")
                        .recovered(3_000));
        assertThat(chaos("gate run-2")).isEqualTo(2);
        assertThat(said()).contains("substitutes 'none', but this run has 'node image'", "then run ./chaos baseline");
        assertThat(chaos("baseline run-2 --add")).isEqualTo(2);
        assertThat(chaos("baseline run-2")).isZero();
        assertThat(Files.readString(folder.resolve("baseline.json"))).contains("\"substitutes\" : [ \"node image\" ]");
        assertThat(chaos("gate run-1")).isEqualTo(2);
    }

    @Test
    void aBaselineThatDoesNotRecordSubstitutesMatchesAny() throws IOException {
        var file = folder.resolve("baseline.json");
        Files.writeString(file, Files.readString(file).replaceFirst(",\\s*\"substitutes\" : \\[ ]", ""));
        store(
                "run-2",
                new JudgedTrials("run-2", "shop.kill-pod")
                        .substitutes("node image")
                        .recovered(3_000, 3_050, 2_950, 3_000, 3_000));
        assertThat(chaos("gate run-2 --require kill-pod")).as(this::said).isZero();
    }

    @Test
    void aNightThatDisagreesIsAdded() {
        store("run-2", trials("run-2", "kill-pod", 40_000));
        assertThat(chaos("baseline run-2 --add")).isZero();
        assertThat(said())
                .contains("recorded as a pass rate: shop.kill-pod: HELD in the baseline, BROKEN in run run-2");
    }

    @Test
    void aSelectionOfARunIsAdded() {
        store("run-2", trials("run-2", "kill-pod", 3_000), trials("run-2", "freeze-pod", 3_000));
        assertThat(chaos("baseline run-2 --add --only smoke")).isEqualTo(2);
        assertThat(chaos("baseline run-2 --add --only kill-pod")).isZero();
        var scenarios =
                Baseline.read(folder.resolve("baseline.json")).orElseThrow().scenarios();
        assertThat(scenarios).containsOnlyKeys("shop.kill-pod", "shop.drain-node");
        assertThat(scenarios.get("shop.kill-pod").trials().of()).isEqualTo(10);
    }

    @Test
    void aDamagedHistoryDoesNotPass() throws IOException {
        assertThat(chaos("gate run-1")).isZero();
        var history = new Reports(folder).find("run-1").history();
        Files.writeString(history, "junk\n" + Files.readString(history));
        assertThat(chaos("gate run-1")).isEqualTo(3);
    }

    @Test
    void theResultIsStoredUntilTheRunChanges() {
        store("run-2", trials("run-2", "kill-pod", 29_000));
        assertThat(chaos("gate run-2")).isOne();
        var run = Report.read(new Reports(folder).find("run-2"));
        assertThat(GateFile.read(run)).as("the command only reads").isEmpty();
        var policy =
                new GatePolicy(Baseline.read(folder.resolve("baseline.json")).orElseThrow());
        new RunGate(policy, Printed.console(new ByteArrayOutputStream())).apply(run, GateScope.ALL, List.of());
        assertThat(GateFile.read(run).map(GateResult::exitCode)).contains(1);
        assertThat(GateFile.read(new Report(run.folder(), run.histories().subList(0, 1), List.of())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"60", "90"})
    void addingToTheBaselineThatWasShippedReplacesIt(long benchmarkMs) throws IOException {
        var file = folder.resolve("baseline.json");
        store("run-2", new JudgedTrials("run-2", "shop.kill-pod").on(2, 2, 60).recovered(3_000));
        store(
                "run-3",
                new JudgedTrials("run-3", "shop.kill-pod").on(2, 2, benchmarkMs).recovered(3_000));
        assertThat(chaos("baseline run-2")).isZero();
        Files.writeString(file, Files.readString(file).replace("\"shipped\" : false", "\"shipped\" : true"));

        assertThat(chaos("baseline run-3 --add")).as(this::said).isZero();

        var baseline = Baseline.read(file).orElseThrow();
        assertThat(baseline.shipped()).isFalse();
        assertThat(baseline.runs()).containsExactly("run-3");
        assertThat(baseline.host().orElseThrow().benchmarkMs()).isEqualTo(benchmarkMs);
    }
}
