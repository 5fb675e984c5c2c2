package aeterna.chaos.trials;

import aeterna.chaos.run.Runner;

/** Defines an experiment on the installed stack, and runs it. It may throw its verdict. */
@FunctionalInterface
public interface Scenario {
    void run(Runner runner) throws Throwable;
}
