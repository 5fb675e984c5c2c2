package aeterna.chaos.client.stream;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.ReadOnlyEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.client.http.HttpTransport;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.UUID;
import java.util.function.BiFunction;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/** A server that sends messages over a held connection. A request waits for the next message, so its latency is the silence. */
final class StreamEndpoint extends ReadOnlyEndpoint {
    private static final String DONE = "the client closed the connection";

    private final EndpointSpec client;

    private final String expected;
    private final BiFunction<OkHttpClient, Request, MessageStream> streams;
    private final HttpTransport transport;
    private final Request handshake;

    /** @param expected a template of the text that a message must contain */
    StreamEndpoint(EndpointSpec client, String expected, BiFunction<OkHttpClient, Request, MessageStream> streams) {
        super(client.name(), client.deadline());
        this.client = client;
        this.expected = expected;
        this.streams = streams;
        transport = HttpTransport.of(client, false);
        var request =
                new Request.Builder().url(transport.url(client.address()) + "/" + Placeholder.fill(client.path(), ""));
        HttpTransport.headers(client).forEach(request::header);
        handshake = request.build();
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return new StreamSession(connection);
    }

    @Override
    public String describe(ClientOperation any) {
        return transport.redaction().of("RECEIVE " + handshake.url().encodedPath());
    }

    @Override
    public EndpointTraits traits() {
        return new EndpointTraits(
                EndpointTraits.DEFAULT.maxInFlight(), true, "does not check for missed messages", true);
    }

    private final class StreamSession implements ClientSession {
        private final HttpOnce owner = new HttpOnce(Op.Connection.NEW, transport);
        private final OkHttpClient http = owner.streaming(client.deadline());
        private final Op.Connection connection;
        private MessageStream held = streams.apply(http, handshake);

        StreamSession(Op.Connection connection) {
            this.connection = connection;
        }

        @Override
        public Reply write(String key, Duration within) {
            throw new IllegalStateException(client.name() + " cannot write");
        }

        @Override
        public Reply read(Duration within) {
            return transport.redaction().reply(connection == Op.Connection.NEW ? onNew(within) : onHeld(within));
        }

        private Reply onNew(Duration within) {
            var stream = streams.apply(http, handshake);
            try {
                return await(stream, within);
            } finally {
                stream.close(DONE);
            }
        }

        private Reply onHeld(Duration within) {
            MessageStream stream;
            synchronized (this) {
                if (held.hasEnded()) {
                    // The next request reports a disconnect: none may have been waiting, or only one that is past its
                    // deadline.
                    var disconnect = held.disconnect();
                    held = streams.apply(http, handshake);
                    if (disconnect.isPresent()) {
                        return disconnect.get();
                    }
                }
                stream = held;
            }
            return await(stream, within);
        }

        private Reply await(MessageStream stream, Duration within) {
            var key = UUID.randomUUID().toString().replace("-", "");
            return stream.await(key, Placeholder.fill(expected, key), within);
        }

        @Override
        public synchronized void close() {
            held.close(DONE);
            owner.close();
        }
    }
}
