package aeterna.chaos.mutation;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.run.AttemptContext;
import aeterna.chaos.run.AttemptRunner;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.PreviousExperiment;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.workload.RunLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs simulations through the real {@link AttemptRunner}. Unless stated otherwise, only evidence is written to the directory. */
public record SimulatedRuns(Path directory, Supplier<RunLedger> ledger, ClientNaming naming) {
    public SimulatedRuns(Path directory, Supplier<RunLedger> ledger) {
        this(directory, ledger, ClientNaming.TESTBED);
    }

    /** Each attempt has its own ledger. */
    public SimulatedRuns(Path directory) {
        this(directory, RunLedger::new);
    }

    public SimulatedRuns with(ClientNaming other) {
        return new SimulatedRuns(directory, ledger, other);
    }

    /** One trial, repeated as {@code ./chaos run} would repeat it. */
    public List<History> trial(Consumer<Simulation> script, Expectation expected) {
        return attempts(Repetition.of(1, true), trial -> once(script, trial, trial.attempt(), expected));
    }

    /** The attempts that the runner would make at the first trial. */
    public static List<History> attempts(Repetition repetition, Function<Trial, History> attempt) {
        var attempts = new ArrayList<History>();
        for (var trial = repetition.trials().get(0);
                attempts.isEmpty() || repetition.repeats(attempts);
                trial = trial.again()) {
            attempts.add(attempt.apply(trial));
        }
        return attempts;
    }

    /** Several trials, none of them repeated. */
    public List<History> trials(int number, Consumer<Simulation> script) {
        return IntStream.rangeClosed(1, number)
                .mapToObj(trial -> once(script, new Trial(trial, number, 1), trial, Expectation.held()))
                .toList();
    }

    private History once(Consumer<Simulation> script, Trial trial, int attempt, Expectation expected) {
        var time = new SimulatedTime();
        var simulation = new Simulation(time, attempt, naming);
        script.accept(simulation);
        return run(simulation.testbed(), simulation.experiment(), time, trial, expected);
    }

    /**
     * Runs an experiment on any clock, with a fault that does nothing by itself. Its history replaces the one in the directory.
     *
     * @param experiment complete except for its fault
     * @param atFault called when the fault is injected
     */
    public History withFault(Experiment experiment, Timekeeper time, Runnable atFault) throws IOException {
        var file = directory.resolve("history.jsonl");
        Files.deleteIfExists(file);
        return withFault(experiment, time, atFault, HistoryFile.open(file));
    }

    /** The same with any history file. */
    public History withFault(Experiment experiment, Timekeeper time, Runnable atFault, HistoryFile histories) {
        var fault = new SimulatedFault(time);
        fault.atInjection(atFault);
        return run(
                new SimulatedTestbed(fault),
                experiment.inject((OneShotFault) fault),
                time,
                Trial.ONLY,
                Expectation.held(),
                histories);
    }

    /** Runs one attempt. */
    public History run(Testbed testbed, Experiment experiment, Timekeeper time, Trial trial, Expectation expected) {
        return run(testbed, experiment, time, trial, expected, HistoryFile.discarding());
    }

    private History run(
            Testbed testbed,
            Experiment experiment,
            Timekeeper time,
            Trial trial,
            Expectation expected,
            HistoryFile histories) {
        var setting = new Setting(
                "simulation",
                "Simulation.run",
                trial,
                1,
                "simulation",
                "one-node",
                "simulation",
                new TreeMap<>(),
                expected,
                List.of());
        try (histories) {
            var journal = Journal.inMemory(time);
            var context = new AttemptContext(
                    setting,
                    List.of(),
                    List.of(),
                    List::of,
                    List.of(),
                    directory,
                    new PreviousExperiment(),
                    ledger.get(),
                    List.of(),
                    LoadLevel.UNCHANGED);
            return new AttemptRunner(testbed, time, journal, histories, Progress.none())
                    .run(experiment, context)
                    .history();
        }
    }
}
