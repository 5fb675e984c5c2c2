package aeterna.chaos.workload;

import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.Op.ReadResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends one client's requests to the stack, in any protocol. Thread-safe.
 *
 * <p>Each request has its own thread, so {@link #send} may block. The request counts as in flight until the returned stage completes,
 * which must not happen before it has released its connection and its server session. Implementations must not retry, follow redirects or
 * fall back to another address.
 */
@FunctionalInterface
public interface Connector extends AutoCloseable {
    /**
     * Sends one request.
     *
     * @param key the key to write or read
     * @param deadline the request timeout; a request that is never released permanently uses one of the client's in-flight slots
     * @return the response; a failed stage or an exception counts as UNKNOWN
     */
    CompletionStage<Answer> send(String key, Duration deadline) throws Exception;

    /** Passes keys of earlier experiments to the readers of this writer's keys, if it has any. */
    default void shareOldKeys(List<String> keys) {}

    /** As {@link aeterna.chaos.client.ClientSession#endBaseline}. */
    default void endBaseline(ClientNotices notices) {}

    /** As {@link aeterna.chaos.client.ClientSession#localPorts}. */
    default Optional<LocalPorts> localPorts() {
        return Optional.empty();
    }

    /** Closes the connections. */
    @Override
    default void close() {}

    /**
     * The response to a request.
     *
     * @param outcome OK, FAIL if the request certainly had no effect, otherwise UNKNOWN
     * @param error the error message; empty for OK
     * @param instance the instance that responded; empty if unknown
     * @param timeline its PostgreSQL timeline; 0 if unknown
     * @param readResult what a read of an acknowledged key returned
     * @param key the key that was read instead of the request's own; otherwise empty
     * @param disconnect how the held connection ended, if this failure reports that
     */
    record Answer(
            Outcome outcome,
            String error,
            String instance,
            int timeline,
            ReadResult readResult,
            String key,
            Optional<Disconnect> disconnect) {
        public Answer(Outcome outcome, String error, String instance, int timeline, ReadResult readResult, String key) {
            this(outcome, error, instance, timeline, readResult, key, Optional.empty());
        }

        /** The response to a request that is no checked read. */
        public Answer(Outcome outcome, String error, String instance, int timeline) {
            this(outcome, error, instance, timeline, ReadResult.UNCHECKED, "");
        }

        /** A success from a known instance and timeline. */
        public static Answer ok(String instance, int timeline) {
            return new Answer(Outcome.OK, "", instance, timeline);
        }

        /** A success from an unknown instance. */
        public static Answer ok() {
            return ok("", 0);
        }

        /** A failure that certainly had no effect. */
        public static Answer fail(String error) {
            return new Answer(Outcome.FAIL, error, "", 0);
        }

        /** A failure that may have had an effect. */
        public static Answer unknown(String error) {
            return new Answer(Outcome.UNKNOWN, error, "", 0);
        }

        /** This answer as the completed stage that a blocking connector returns. */
        public CompletionStage<Answer> now() {
            return CompletableFuture.completedFuture(this);
        }
    }
}
