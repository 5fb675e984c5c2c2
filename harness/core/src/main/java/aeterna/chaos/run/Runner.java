package aeterna.chaos.run;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/** Runs a scenario's experiments on a testbed, one at a time. */
@API(status = STABLE)
public final class Runner {
    private final Trials trials;

    /** Gives an experiment the trials that the run has planned for it. */
    @API(status = INTERNAL)
    @FunctionalInterface
    public interface Trials {
        Result run(Experiment experiment, boolean dry);
    }

    @API(status = INTERNAL)
    public Runner(Trials trials) {
        this.trials = trials;
    }

    /** A copy for dry runs. It resolves the targets once and changes nothing. The result is VOID, and its reason lists the targets. */
    public Runner dry() {
        return new Runner((experiment, dry) -> trials.run(experiment, true));
    }

    /** A copy that applies a change to every experiment before running it. */
    public Runner changing(UnaryOperator<Experiment> changed) {
        return new Runner((experiment, dry) -> trials.run(changed.apply(experiment), dry));
    }

    /**
     * Runs an experiment, with all its trials. An error during an attempt makes it VOID and is reported in the result. In every case the
     * fault is removed, the clients are stopped and the history is saved.
     *
     * @return the decisive result: among several trials, an unexpected result takes precedence
     * @throws IllegalArgumentException if the experiment is incomplete
     */
    public Result run(Experiment given) {
        return trials.run(given.requireComplete(), false);
    }

    /** The result of an attempt by an earlier process. Its exception is not stored. */
    @API(status = INTERNAL)
    public static Result resultOf(History history) {
        var judged = history.judged();
        return new Result(
                judged.verdict(), judged.because(), history.all(Finding.class).toList(), history, Optional.empty());
    }

    /** Judges a finished history by an experiment's promises, without running anything. */
    @API(status = INTERNAL)
    public static Verdict judge(Experiment experiment, History history) {
        return experiment.judge(history).verdict();
    }
}
