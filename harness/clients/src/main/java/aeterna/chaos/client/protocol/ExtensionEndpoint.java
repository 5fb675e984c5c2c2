package aeterna.chaos.client.protocol;

import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.ForwardingEndpoint;
import aeterna.chaos.client.IdleConnections;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.client.MessageQueue;
import aeterna.chaos.client.Redaction;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.extension.LibraryConflict;
import aeterna.chaos.extension.Registry;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Gives an extension's endpoint what the built-in ones have: the client's name and deadline, and errors without credentials. */
public final class ExtensionEndpoint implements ForwardingEndpoint, CustomEndpoint {
    private final ClientProtocol protocol;
    private final EndpointSpec client;
    private final Redaction redaction;
    private final Endpoint delegate;

    /** Creates a client's endpoint, and wraps it if its protocol is an extension. */
    public static CustomEndpoint of(ClientProtocol protocol, EndpointSpec client) {
        return BuiltInProtocols.ALL.contains(protocol)
                ? (CustomEndpoint) protocol.endpoint(client)
                : new ExtensionEndpoint(protocol, client);
    }

    private ExtensionEndpoint(ClientProtocol protocol, EndpointSpec client) {
        this.protocol = protocol;
        this.client = client;
        redaction = new Redaction(client.secrets());
        try {
            delegate = redacted(() -> Objects.requireNonNull(protocol.endpoint(client), "it returned null"));
        } catch (IOException failed) {
            throw new Problem(
                    Registry.origin(protocol) + " cannot create the client '" + client.name() + "': "
                            + failed.getMessage(),
                    "Check the client's keys, and that the extension's libraries are on the class path.",
                    failed);
        }
    }

    @Override
    public Endpoint delegate() {
        return delegate;
    }

    @Override
    public ClientSession open(Op.Connection connection) throws IOException {
        var session = redacted(() -> delegate.open(connection));
        return new ClientSession() {
            @Override
            public Reply write(String key, Duration within) {
                return reply(() -> session.write(key, within));
            }

            @Override
            public Reply read(Duration within) {
                return reply(() -> session.read(within)).ofRead();
            }

            @Override
            public Reply readKey(String key, Duration within) {
                return reply(() -> session.readKey(key, within)).ofRead();
            }

            @Override
            public Optional<LocalPorts> localPorts() {
                return session.localPorts();
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        return redacted(() -> delegate.storedKeys(prefix));
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency)
            throws IOException {
        return redacted(() -> delegate.storedKeys(prefix, wanted, concurrency));
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return delegate.lookup().map(lookup -> keys -> redacted(() -> lookup.find(keys)));
    }

    @Override
    public Optional<MessageQueue> queue() {
        return delegate.queue().map(queue -> new RedactedQueue(queue, this));
    }

    @Override
    public Reply prove(String written, String neverWritten) {
        return delegate instanceof CustomEndpoint custom
                ? reply(() -> custom.prove(written, neverWritten))
                : CustomEndpoint.super.prove(written, neverWritten);
    }

    @Override
    public Optional<String> evictionRisk() throws IOException {
        return delegate instanceof CustomEndpoint custom ? redacted(custom::evictionRisk) : Optional.empty();
    }

    @Override
    public Optional<String> replicationRisk() throws IOException {
        return delegate instanceof CustomEndpoint custom ? redacted(custom::replicationRisk) : Optional.empty();
    }

    @Override
    public void deleteAll() throws IOException {
        if (delegate instanceof CustomEndpoint custom) {
            redacted(() -> {
                custom.deleteAll();
                return null;
            });
        }
    }

    @Override
    public void removeTestData() throws IOException {
        if (delegate instanceof CustomEndpoint custom) {
            redacted(() -> {
                custom.removeTestData();
                return null;
            });
        }
    }

    @Override
    public void release() {
        if (delegate instanceof AutoCloseable closeable) {
            IdleConnections.discard(closeable);
        }
    }

    @Override
    public Reply ping() {
        return reply(delegate::ping).ofRead();
    }

    @Override
    public EndpointTraits traits() {
        return protocol.features().contains(Feature.LIMITED_CONNECTIONS) ? EndpointTraits.DATABASE : delegate.traits();
    }

    @Override
    public Duration timeout() {
        return Timeouts.question(client.deadline());
    }

    private Reply reply(Callable<Reply> request) {
        try {
            return redaction.reply(redacted(request));
        } catch (IOException failed) {
            return Reply.unknown(failed.getMessage());
        }
    }

    /** The cause is dropped, because its message may contain a password. */
    <T> T redacted(Callable<T> call) throws IOException {
        try {
            return call.call();
        } catch (Exception | LinkageError failed) {
            if (failed instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            if (failed instanceof LinkageError conflict) {
                var problem = LibraryConflict.of(conflict);
                throw new IOException(redaction.of(problem.getMessage()) + ". " + problem.remedy());
            }
            throw new IOException(redaction.of(failed.getClass().getSimpleName() + ": " + failed.getMessage()));
        }
    }

    @Override
    public String toString() {
        return client.name();
    }
}
