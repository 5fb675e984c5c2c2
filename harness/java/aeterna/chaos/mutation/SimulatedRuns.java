package aeterna.chaos.mutation;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.run.Repetition;
import aeterna.chaos.run.RunContext;
import aeterna.chaos.run.Runner;
import aeterna.chaos.time.SimulatedTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs simulations through the real {@link Runner}, with its journal and history in a directory. */
public record SimulatedRuns(Path directory) {
    /** One trial, repeated as {@code ./chaos run --into} would repeat it. */
    public List<History> trial(Consumer<Simulation> script, Expectation expected) {
        var histories = new ArrayList<History>();
        for (var attempt = 1; attempt <= 2; attempt++) {
            for (var trial : Repetition.toComplete(histories, 1, false).trials()) {
                histories.add(once(script, trial, attempt, expected));
            }
        }
        return histories;
    }

    /** Several trials, none of them repeated. */
    public List<History> trials(int number, Consumer<Simulation> script) {
        return IntStream.rangeClosed(1, number)
                .mapToObj(trial -> once(script, new Trial(trial, number, 1), trial, Expectation.held()))
                .toList();
    }

    private History once(Consumer<Simulation> script, Trial trial, int attempt, Expectation expected) {
        var time = new SimulatedTime();
        var simulation = new Simulation(time, attempt);
        script.accept(simulation);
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
        var file = directory.resolve("history.jsonl");
        try {
            Files.deleteIfExists(file);
        } catch (IOException undeletable) {
            throw new UncheckedIOException(undeletable);
        }
        try (var histories = HistoryFile.open(file)) {
            var journal = new Journal(directory.resolve("journal.jsonl"), time);
            var context = new RunContext(setting, List.of(), List.of(), directory);
            return new Runner(simulation.testbed(), time, journal, histories, context, Progress.none())
                    .run(simulation.experiment())
                    .history();
        }
    }
}
