package aeterna.chaos.fakes;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.run.AttemptContext;
import aeterna.chaos.run.AttemptRunner;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.PreviousExperiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.run.StopConditions;
import aeterna.chaos.trials.PlannedTrial;
import aeterna.chaos.trials.RepeatedTrials;
import aeterna.chaos.trials.TrialLog;
import aeterna.chaos.trials.TrialLoop;
import aeterna.chaos.trials.TrialStage;
import aeterna.chaos.trials.WantedStack;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.workload.RunLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A runner with everything around it faked but the files. */
public final class Rig {
    public static final Duration SPACING = Duration.ofMillis(50);

    public final FakeTime time = new FakeTime();
    public final FakeMachines machines = new FakeMachines("node-1", "node-2");
    public final FakeService service = new FakeService(time);
    public final FakeFault fault = new FakeFault();
    public final Journal journal;
    public final HistoryFile histories;
    public final Path folder;
    public final List<Evidence> evidence = new ArrayList<>();
    public final List<Observer> observers = new ArrayList<>();
    /** Asked while clients are not served. */
    public final List<Observer> unserved = new ArrayList<>();

    public final List<Function<History, List<Entry>>> diagnoses = new ArrayList<>();

    public final RunLedger ledger = new RunLedger();

    private final PreviousExperiment previous = new PreviousExperiment();

    public Callable<List<String>> repair = List::of;

    public final List<String> progress = new ArrayList<>();
    public String strange = "";
    public Expectation expected = Expectation.held();
    public Repetition repetition = Repetition.NONE;
    public StopConditions stops = StopConditions.none();
    public final List<History> attempted = new ArrayList<>();
    public Supplier<LoadLevel> load = () -> LoadLevel.UNCHANGED;
    /** Told of each step of a run as it begins. */
    public Consumer<String> onStep = step -> {};

    public SteadyCheck.Look steady = new SteadyCheck.Look(true, "3 of 3");

    public Rig(Path folder) {
        this.folder = folder;
        journal = new Journal(folder.resolve("journal.jsonl"), time);
        histories = HistoryFile.open(folder.resolve("history.jsonl"));
    }

    public Runner runner() {
        return runner(7);
    }

    public Runner runner(long seed) {
        return runner(seed, new FakeTestbed(machines, Set.of(Capability.MACHINE_FREEZE), () -> strange));
    }

    /** On another testbed. */
    public Runner runner(Testbed testbed) {
        return runner(7, testbed);
    }

    private Runner runner(long seed, Testbed testbed) {
        var setting = new Setting(
                "run-1",
                "FakeScenario.breaks",
                Trial.ONLY,
                seed,
                "fake",
                "two-nodes",
                "recommended",
                new TreeMap<>(Map.of("postgres", "offline")),
                expected,
                List.of());
        var attempts = new AttemptRunner(testbed, time, journal, histories, progress(), stops);
        var stage = new TrialStage() {
            @Override
            public void install(WantedStack stack, TrialLog soFar) {}

            @Override
            public void run(PlannedTrial trial, TrialLog soFar, Consumer<History> stored) throws Throwable {
                trial.scenario().run(new Runner((experiment, dry) -> {
                    var context = new AttemptContext(
                            setting.with(trial.attempt(), seed),
                            observers,
                            unserved,
                            repair,
                            evidence,
                            folder.resolve("evidence"),
                            previous,
                            ledger,
                            diagnoses,
                            load.get());
                    var result = attempts.run(experiment, context, dry);
                    attempted.add(result.history());
                    stored.accept(result.history());
                    return trial.decisive(result);
                }));
            }

            @Override
            public boolean stopped() {
                return TrialStage.super.stopped() || stops.because().isPresent();
            }
        };
        var log = new TrialLog(() -> time.since(0), Optional.empty(), version -> List.of());
        return RepeatedTrials.runner(new TrialLoop(stage, log), setting.scenario(), repetition, series -> {});
    }

    /** An experiment that lacks nothing but its fault. */
    public Experiment experiment() {
        return experiment(SPACING);
    }

    public Experiment experiment(Duration spacing) {
        return Experiment.that("the fake survives")
                .steadyWhen(check("everything ready"))
                .under(
                        service.writes(Histories.writer("write new", spacing)),
                        service.writes(Histories.writer("write reused", spacing)))
                .promise(
                        Promises.servedAgainWithin(Duration.ofSeconds(30)),
                        Promises.redundantAgainWithin(Duration.ofMinutes(1)),
                        Promises.noAcknowledgedWriteLost(),
                        Promises.neverTwoPrimaries())
                .timeout(Duration.ofMinutes(2));
    }

    public SteadyCheck check(String name) {
        return new SteadyCheck() {
            @Override
            public Look look() {
                return steady;
            }

            @Override
            public String toString() {
                return name;
            }
        };
    }

    private Progress progress() {
        return (what, expected) -> {
            progress.add(what);
            onStep.accept(what);
            return new Progress.Step() {
                @Override
                public void at(long done, long total, String detail) {}

                @Override
                public void close() {}

                @Override
                public void failed(String why) {
                    progress.add("failed: " + why);
                }
            };
        };
    }
}
