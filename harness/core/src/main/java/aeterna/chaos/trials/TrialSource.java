package aeterna.chaos.trials;

import java.util.Optional;

/** Says which trial is next. {@link TrialLoop} installs, runs and records it. */
public interface TrialSource {
    /** Empty if no further trial is needed. It is asked again after an installation, which may have used up the budget. */
    Optional<PlannedTrial> next(TrialLog soFar);

    /** The trial that it named last has run. By default, what its scenario threw ends the loop. */
    default void ended(TrialOutcome outcome, TrialLog soFar) {
        outcome.rethrow();
    }

    /** The stack of that trial could not be installed. */
    default void notInstalled(RuntimeException failed) {
        throw failed;
    }
}
