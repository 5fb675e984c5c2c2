package aeterna.chaos.client;

import java.util.Map;

/** A copy of a store, restored as of a point in time. Closing it deletes the copy. */
public interface RestoredCopy extends AutoCloseable {
    /** The written keys with this prefix, each with its number of copies. */
    Map<String, Integer> kept(String prefix);

    @Override
    void close();
}
