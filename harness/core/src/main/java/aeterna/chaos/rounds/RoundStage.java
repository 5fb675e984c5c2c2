package aeterna.chaos.rounds;

import aeterna.chaos.model.History;
import aeterna.chaos.verdict.trial.Repetition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What {@link Rounds} runs its trials on: a testbed, or a simulation. */
public interface RoundStage {
    /** The time since the run began. */
    Duration elapsed();

    /** The attempts of the run that is being resumed. */
    List<History> earlier(String experiment, StackVersion version);

    StackVersion deployed();

    /** Whether this process has run a trial before the rounds. */
    default boolean started() {
        return false;
    }

    /** Tells the user why an experiment is about to get another round. */
    void inDoubt(String experiment, String doubt);

    /** Replaces the deployed version. */
    void deploy(StackVersion version);

    /** Runs one trial on the deployed version. Returns its attempts; none if an error prevented it. */
    List<History> run(String experiment, Repetition trial);

    /**
     * Records whether an experiment still needs trials.
     *
     * @param attempts how many the release has had
     * @param why what the gate reports if the run ends now; empty if the experiment is finished
     */
    void pending(String experiment, int attempts, Optional<String> why);
}
