package aeterna.chaos.trials;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.FixRows;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.FixTrial.FixStage;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.output.ConsoleSummary;
import aeterna.chaos.report.output.ReportFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** What {@code --try-fix} repeats, stores and shows. The limit of each experiment is 30 s. */
class FixTrialsTest {
    private static final ObjectPatch REPLICAS = patch("/spec/replicas");
    private static final ObjectPatch MIN_READY = patch("/spec/minReadySeconds");

    private final Map<String, Scenario> scenarios = new HashMap<>();
    private HistoryFile repeats;
    private final List<String> steps = new ArrayList<>();
    private RunDirectory run;
    private boolean ending;

    private static ObjectPatch patch(String path) {
        return new ObjectPatch(
                "apps/v1",
                "Deployment",
                "shop",
                "web",
                "[{\"op\": \"add\", \"path\": \"" + path + "\", \"value\": 3}]");
    }

    @BeforeEach
    void begin(@TempDir Path reports) {
        run = new Reports(reports).begin("run");
    }

    private static JudgedTrials trials(String name) {
        return new JudgedTrials("run", "shop." + name).customStack("shop");
    }

    private static History recovered(String name, long seconds) {
        return trials(name).recovered(seconds * 1_000).histories().get(0);
    }

    private static void write(HistoryFile file, History history, ObjectPatch... patches) {
        try (var recording = file.begin(history.began())) {
            for (var entry : history.entries().subList(1, history.entries().size())) {
                if (entry instanceof Entry.Judged && patches.length > 0) {
                    recording.record(new Explanation(
                            List.of(),
                            Optional.of(new Explanation.Cause("rule", "web has one pod", Optional.empty())),
                            Optional.of(new Explanation.Fix("replicas: 3", List.of(patches))),
                            List.of()));
                }
                recording.record(entry);
            }
        }
    }

    /** Stores a first result, and registers a scenario with that repeat. */
    private void experiment(String name, long seconds, History repeat, ObjectPatch... patches) {
        try (var file = HistoryFile.open(run.history())) {
            write(file, recovered(name, seconds), patches);
        }
        scenarios.put("shop." + name, runner -> {
            steps.add(name);
            write(repeats, repeat);
            assertThat(repeat.judged().verdict()).isEqualTo(Verdict.HELD);
        });
    }

    private List<FixTrial> tryAll(Consumer<List<ObjectPatch>> install) {
        var stage = new TrialStage() {
            @Override
            public void install(WantedStack stack, TrialLog soFar) {
                install.accept(stack.patches());
            }

            @Override
            public void run(PlannedTrial trial, TrialLog soFar, Consumer<History> stored) throws Throwable {
                try (var file =
                        HistoryFile.open(trial.fix().orElseThrow().folder().history())) {
                    repeats = file;
                    trial.scenario().run(null);
                }
            }
        };
        new TrialLoop(stage, new TrialLog(() -> Duration.ZERO, Optional.empty(), version -> List.of()))
                .run(new FixTrials(Report.read(run), scenarios, false, () -> ending, List::of, trial -> {}));
        return stored();
    }

    private List<FixTrial> tryAll() {
        return tryAll(patches -> steps.add(patches.equals(List.of(REPLICAS)) ? "replicas" : "min ready"));
    }

    private List<FixTrial> stored() {
        var report = Report.read(run);
        return report.series().stream()
                .flatMap(series -> FixTrial.read(report, series).stream())
                .toList();
    }

    private static List<String> headlines(List<FixTrial> trials) {
        return trials.stream().map(trial -> new FixRows(trial).headline()).toList();
    }

    @Test
    void onlyBrokenExperimentsAreRepeatedGroupedByTheirFix() {
        var unproven = trials("d");
        unproven.trial(unproven.recovery(Verdict.VOID, Optional.empty()));
        experiment("held", 5, recovered("held", 5), REPLICAS);
        experiment("a", 40, recovered("a", 2), REPLICAS);
        experiment("b", 40, recovered("b", 35), MIN_READY);
        experiment("c", 40, recovered("c", 2));
        experiment("d", 40, unproven.histories().get(0), REPLICAS);

        assertThat(headlines(tryAll()))
                .containsExactly(
                        "HELD with the fix", "still BROKEN with the fix", "no patch to try", "VOID with the fix");
        assertThat(steps).containsExactly("replicas", "a", "d", "min ready", "b");
    }

    @Test
    void aRefusedPatchIsDeployedOnceAndDoesNotStopTheNextFix() {
        experiment("a", 40, recovered("a", 2), REPLICAS);
        experiment("b", 40, recovered("b", 2), REPLICAS);
        experiment("c", 40, recovered("c", 2), MIN_READY);

        var trials = tryAll(patches -> {
            if (patches.contains(REPLICAS)) {
                steps.add("refused");
                throw new Problem("the quota is exceeded", "Raise it.");
            }
        });

        assertThat(trials)
                .extracting(FixTrial::stage)
                .containsExactly(FixStage.NOT_APPLIED, FixStage.NOT_APPLIED, FixStage.REPEATED);
        assertThat(trials.get(1).because()).isEqualTo("the quota is exceeded");
        assertThat(steps).containsExactly("refused", "c");
    }

    @Test
    void aSignalIsNotBlamedOnThePatchAndAResumedRunTriesOnlyWhatIsUndecided() {
        experiment("a", 40, recovered("a", 35), REPLICAS);
        experiment("b", 40, recovered("b", 2), MIN_READY);

        var interrupted = tryAll(patches -> {
            if (patches.contains(MIN_READY)) {
                ending = true;
                Thread.currentThread().interrupt();
                throw new Problem("interrupted while deploying", "Run the command again.");
            }
        });
        assertThat(headlines(interrupted)).containsExactly("still BROKEN with the fix", "not repeated with the fix");

        ending = false;
        assertThat(headlines(tryAll())).containsExactly("still BROKEN with the fix", "HELD with the fix");
        assertThat(steps).containsExactly("a", "min ready", "b");
    }

    @Test
    void theReportsShowBothResultsAndTheRunsOwnResultsStayTheSame() throws IOException {
        experiment("a", 40, recovered("a", 2), REPLICAS);
        ReportFiles.write(Report.read(run));
        var own = List.of(run.history(), run.junit(), run.metrics());
        var before = contents(own);
        assertThat(Files.readString(run.markdown())).contains("--try-fix");

        tryAll();
        var report = Report.read(run);
        ReportFiles.write(report);
        var console = new ArrayList<String>();
        new ConsoleResults(TextLayout.UNWRAPPED, false, console::add).finish(report);

        assertThat(ConsoleSummary.of(report, Duration.ZERO, TextLayout.UNWRAPPED, run.path())
                        .get(0))
                .startsWith("1 BROKEN")
                .contains("With the fix: 1 HELD.");
        assertThat(contents(own)).isEqualTo(before);
        assertThat(List.of(String.join("\n", console), Files.readString(run.markdown()), Files.readString(run.page())))
                .allSatisfy(text -> assertThat(text)
                        .contains("BROKEN", "HELD with the fix", "add /spec/replicas 3")
                        .doesNotContain("--try-fix"));
        var scenario =
                JsonMapper.shared().readTree(Files.readString(run.summary())).at("/scenarios/0");
        assertThat(scenario.path("verdict").asString()).isEqualTo("BROKEN");
        assertThat(scenario.at("/fix_trial/verdict").asString()).isEqualTo("HELD");
    }

    private static List<String> contents(List<Path> files) throws IOException {
        var texts = new ArrayList<String>();
        for (var file : files) {
            texts.add(Files.readString(file));
        }
        return texts;
    }

    @Test
    void theOptionIsSuggestedOnlyForAPatch() {
        experiment("a", 40, recovered("a", 2), REPLICAS);
        experiment("b", 40, recovered("b", 2));

        assertThat(Report.read(run).series())
                .extracting(series -> ExperimentResult.of(series).rows().stream()
                        .anyMatch(row -> row.text().endsWith(" --try-fix")))
                .containsExactly(true, false);
    }

    @Test
    void aDamagedTrialProvesNothing() throws IOException {
        experiment("a", 40, recovered("a", 2), REPLICAS);
        var folder = tryAll().get(0).folder();

        Files.delete(folder.history());
        assertThat(headlines(stored())).containsExactly("not repeated with the fix");

        for (var text : List.of("{", "{}")) {
            Files.writeString(folder.path().resolve("fix.json"), text);
            assertThat(stored().get(0).because()).contains("fix.json");
        }
    }

    @Test
    void readsAFileWithoutAFormatAndRejectsANewerOne() throws IOException {
        experiment("a", 40, recovered("a", 2), REPLICAS);
        var file = tryAll().get(0).folder().path().resolve("fix.json");
        var written = Files.readString(file);
        assertThat(written).contains("\"format\":1,");

        Files.writeString(file, written.replace("\"format\":1,", ""));
        assertThat(stored().get(0).decided()).isTrue();

        Files.writeString(file, "{\"format\":2,\"trial\":7}");
        assertThat(stored().get(0).because()).contains("has format 2");
    }

    @Test
    void theNextCauseIsTriedUpToThreeFixes() {
        try (var file = HistoryFile.open(run.history())) {
            write(file, recovered("a", 40), REPLICAS);
        }
        scenarios.put("shop.a", runner -> write(repeats, recovered("a", 40), patch("/spec/next" + steps.size())));

        var trials = tryAll(patches -> steps.add(patches.size() + " patches"));

        assertThat(steps).containsExactly("1 patches", "2 patches", "3 patches");
        assertThat(headlines(trials)).containsExactly("still BROKEN with 3 fixes");
    }
}
