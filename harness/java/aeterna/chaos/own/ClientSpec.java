package aeterna.chaos.own;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.TcpEndpoint.TcpExchange;
import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import aeterna.chaos.client.TemplateEndpoint.Write;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One entry of {@code clients} in a stack file.
 *
 * @param service the Service that the client connects to
 * @param port the number or name of the Service's port; empty if the Service has only one
 * @param path the HTTP path without its leading slash, the database name, or the gRPC service name; may be empty
 * @param write the HTTP write request; empty for other protocols and for a client that only reads
 * @param secret the Secret with the credentials
 * @param every the interval between requests, for each of the two streams: new connections and reused ones
 * @param place the position of the address in the stack file
 * @param deadline the timeout of a request
 * @param latencyLimit the latency above which a request is bad; at most the deadline
 * @param expected the expected response to an HTTP read
 * @param exchange the bytes that a TCP client sends and expects
 * @param credentials the keys to read from the Secret
 * @param connection its TLS settings, the headers from Secrets, and the namespace of the Service
 */
public record ClientSpec(
        String name,
        Protocol protocol,
        String service,
        String port,
        String path,
        Optional<Write> write,
        Map<String, String> headers,
        Optional<String> secret,
        Duration every,
        Yaml place,
        Duration deadline,
        Duration latencyLimit,
        ExpectedAnswer expected,
        TcpExchange exchange,
        ClientCredentials credentials,
        ClientConnection connection) {
    public ClientSpec {
        headers = Map.copyOf(headers);
    }

    /** A client with the default deadline that accepts any successful response. */
    public ClientSpec(
            String name,
            Protocol protocol,
            String service,
            String port,
            String path,
            Optional<Write> write,
            Map<String, String> headers,
            Optional<String> secret,
            Duration every,
            Yaml place) {
        this(
                name,
                protocol,
                service,
                port,
                path,
                write,
                headers,
                secret,
                every,
                place,
                Clients.DEFAULT_DEADLINE,
                Clients.DEFAULT_DEADLINE,
                ExpectedAnswer.SUCCESS,
                TcpExchange.GREETING,
                ClientCredentials.DEFAULT,
                ClientConnection.PLAIN);
    }

    /** The namespace of its Service. */
    public String namespace(String stackNamespace) {
        return connection.namespace().orElse(stackNamespace);
    }

    ServiceRef serviceRef() {
        return new ServiceRef(
                service, connection.namespace(), Optional.of(port).filter(stated -> !stated.isEmpty()), place);
    }

    /** All Secrets that it reads, as {@code NAME} or {@code NAMESPACE/NAME}. */
    public List<String> secrets() {
        return Stream.concat(secret.stream(), connection.references().map(SecretKeyRef::secret))
                .distinct()
                .toList();
    }

    /** A copy with other names for its Secrets. */
    ClientSpec withSecrets(UnaryOperator<String> names) {
        return new ClientSpec(
                name,
                protocol,
                service,
                port,
                path,
                write,
                headers,
                secret.map(names),
                every,
                place,
                deadline,
                latencyLimit,
                expected,
                exchange,
                credentials,
                connection.renamed(names));
    }

    ClientAdvice advice() {
        return new ClientAdvice(protocol, connection.tls().isPresent());
    }

    /** Whether the client can write values and read them back. */
    public boolean writes() {
        return write.isPresent() || protocol == Protocol.POSTGRES || protocol == Protocol.REDIS;
    }

    /** Its HTTP requests, with the given authentication headers added. */
    Dialogue dialogue(Map<String, String> login) {
        var all = new TreeMap<>(headers);
        // A server that has several certificates expects the same name in the handshake and in the request.
        if (Stream.concat(headers.keySet().stream(), login.keySet().stream()).noneMatch("Host"::equalsIgnoreCase)) {
            connection.tls().ifPresent(tls -> all.put("Host", tls.serverName()));
        }
        all.putAll(login);
        return new Dialogue("/" + path, write, all, expected);
    }
}
