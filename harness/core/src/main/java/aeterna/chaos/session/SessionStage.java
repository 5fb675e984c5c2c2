package aeterna.chaos.session;

import aeterna.chaos.model.History;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.rounds.RoundStage;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.verdict.trial.Repetition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Runs the trials that the rounds ask for in a session, and keeps the run's {@link RoundsFile} up to date. */
public record SessionStage(
        ScenarioRuns runs, RunRecord record, Supplier<Duration> sinceStart, BiConsumer<String, StackVersion> scenario)
        implements RoundStage {
    @Override
    public Duration elapsed() {
        return sinceStart.get();
    }

    @Override
    public List<History> earlier(String experiment, StackVersion version) {
        return record.earlier(version).attempts(experiment);
    }

    @Override
    public StackVersion deployed() {
        return runs.deployed();
    }

    @Override
    public boolean started() {
        return runs.hasRunTrial();
    }

    @Override
    public void inDoubt(String experiment, String doubt) {
        runs.inDoubt(experiment, doubt);
    }

    @Override
    public void deploy(StackVersion version) {
        runs.use(version);
    }

    @Override
    public List<History> run(String experiment, Repetition trial) {
        return runs.runTrial(trial, () -> scenario.accept(experiment, deployed()));
    }

    @Override
    public void pending(String experiment, int attempts, Optional<String> why) {
        runs.endOfTrial(why.isEmpty());
        RoundsFile.read(record.folder())
                .with(experiment, why.map(text -> new RoundsFile.PendingTrials(attempts, text)))
                .write(record.folder());
    }
}
