package aeterna.chaos.client;

import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * A way into a stack of one's own with all that must be known to take it, logins included; probes get it as JSON.
 *
 * @param name as in reports
 * @param address host and port
 * @param dialogue the HTTP requests; for gRPC, the metadata, and the service name as the path; of no meaning to other protocols
 * @param login for PostgreSQL, and for Redis where it asks for one; there an empty user is the one that every server has
 * @param exchange what is sent and expected over plain TCP; of no meaning to other protocols
 * @param deadline the client's deadline: steady checks wait at least that long for an answer
 * @param transport TLS and the HTTP version
 */
public record EndpointSpec(
        String name,
        Protocol protocol,
        String address,
        Dialogue dialogue,
        Optional<SqlEndpoint.Login> login,
        TcpEndpoint.TcpExchange exchange,
        Duration deadline,
        Transport transport) {
    /** One in plain text. */
    public EndpointSpec(
            String name,
            Protocol protocol,
            String address,
            Dialogue dialogue,
            Optional<SqlEndpoint.Login> login,
            TcpEndpoint.TcpExchange exchange,
            Duration deadline) {
        this(name, protocol, address, dialogue, login, exchange, deadline, Transport.PLAIN);
    }

    /** One with the default timeouts, which sends nothing over plain TCP. */
    public EndpointSpec(
            String name, Protocol protocol, String address, Dialogue dialogue, Optional<SqlEndpoint.Login> login) {
        this(name, protocol, address, dialogue, login, TcpEndpoint.TcpExchange.GREETING, Timeouts.QUESTION);
    }

    /** What a client speaks. */
    public enum Protocol {
        HTTP,
        POSTGRES,
        REDIS,
        TCP,
        GRPC;

        /** As a stack's file has it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The same settings for another host and port. */
    public EndpointSpec at(String other) {
        return new EndpointSpec(name, protocol, other, dialogue, login, exchange, deadline, transport);
    }

    /** The way in, taken from where this process is. */
    public OwnEndpoint endpoint() {
        return switch (protocol) {
            case HTTP -> {
                var http = HttpTransport.of(transport);
                yield new TemplateEndpoint(name, http.url(address), dialogue, deadline, http);
            }
            case POSTGRES -> new SqlEndpoint(name, address, login.orElseThrow(), true, deadline, transport.tls());
            case REDIS -> new RedisEndpoint(name, address, login, deadline, transport.tls());
            case TCP -> new TcpEndpoint(name, address, exchange, deadline, transport.tls());
            case GRPC ->
                new GrpcEndpoint(name, address, dialogue.path().substring(1), dialogue.headers(), deadline, transport);
        };
    }

    /** Without the logins. */
    @Override
    public String toString() {
        return name + " (" + protocol + " " + address + ")";
    }
}
