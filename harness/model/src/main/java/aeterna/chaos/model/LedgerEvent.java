package aeterna.chaos.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Evidence about writes, beside the operations and their read-back. These entries are new in format 5. */
public sealed interface LedgerEvent extends Entry {
    /** A write was acknowledged or refused after its deadline. It remains a bad request, but the store is bound by its answer. */
    record AnsweredLate(long at, String client, String key, Op.Outcome outcome, String instance, int timeline)
            implements LedgerEvent {}

    /**
     * The acknowledged writes that the read-back found but one replica lacks. It supersedes earlier entries for that client and pod.
     *
     * @param pod the replica's name; empty for a sample through new connections
     * @param missing the keys that it answered "not found" for
     */
    record ReplicaRead(long at, String client, String pod, ReplicaState state, List<String> missing)
            implements LedgerEvent {
        public ReplicaRead {
            missing = List.copyOf(missing);
        }
    }

    /**
     * A consumer subscribed to an endpoint's queue.
     *
     * @param delay how long after its acknowledgement a message is due: the consumer itself may delay it by its lag and a timeout
     * @param confirmed whether a successful send means that the broker has the message
     */
    record ConsumerBegan(long at, String endpoint, Duration delay, boolean confirmed) implements LedgerEvent {}

    /** A consumer began to fail. It keeps trying. */
    record ConsumerFailed(long at, String endpoint, String error) implements LedgerEvent {}

    /**
     * A consumer received a message. Its entries are in the order of delivery.
     *
     * @param offset negative if the broker does not number its messages
     * @param redelivered whether the broker flagged it as possibly delivered before
     * @param draining whether it came in the final drain
     */
    record Delivered(
            long at, String endpoint, String key, int partition, long offset, boolean redelivered, boolean draining)
            implements LedgerEvent {
        /** Its partition and offset, as text. */
        public String position() {
            return (offset < 0 ? "" : "offset " + offset + " of ") + "partition " + partition;
        }
    }

    /** After the writers stopped, a consumer reached the end of its queue. */
    record QueueDrained(long at, String endpoint) implements LedgerEvent {}

    /**
     * The check of keys that a client wrote in earlier experiments. It supersedes earlier entries for that client.
     *
     * @param overwritten whether they are the keys of {@link KeyOp.KeyWorkload#OVERWRITE}
     * @param sampled how many keys were to be read
     * @param unread how many of them have no final result
     * @param wrong one line for each key that is lost or reverted
     * @param total how many keys the ledger had for that client
     * @param rollback the number of the change's rollback that it preceded, from 1. Such a check includes keys of the same experiment,
     *     and supersedes only entries with its number
     */
    record OldKeysRead(
            long at,
            String client,
            boolean overwritten,
            int sampled,
            int unread,
            List<String> wrong,
            int total,
            int rollback,
            Optional<OldLoss> loss)
            implements LedgerEvent {
        public OldKeysRead {
            wrong = List.copyOf(wrong);
        }
    }

    /**
     * What the wrong keys of an {@link OldKeysRead} have in common.
     *
     * @param oldest when the oldest of them was acknowledged
     * @param likeExpiry whether all are missing, and older than every key that was found
     * @param partialSince the first experiment since which no check has read every key; empty if the previous check did
     */
    record OldLoss(long oldest, boolean likeExpiry, String partialSince) {}

    /** How many acknowledged writes a HELD experiment read back. New in format 7. */
    record WritesFound(long at, long count) implements LedgerEvent {}

    /** What a client found out after the baseline, besides the results of its requests. New in format 7. */
    record ClientNoticed(long at, String endpoint, Notice kind, String text) implements LedgerEvent {}

    /**
     * A client called the operations of its OpenAPI document. New in format 10.
     *
     * @param dropped the operations and fields that the release's document no longer has
     */
    record OperationsCalled(
            long at,
            ClientOrigin origin,
            OperationResult.CallPass pass,
            List<OperationResult> results,
            List<String> dropped)
            implements LedgerEvent {
        public OperationsCalled {
            results = List.copyOf(results);
            dropped = List.copyOf(dropped);
        }

        /** The first request that kept failing. */
        public Optional<OperationResult> firstFailure() {
            return results.stream()
                    .filter(result -> result.outcome().isDefect())
                    .findFirst();
        }
    }

    /**
     * Spot checks of a release met a failing operation. New in format 10.
     *
     * @param atMost how long the failure may have lasted since the first interruption began, if it has ended
     */
    record OperationInterrupted(long at, OperationResult failure, Duration atMost, Duration limit)
            implements LedgerEvent {}

    /** The subject of a {@link ClientNoticed}. */
    enum Notice {
        /** The client's own requests cannot work. The text has the remedy. */
        MISTAKE,
        /** The server rejected a session. */
        SESSION_ENDED,
        /** An answer lacks what all answers had before the fault. The text shows both. */
        ANSWER_CHANGED,
        /** This and the following kinds are new in format 8. */
        FIELDS_NOT_COMPARED,
        IDS_REUSED,
        /** A login that was sent only to measure it. */
        LOGIN_SUCCEEDED,
        LOGIN_FAILED,
        LOGIN_RATE_LIMITED,
        /** This and the following four kinds are new in format 9. The text has the fields and values, and supersedes earlier ones. */
        RECORDS_UNFINISHED,
        /** Several final states were accepted, or none was seen. */
        FINAL_STATE_UNCERTAIN,
        /** The text is the error for one of them. */
        RECORDS_UNREADABLE,
        /** From now on, the requests that fail get HTTP 429. */
        RATE_LIMITED,
        /** A request failed in another way, which ends that period. */
        FAILED_OTHERWISE,
        /** The text is a token or a cookie. It goes to the mask, and is never stored. */
        CREDENTIAL;

        /** Whether it is the result of a measured login. */
        public boolean isLogin() {
            return this == LOGIN_SUCCEEDED || this == LOGIN_FAILED || this == LOGIN_RATE_LIMITED;
        }

        /** Whether it begins or ends a period of HTTP 429. */
        public boolean isAboutRateLimit() {
            return this == RATE_LIMITED || this == FAILED_OTHERWISE;
        }

        /** Whether it belongs beside the verdict. */
        public boolean qualifiesVerdict() {
            return this == SESSION_ENDED
                    || this == FIELDS_NOT_COMPARED
                    || this == IDS_REUSED
                    || this == FINAL_STATE_UNCERTAIN;
        }
    }

    /** How far the read-back of a replica has come. */
    enum ReplicaState {
        /** The missing keys may still arrive. */
        CATCHING_UP,
        /** It has every key, or the missing ones have stopped arriving. */
        SETTLED,
        /** It is no longer Ready, so clients do not read from it. */
        NOT_READY,
        /** It answers lookups with errors. New in format 6. */
        UNREADABLE
    }
}
