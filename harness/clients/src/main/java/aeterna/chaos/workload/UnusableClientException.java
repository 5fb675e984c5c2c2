package aeterna.chaos.workload;

import aeterna.chaos.model.Problem;

/** A client has tried its operations, and cannot do what the stack file asks of it. */
public final class UnusableClientException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnusableClientException(Problem problem) {
        super(problem.getMessage(), problem);
    }

    public Problem problem() {
        return (Problem) getCause();
    }
}
