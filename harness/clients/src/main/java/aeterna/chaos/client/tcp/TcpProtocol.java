package aeterna.chaos.client.tcp;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.tcp.TcpEndpoint.TcpExchange;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code tcp}: one exchange of bytes on each connection. {@code init} falls back to it for any port. */
public record TcpProtocol() implements ClientProtocol {
    private static final Key<String> SEND =
            bytes("send", "The bytes to send after connecting. Omit it if the server sends first.");
    private static final Key<String> EXPECT = bytes("expect", "Text that the response must contain.");

    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT`. The client checks only that the server responds on a new connection.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.TLS, Feature.RAW);
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(SEND, EXPECT);
    }

    /** The bytes could be any command. */
    @Override
    public boolean mayChangeData(Arguments client) {
        return !exchange(client).send().isEmpty();
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        return new TcpEndpoint(
                client.name(), client.address(), exchange(client.read(keys())), client.deadline(), client.tls());
    }

    public static TcpExchange exchange(Arguments client) {
        return new TcpExchange(client.find(SEND).orElse(""), client.find(EXPECT).orElse(""));
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        var known = TcpGreeting.of(port.words());
        if (known.isPresent()) {
            var reason = "there is no " + known.get().protocol() + " client";
            return Optional.of(port.withTlsIfNeeded(known.get().draft(port.address(), reason)));
        }
        if (port.tls()) {
            return Optional.of(TcpGreeting.TLS
                    .draft(port.address(), "the protocol inside it is unknown")
                    .matchedBy(PortMatch.TLS_ONLY));
        }
        // Few servers send first, but most answer a request that they do not understand.
        return Optional.of(ClientDraft.of(this, port.address())
                .with(SEND.name(), "OPTIONS / HTTP/1.0\r\n\r\n")
                .guessed("the server answers this, if only with an error")
                .blockedBy("its protocol is unknown. Use http, or set 'send' to a request that the server answers")
                .matchedBy(PortMatch.UNKNOWN));
    }

    private static Key<String> bytes(String key, String description) {
        var type = ValueType.text().checkedFirst(value -> {
            if (!value.isText() || value.text().chars().anyMatch(character -> character > 0xFF)) {
                throw value.problem(
                        "'" + key + "' of a tcp client must be text with one byte for each character",
                        "Write it in double quotes, with \\xNN for other bytes, such as \"PING\\r\\n\".");
            }
        });
        return Key.optional(key, type, description);
    }
}
