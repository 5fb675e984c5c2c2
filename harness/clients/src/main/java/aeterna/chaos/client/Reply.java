package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.Op.ReadResult;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The result of a request.
 *
 * @param outcome OK; FAIL if the request certainly had no effect; otherwise UNKNOWN
 * @param error the error in one line; empty if OK
 * @param instance the database instance that served the request; empty if unknown
 * @param timeline the instance's timeline; 0 if unknown
 * @param readResult what {@link ClientSession#readKey} returned
 * @param disconnect how the held connection ended, if this failure reports that
 */
@API(status = STABLE)
public record Reply(
        Outcome outcome,
        String error,
        String instance,
        int timeline,
        ReadResult readResult,
        @API(status = INTERNAL) Optional<Disconnect> disconnect) {
    @API(status = INTERNAL)
    public Reply {}

    /** A result that reports no disconnect. */
    public Reply(Outcome outcome, String error, String instance, int timeline, ReadResult readResult) {
        this(outcome, error, instance, timeline, readResult, Optional.empty());
    }

    /** The result of a request that is not a checked read. */
    public Reply(Outcome outcome, String error, String instance, int timeline) {
        this(outcome, error, instance, timeline, ReadResult.UNCHECKED);
    }

    /** A read that returned the key's record, or else a definite "not found". */
    public static Reply found(boolean found) {
        return ok("", 0).withFound(found);
    }

    /** A read that returned another key's record. A response that is not a record is a {@link #fail failure}. */
    public static Reply wrong(String error) {
        return new Reply(Outcome.FAIL, oneLine(error), "", 0, ReadResult.WRONG);
    }

    /** As {@link #found}, for a successful reply that names its instance. Any other reply is unchanged. */
    public Reply withFound(boolean found) {
        return outcome == Outcome.OK
                ? new Reply(outcome, error, instance, timeline, found ? ReadResult.FOUND : ReadResult.ABSENT)
                : this;
    }

    /**
     * As {@link #withFound}, for a store whose records have their key as their value.
     *
     * @param value what the read returned; null for "not found"
     */
    @API(status = INTERNAL)
    public Reply withValue(String key, String value) {
        if (outcome != Outcome.OK || value == null || value.equals(key)) {
            return withFound(value != null);
        }
        return Placeholder.ANY_ID.matcher(value).matches()
                ? wrong("the record of " + value)
                : fail("the answer is not a record that was written");
    }

    /** The same result with another error text. */
    @API(status = INTERNAL)
    public Reply withError(String other) {
        return new Reply(outcome, other, instance, timeline, readResult, disconnect);
    }

    /** A request that succeeded. */
    public static Reply ok(String instance, int timeline) {
        return new Reply(Outcome.OK, "", instance, timeline);
    }

    /** A request that failed and certainly had no effect. */
    public static Reply fail(String error) {
        return new Reply(Outcome.FAIL, oneLine(error), "", 0);
    }

    /** The failure that reports the end of a held connection. */
    @API(status = INTERNAL)
    public static Reply disconnected(Disconnect kind, String cause) {
        return new Reply(Outcome.FAIL, oneLine(kind.error(cause)), "", 0, ReadResult.UNCHECKED, Optional.of(kind));
    }

    /** A request that may or may not have taken effect, such as after a timeout. */
    public static Reply unknown(String error) {
        return new Reply(Outcome.UNKNOWN, oneLine(error), "", 0);
    }

    /** This result for a read: UNKNOWN becomes FAIL, because a read has no effect. */
    public Reply ofRead() {
        return outcome == Outcome.UNKNOWN ? fail(error) : this;
    }

    @API(status = INTERNAL)
    public static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
