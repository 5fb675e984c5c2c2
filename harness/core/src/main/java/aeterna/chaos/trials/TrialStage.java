package aeterna.chaos.trials;

import aeterna.chaos.model.History;
import java.util.Optional;
import java.util.function.Consumer;

/** What trials run on: a testbed, or a simulation. */
public interface TrialStage {
    /** Replaces the installed stack. */
    void install(WantedStack stack, TrialLog soFar);

    /** Records an earlier run's measurement in place of that trial, if there is one. It needs no installation. */
    default Optional<History> recall(PlannedTrial trial, TrialLog soFar) {
        return Optional.empty();
    }

    /** Announces an attempt. What it throws ends the loop, as after a signal. */
    default void begin(PlannedTrial trial) {}

    /** Runs one attempt, and passes on its history as soon as that is stored. */
    void run(PlannedTrial trial, TrialLog soFar, Consumer<History> stored) throws Throwable;

    /** Whether no further attempt may begin. */
    default boolean stopped() {
        return Thread.currentThread().isInterrupted();
    }
}
