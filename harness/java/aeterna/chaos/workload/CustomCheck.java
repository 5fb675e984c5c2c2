package aeterna.chaos.workload;

import aeterna.chaos.model.Verdict;

/** One of the user's checks: a command or a query. */
@FunctionalInterface
public interface CustomCheck {
    /** Evaluates the check once. An exception means that it could not be evaluated. */
    CheckResult evaluate() throws Exception;

    /**
     * The result of one evaluation.
     *
     * @param verdict HELD if it passed, BROKEN if it failed, VOID if it shows neither
     * @param seen the exit code or the value, for display
     */
    record CheckResult(Verdict verdict, String seen) {}
}
