package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.FakeFault;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs go by the machine's clocks as they go by a test's: waits end, and an abort reaches a run that waits. */
@Timeout(60)
class RealTimeTest {
    private static final Duration BRIEFLY = Duration.ofSeconds(1);

    @TempDir
    Path folder;

    private final Timekeeper time = Timekeeper.system();
    private final FakeMachines machines = new FakeMachines("node-1");
    private final FakeFault fault = new FakeFault().freezing(machines, "node-1");

    private Result run(SteadyCheck... abortUnless) {
        var setting = new Setting(
                "run-1",
                "FakeScenario.breaks",
                Trial.ONLY,
                7,
                "fake",
                "one-node",
                "recommended",
                new TreeMap<>(),
                Expectation.held(),
                List.of());
        var attempts = new AttemptRunner(
                new FakeTestbed(machines, Set.of(Capability.MACHINE_FREEZE), () -> ""),
                time,
                new Journal(folder.resolve("journal.jsonl"), time),
                HistoryFile.open(folder.resolve("history.jsonl")),
                Progress.none());
        var runner = new Runner((experiment, dry) ->
                attempts.run(experiment, new AttemptContext(setting, List.of(), List.of(), folder)));
        return runner.run(Experiment.that("it survives")
                .steadyWhen(SteadyCheck.named("everything ready", () -> new Look(true, "")))
                .under(new OpenLoop(
                        Histories.writer("read", Duration.ofMillis(50)),
                        () -> (key, deadline) -> CompletableFuture.completedFuture(Connector.Answer.ok()),
                        Reader.none()))
                .abortUnless(abortUnless)
                .judgedBy(JudgeSettings.DEFAULT
                        .withWindow(BRIEFLY)
                        .withBaseline(BRIEFLY)
                        .withQuiet(BRIEFLY))
                .inject(fault.holdFor(Duration.ofMillis(300)))
                .promise(Promises.redundantAgainWithin(Duration.ofSeconds(30)))
                .linger(Duration.ofMillis(100)));
    }

    @Test
    void everyStepIsTaken() {
        var result = run();
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        assertThat(machines.acts()).containsExactly("freeze [node-1]", "thaw [node-1]");
    }

    @Test
    void anAbortEndsAHoldAndIsNotPassedOn() {
        var down = new AtomicBoolean();
        fault.doing(() -> down.set(true));
        var result = run(SteadyCheck.named("neighbour", () -> new Look(!down.get(), "it is down")));
        assertThat(Thread.interrupted()).isFalse();
        assertThat(result.because()).isEqualTo("aborted: neighbour: it is down");
        assertThat(machines.all()).allMatch(Machine::available);
    }
}
