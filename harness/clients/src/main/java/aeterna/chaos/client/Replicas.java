package aeterna.chaos.client;

import java.util.Map;

/** Direct access to the pods behind an endpoint's Service. Thread-safe. */
@FunctionalInterface
public interface Replicas extends AutoCloseable {
    /** The pods that are Ready and behind the Service now, by name. */
    Map<String, KeyLookup> ready() throws Exception;

    @Override
    default void close() {}
}
