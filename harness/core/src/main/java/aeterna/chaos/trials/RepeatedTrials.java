package aeterna.chaos.trials;

import aeterna.chaos.model.History;
import aeterna.chaos.run.Result;
import aeterna.chaos.run.Runner;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** All trials of one experiment in a row, as in a run without a gate. */
public final class RepeatedTrials implements TrialSource {
    private final String name;
    private final Repetition repetition;
    private final Scenario scenario;
    private final BooleanSupplier stopped;
    private final List<History> done = new ArrayList<>();
    private Duration spent = Duration.ZERO;
    private int begun;

    private RepeatedTrials(String name, Repetition repetition, Scenario scenario, BooleanSupplier stopped) {
        this.name = name;
        this.repetition = repetition;
        this.scenario = scenario;
        this.stopped = stopped;
    }

    /**
     * A runner that gives each experiment those trials.
     *
     * @param finished receives all attempts at an experiment, except in a dry run
     */
    public static Runner runner(TrialLoop loop, String name, Repetition trials, Consumer<Series> finished) {
        return new Runner((experiment, dry) -> {
            var results = new ArrayList<Result>();
            var source = new RepeatedTrials(
                    name,
                    dry ? Repetition.NONE : trials,
                    runner -> results.add((dry ? runner.dry() : runner).run(experiment)),
                    loop.stage()::stopped);
            loop.run(source);
            var series = new Series(Stream.concat(source.repetition.earlier().stream(), source.done.stream())
                    .toList());
            if (!dry) {
                finished.accept(series);
            }
            var decisive = series.decisive();
            // Only the first result of an attempt has its exception.
            return results.stream()
                    .filter(result -> result.history().equals(decisive))
                    .findFirst()
                    .orElseGet(() -> Runner.resultOf(decisive));
        });
    }

    @Override
    public Optional<PlannedTrial> next(TrialLog soFar) {
        if (begun > 0 && stopped.getAsBoolean()) {
            return Optional.empty();
        }
        return repetition
                .next(begun, done, spent)
                .map(trial -> new PlannedTrial(
                        name, scenario, repetition.only(trial, done), WantedStack.RELEASE, StackVersion.RELEASE, ""));
    }

    @Override
    public void ended(TrialOutcome outcome, TrialLog soFar) {
        outcome.rethrow();
        begun++;
        done.addAll(outcome.attempts());
        spent = spent.plus(outcome.took());
    }
}
