package aeterna.chaos.workload;

import aeterna.chaos.model.Op.Outcome;
import java.time.Duration;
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

    /** Gives its connections back. */
    @Override
    default void close() {}

    /**
     * What came back.
     *
     * @param outcome OK, FAIL when it certainly had no effect, UNKNOWN otherwise
     * @param error what went wrong; empty when OK
     * @param instance who acknowledged it; empty when the answer does not say
     * @param timeline on which timeline; 0 when the answer does not say
     */
    record Answer(Outcome outcome, String error, String instance, int timeline) {
        /** Done by an instance on its timeline. */
        public static Answer ok(String instance, int timeline) {
            return new Answer(Outcome.OK, "", instance, timeline);
        }

        /** Done, and the answer does not name the instance. */
        public static Answer ok() {
            return ok("", 0);
        }

        /** Certainly without effect. */
        public static Answer fail(String error) {
            return new Answer(Outcome.FAIL, error, "", 0);
        }

        /** Done or not: it is not known. */
        public static Answer unknown(String error) {
            return new Answer(Outcome.UNKNOWN, error, "", 0);
        }

        /** This answer as the completed stage that a blocking connector returns. */
        public CompletionStage<Answer> now() {
            return CompletableFuture.completedFuture(this);
        }
    }
}
