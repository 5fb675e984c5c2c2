package aeterna.chaos.probe;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A way in as it is taken from one place: clients, and the keys that they write, are called after both. */
record PlacedEndpoint(Endpoint endpoint, String place) implements Endpoint {
    @Override
    public ClientSession open(Op.Connection connection) throws Exception {
        return endpoint.open(connection);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws Exception {
        return endpoint.storedKeys(prefix);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency) throws Exception {
        return endpoint.storedKeys(prefix, wanted, concurrency);
    }

    @Override
    public EndpointTraits traits() {
        return endpoint.traits().inProbe();
    }

    @Override
    public String describe(ClientOperation operation) {
        return endpoint.describe(operation);
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return endpoint.lookup();
    }

    @Override
    public Reply ping() {
        return endpoint.ping();
    }

    @Override
    public String toString() {
        return endpoint + " from " + place;
    }
}
