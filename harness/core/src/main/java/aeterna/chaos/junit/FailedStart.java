package aeterna.chaos.junit;

import aeterna.chaos.console.NoWorkflowCommands;
import aeterna.chaos.model.Problem;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/**
 * Explains once why a run cannot start, such as without Docker. Later tests fail in one line, and later classes as a whole. They are not
 * skipped, because a build that repeats its failed tests could then pass without them.
 *
 * @param store shared by the tests that need the same start
 */
record FailedStart(Store store) {
    /** Runs a step of the start, unless an earlier one has failed. */
    <T> T attempt(Supplier<T> step) {
        requireNone();
        try {
            return step.get();
        } catch (Problem problem) {
            store.put(FailedStart.class, problem);
            throw new NotStarted(problem.getMessage() + "\n  " + problem.remedy(), problem);
        }
    }

    void requireNone() {
        var earlier = store.get(FailedStart.class, Problem.class);
        if (earlier != null) {
            throw new NotStarted("not run: see the first error", earlier);
        }
    }

    /** Has no stack trace and no cause, which build tools would print. JUnit wraps any other type from a parameter resolver. */
    static final class NotStarted extends ParameterResolutionException {
        private static final long serialVersionUID = 1L;

        private final Problem problem;

        private NotStarted(String message, Problem problem) {
            super(NoWorkflowCommands.escape(message));
            this.problem = problem;
            setStackTrace(new StackTraceElement[0]);
        }

        Problem problem() {
            return problem;
        }
    }
}
