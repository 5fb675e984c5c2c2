package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** An endpoint that passes its requests to another. */
public interface ForwardingEndpoint extends Endpoint {
    Endpoint delegate();

    @Override
    default ClientSession open(Op.Connection connection) throws Exception {
        return delegate().open(connection);
    }

    @Override
    default Map<String, Integer> storedKeys(String prefix) throws Exception {
        return delegate().storedKeys(prefix);
    }

    @Override
    default Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency) throws Exception {
        return delegate().storedKeys(prefix, wanted, concurrency);
    }

    @Override
    default String describe(ClientOperation operation) {
        return delegate().describe(operation);
    }

    @Override
    default Optional<KeyLookup> lookup() {
        return delegate().lookup();
    }

    @Override
    default Optional<RegisterStore> registers() {
        return delegate().registers();
    }

    @Override
    default Optional<TransactionStore> transactions() {
        return delegate().transactions();
    }

    @Override
    default Optional<MessageQueue> queue() {
        return delegate().queue();
    }

    @Override
    default Optional<ApiCalls> apiCalls() {
        return delegate().apiCalls();
    }

    @Override
    default EndpointTraits traits() {
        return delegate().traits();
    }

    @Override
    default Reply ping() {
        return delegate().ping();
    }

    @Override
    default boolean keepsKeys() {
        return delegate().keepsKeys();
    }

    @Override
    default void forget(String prefix) {
        delegate().forget(prefix);
    }

    @Override
    default Optional<SavedValues> savedValues() {
        return delegate().savedValues();
    }
}
