package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Map;
import org.apiguardian.api.API;

/** A copy of a store, restored as of a point in time. Closing it deletes the copy. */
@API(status = STABLE)
public interface RestoredCopy extends AutoCloseable {
    /** The written keys with this prefix, each with its number of copies. */
    Map<String, Integer> kept(String prefix);

    @Override
    void close();
}
