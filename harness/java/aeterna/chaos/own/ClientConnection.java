package aeterna.chaos.own;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How a client connects to its Service.
 *
 * @param namespace the Service's namespace; empty if it is the stack's
 * @param tls empty for plain text
 * @param http2 whether an HTTP client uses HTTP/2
 * @param secretHeaders the headers whose values come from Secrets
 */
public record ClientConnection(
        Optional<String> namespace, Optional<ClientTls> tls, boolean http2, List<SecretHeader> secretHeaders) {
    static final ClientConnection PLAIN = new ClientConnection(Optional.empty(), Optional.empty(), false, List.of());

    public ClientConnection {
        secretHeaders = List.copyOf(secretHeaders);
    }

    /**
     * A header whose value comes from a Secret.
     *
     * @param prefix text before the value, such as {@code "Bearer "}
     */
    public record SecretHeader(String name, String prefix, SecretKeyRef value) {}

    Stream<SecretKeyRef> references() {
        return Stream.concat(
                tls.stream().flatMap(ClientTls::references),
                secretHeaders.stream().map(SecretHeader::value));
    }

    ClientConnection renamed(UnaryOperator<String> names) {
        return new ClientConnection(
                namespace,
                tls.map(settings -> settings.renamed(names)),
                http2,
                secretHeaders.stream()
                        .map(header -> new SecretHeader(
                                header.name(), header.prefix(), header.value().renamed(names)))
                        .toList());
    }
}
