package aeterna.chaos.wiring;

import aeterna.chaos.model.History;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.rounds.RoundStage;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.run.Repetition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Runs the trials that the rounds ask for in a session, and keeps the run's {@link RoundsFile} up to date. */
record SessionStage(Session session, BiConsumer<String, StackVersion> scenario) implements RoundStage {
    @Override
    public Duration elapsed() {
        return session.elapsed();
    }

    @Override
    public List<History> earlier(String experiment, StackVersion version) {
        return session.earlier(version).attempts(experiment);
    }

    @Override
    public StackVersion deployed() {
        return session.deployed();
    }

    @Override
    public void deploy(StackVersion version) {
        session.deploy(version);
    }

    @Override
    public List<History> run(String experiment, Repetition trial) {
        return session.runTrial(trial, () -> scenario.accept(experiment, deployed()));
    }

    @Override
    public void pending(String experiment, int attempts, Optional<String> why) {
        RoundsFile.read(session.folder())
                .with(experiment, why.map(text -> new RoundsFile.PendingTrials(attempts, text)))
                .write(session.folder());
    }
}
