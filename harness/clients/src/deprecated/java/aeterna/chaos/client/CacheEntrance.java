package aeterna.chaos.client;

import java.io.IOException;
import java.util.Map;

/** @deprecated use {@link CacheEndpoint} */
@Deprecated
public final class CacheEntrance extends CacheEndpoint {
    /** On a port of 127.0.0.1. */
    public CacheEntrance(String name, int port) {
        super(name, "127.0.0.1:" + port);
    }

    /** Use {@link #deleteAll}. */
    public void forget() throws IOException {
        deleteAll();
    }

    @Override
    public Map<String, Integer> kept(String prefix) throws IOException {
        return storedKeys(prefix);
    }
}
