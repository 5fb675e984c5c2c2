package aeterna.chaos.client;

import aeterna.chaos.model.KeyOp.KeyOutcome;

/**
 * The result of a {@link RegisterRequest}.
 *
 * @param value what a successful read returned; otherwise 0
 * @param error empty unless the outcome is FAIL or UNKNOWN
 */
public record RegisterReply(KeyOutcome outcome, long value, String error) {
    /** A successful read. */
    public static RegisterReply read(long value) {
        return new RegisterReply(KeyOutcome.OK, value, "");
    }

    /** A write or compare-and-set that the store decided. */
    public static RegisterReply stored(boolean stored) {
        return new RegisterReply(stored ? KeyOutcome.OK : KeyOutcome.MISMATCH, 0, "");
    }

    /** The result of a write, or of any request that failed. */
    public static RegisterReply of(Reply reply) {
        var outcome = switch (reply.outcome()) {
            case OK -> KeyOutcome.OK;
            case FAIL -> KeyOutcome.FAIL;
            default -> KeyOutcome.UNKNOWN;
        };
        return new RegisterReply(outcome, 0, reply.error());
    }

    /** Whether the store gave a definite answer. */
    public boolean answered() {
        return outcome == KeyOutcome.OK || outcome == KeyOutcome.MISMATCH;
    }
}
