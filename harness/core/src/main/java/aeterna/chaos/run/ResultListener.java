package aeterna.chaos.run;

import aeterna.chaos.model.History;
import aeterna.chaos.verdict.trial.Series;

/** Hears of a runner's results as soon as they are known. */
public interface ResultListener {
    /** Ignores them. */
    ResultListener NONE = new ResultListener() {};

    /** An attempt has its verdict. */
    default void attempted(History attempt) {}

    /** The runner has no further trial of the experiment. */
    default void finished(Series trials) {}
}
