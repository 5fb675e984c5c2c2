package aeterna.chaos.workload.checks;

import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** One of the user's checks: a command or a query. */
@FunctionalInterface
public interface CustomCheck {
    /** Evaluates the check once. An exception means that it could not be evaluated. */
    CheckResult evaluate() throws Exception;

    /** Evaluates the check at the end of the experiment, given the result with which it passed before the fault. */
    default CheckResult evaluateAtEnd(CheckResult before) throws Exception {
        return evaluate();
    }

    /**
     * The result of one evaluation.
     *
     * @param verdict HELD if it passed, BROKEN if it failed, VOID if it shows neither
     * @param seen the exit code or the value, for display
     * @param age how old its data was when the evaluation began
     * @param series the labels of each series that a passing query returned
     */
    record CheckResult(Verdict verdict, String seen, Duration age, List<Map<String, String>> series) {
        public CheckResult(Verdict verdict, String seen) {
            this(verdict, seen, Duration.ZERO, List.of());
        }
    }
}
