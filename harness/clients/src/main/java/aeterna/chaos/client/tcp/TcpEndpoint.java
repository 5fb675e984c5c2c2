package aeterna.chaos.client.tcp;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.PromptSockets;
import aeterna.chaos.client.ReadOnlyEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.TlsSettings;
import aeterna.chaos.client.TlsSockets;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * A server of an unknown protocol. A request opens a connection and succeeds once the server sends something: the kernel accepts
 * connections for a frozen process too, and a proxy accepts and closes them when it has no backend.
 */
public final class TcpEndpoint extends ReadOnlyEndpoint {
    /** Whether a second exchange on a connection is valid depends on the protocol, so each gets a new one. */
    private static final EndpointTraits TRAITS = new EndpointTraits(
            EndpointTraits.DEFAULT.maxInFlight(),
            false,
            "proves only that new connections are answered, not that requests are served");

    private static final int LONGEST_ANSWER = 8192;
    private static final int QUOTED = 80;

    private final String host;
    private final int port;
    private final TcpExchange exchange;
    private final Optional<TlsSockets> tls;

    /** @param deadline the client's deadline: {@link #ping} waits at least that long */
    public TcpEndpoint(
            String name, String address, TcpExchange exchange, Duration deadline, Optional<TlsSettings> tls) {
        super(name, deadline);
        this.tls = tls.map(TlsSockets::new);
        var colon = address.lastIndexOf(':');
        host = address.substring(0, colon);
        port = Integer.parseInt(address.substring(colon + 1));
        this.exchange = exchange;
    }

    /**
     * What happens on each connection. Each character stands for one byte (ISO 8859-1), so binary protocols can be spoken too.
     *
     * @param send sent after connecting; empty for a server that speaks first
     * @param expect what the answer must contain; empty for any answer
     */
    public record TcpExchange(String send, String expect) {
        /** Sends nothing and accepts any greeting. */
        public static final TcpExchange GREETING = new TcpExchange("", "");
    }

    @Override
    public EndpointTraits traits() {
        return TRAITS;
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        // Each request closes its own connection.
        return session("tcp", this::request, () -> {});
    }

    @Override
    public String describe(ClientOperation operation) {
        return "TCP request";
    }

    private Reply request(Duration within) {
        var millis = Math.toIntExact(Math.max(1, within.toMillis()));
        try (var socket = new PromptSockets().createSocket()) {
            socket.connect(new InetSocketAddress(host, port), millis);
            socket.setSoTimeout(millis);
            try (var stream = tls.isPresent() ? tls.get().secure(socket) : socket) {
                stream.getOutputStream().write(exchange.send().getBytes(StandardCharsets.ISO_8859_1));
                return answer(stream, within);
            }
        } catch (IOException broken) {
            return Reply.fail(broken.getClass().getSimpleName() + ": " + broken.getMessage());
        }
    }

    private Reply answer(Socket socket, Duration within) throws IOException {
        var answer = new StringBuilder();
        var buffer = new byte[LONGEST_ANSWER];
        try {
            while (answer.length() < LONGEST_ANSWER) {
                var count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    break;
                }
                answer.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                if (answer.indexOf(exchange.expect()) >= 0) {
                    return Reply.ok("", 0);
                }
            }
        } catch (SocketTimeoutException silent) {
            if (answer.isEmpty()) {
                return Reply.fail("connected, but the server sent nothing within " + Words.of(within) + hint());
            }
        }
        return Reply.fail(
                answer.isEmpty()
                        ? "the server closed the connection without an answer" + hint()
                        : "expected '" + printable(exchange.expect()) + "', got '" + printable(answer.toString())
                                + "'");
    }

    private String hint() {
        return exchange.send().isEmpty()
                ? ". If it waits for the client to speak first, add send: with a request that it answers, or use an http client"
                : "";
    }

    private static String printable(String bytes) {
        return Words.shortened(bytes.replaceAll("[^ -~]", "."), QUOTED);
    }
}
