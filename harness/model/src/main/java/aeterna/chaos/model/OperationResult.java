package aeterna.chaos.model;

/**
 * How one generated request of an API's operation fared in one pass.
 *
 * @param operation such as {@code GET /orders/{id}}
 * @param variant such as {@code with its optional fields}; empty for the plainest request
 * @param text the last error, or why it was not called; empty if it worked
 */
public record OperationResult(String operation, String variant, CallOutcome outcome, String text) {

    /** When a client called the operations. */
    public enum CallPass {
        /** Only the requests that worked every time in this pass are sent in later ones. */
        BEFORE_FAULT,
        BEFORE_REMOVAL,
        AT_END
    }

    /** After the fault, a request has worked if any of its tries has. */
    public enum CallOutcome {
        WORKED,
        /** No answer, a server error, or a missing route. */
        FAILED,
        /** A successful answer that lacks a field that it must have, or that shows another value. */
        WRONG,
        /** Any other 4xx. The client's earlier requests may explain it, as with a unique constraint. */
        REFUSED,
        /** The answer lacks an optional field, or shows another state. Other data or time may explain both. */
        DIFFERED,
        /** It was not sent, or met a rate limit. It proves nothing. */
        NOT_EXERCISED,
        /** The pass ended before it had enough tries. */
        UNDECIDED;

        /** Whether nothing but a defect explains it. */
        public boolean isDefect() {
            return this == FAILED || this == WRONG;
        }
    }

    /** Whether it is about the same request. */
    public boolean sameRequest(OperationResult other) {
        return operation.equals(other.operation) && variant.equals(other.variant);
    }
}
