package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Printed;
import aeterna.chaos.junit.Verdicts;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.output.ReportFiles;
import aeterna.chaos.run.Runner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JUnit gets the same text as the console. */
class AssertionMessageTest {
    private static final Explanation RECREATE = new Explanation(
            List.of(
                    new Explanation.Milestone(Duration.ZERO, "all 3 pods of web stopped"),
                    new Explanation.Milestone(Duration.ofSeconds(23), "the first new pod was Ready")),
            Optional.of(new Explanation.Cause(
                    "recreate", "Deployment web stops all old pods first", Optional.of("app.yaml:9"))),
            Optional.of(new Explanation.Fix("strategy: RollingUpdate", List.of())),
            List.of("pool exhausted"));

    private static Finding recovery(long millis) {
        var verdict = millis > 10_000 ? Verdict.BROKEN : Verdict.HELD;
        return new Finding(
                        "served again within 10 s",
                        verdict,
                        Optional.of(Duration.ofSeconds(10)),
                        Optional.of(Duration.ofMillis(millis)),
                        Duration.ZERO,
                        "GET / timed out",
                        List.of(),
                        "recoveryTime",
                        Reason.defaultFor(verdict))
                .asStandalone();
    }

    private static History history(String name, Trial trial, Finding finding, Entry... more) {
        var setting = new Setting(
                "run",
                "shop." + name,
                trial,
                42,
                "k3s",
                "three-zones",
                "shop",
                new TreeMap<>(),
                Expectation.held(),
                List.of(),
                "",
                new ExperimentConditions("tuned", Duration.ZERO, Duration.ZERO, List.of(), "stack.yaml", ""),
                List.of(),
                "");
        var entries = new ArrayList<Entry>(
                List.of(new Entry.Began(0, Instant.EPOCH, setting, name, "a fault", Hold.oneShot(), List.of())));
        entries.add(finding);
        entries.addAll(List.of(more));
        entries.add(new Entry.Judged(1, finding.verdict(), finding.statement(), finding.reason()));
        return new History(entries);
    }

    private static History history(String name, Finding finding, Entry... more) {
        return history(name, Trial.ONLY, finding, more);
    }

    @Test
    void everyOutputHasEveryField(@TempDir Path reports) throws IOException {
        var note = new RunEvent.NotTested(1, "the worker was not tested");
        var report = new Report(
                new RunDirectory(reports), List.of(history("roll-out", recovery(23_200), RECREATE, note)), List.of());
        ReportFiles.write(report);
        var folder = report.folder();
        var outputs = new ArrayList<>(List.of(Printed.of(report.histories())));
        try (var allure = Files.newDirectoryStream(folder.allure(), "*-result.json")) {
            for (var file : List.of(
                    folder.page(),
                    folder.markdown(),
                    folder.junit(),
                    folder.summary(),
                    allure.iterator().next())) {
                outputs.add(Files.readString(file).replace("&#8203;", ""));
            }
        }
        assertThatThrownBy(() ->
                        Verdicts.assertHeld(Runner.resultOf(report.histories().get(0))))
                .satisfies(thrown -> outputs.add(thrown.getMessage()));
        assertThat(outputs)
                .hasSize(7)
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "GET / timed out",
                                "the first new pod was Ready",
                                "stops all old pods first",
                                "app.yaml:9",
                                "strategy: RollingUpdate",
                                "pool exhausted",
                                "the worker was not tested")
                        .doesNotContain("Cause unknown"));
    }

    @Test
    void aTestsMessageHasNoWorkflowCommand() {
        var history = history("a", recovery(23_200).with(Remark.essential("the log has\n::error::x ##[error]y")));
        assertThatThrownBy(() -> Verdicts.assertHeld(Runner.resultOf(history)))
                .hasMessageContaining("error::x")
                .hasMessageNotContaining("##[")
                .satisfies(thrown -> assertThat(thrown.getMessage().lines())
                        .noneMatch(line -> line.strip().startsWith("::")));
    }
}
