package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A way into the stack that applications take: what they write there must be there afterwards. Its {@code toString} is
 * its name in reports, such as {@code api}. Thread-safe.
 */
@SuppressWarnings("deprecation") // Programs of the first release name it so.
public interface Endpoint extends Entrance {
    /**
     * Makes a place for writes ready and opens a session; connects to nothing that could not be connected to later.
     *
     * @param connection whether each request connects anew or goes over connections that earlier ones used
     * @throws Exception when the place for writes cannot be made
     */
    @Override
    ClientSession open(Op.Connection connection) throws Exception;

    /**
     * Every written key that begins with the prefix and how often it is there, read from where it must be.
     *
     * @throws Exception when it could not be read
     */
    Map<String, Integer> storedKeys(String prefix) throws Exception;

    /**
     * Like {@link #storedKeys(String)}, with hints for an endpoint that needs one request for each key.
     *
     * @param wanted the keys that matter; the result may contain others
     * @param concurrency the most requests to have in flight
     */
    default Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency) throws Exception {
        return storedKeys(prefix);
    }

    /** What its protocol means for its clients. */
    default EndpointTraits traits() {
        return EndpointTraits.DEFAULT;
    }

    /** Asks one harmless question over a new connection; the answer says whether this way is open. */
    Reply ping();
}
