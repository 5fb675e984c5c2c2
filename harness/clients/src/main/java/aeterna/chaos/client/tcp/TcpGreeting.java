package aeterna.chaos.client.tcp;

import aeterna.chaos.client.ClientDraft;
import java.util.List;
import java.util.Optional;

/**
 * A request that makes a server of some protocol respond and changes nothing, for the {@code tcp} clients that {@code init} writes.
 *
 * @param send one character for each byte; empty if the server sends first
 * @param expect what only a working server answers
 */
public record TcpGreeting(String protocol, String send, String expect) {
    public static final String REPLICA = "the Service may route to a replica, so this client does not write";
    public static final String NO_SECRET = "no Secret or ConfigMap with the password was found";

    /** A TLS 1.2 ClientHello with two cipher suites. A server responds with a ServerHello or an alert. */
    static final TcpGreeting TLS = new TcpGreeting(
            "TLS",
            "\026\3\1\0\057\1\0\0\053\3\3" + "aeterna-chaos-tls-client-hello--" + "\0\0\4\300\057\300\053\1\0",
            "\3");

    /** A StartupMessage. A server that accepts sessions asks for a login, and one that is starting or stopping sends an error. */
    public static final TcpGreeting POSTGRES =
            new TcpGreeting("PostgreSQL", "\0\0\0\027\0\3\0\0user\0postgres\0\0", "R\0\0\0");

    public static final TcpGreeting REDIS = new TcpGreeting("Redis", "PING\r\n", "+PONG");
    public static final TcpGreeting REDIS_WITH_LOGIN = new TcpGreeting("Redis", "PING\r\n", "NOAUTH");

    /** The answer is the method Connection.Start. */
    public static final TcpGreeting AMQP = new TcpGreeting("AMQP", "AMQP\0\0\011\1", "\0\012\0\012");

    /** A {@code tcp} client, with the reason why no client of the protocol itself is proposed. */
    public ClientDraft draft(String address, String reason) {
        var draft = ClientDraft.of(new TcpProtocol(), address)
                .matchedBy(ClientDraft.PortMatch.KNOWN_GREETING)
                .guessed("checks only that " + protocol + " responds; " + reason);
        return (send.isEmpty() ? draft : draft.with("send", send)).with("expect", expect);
    }

    /** @param words the names and numbers of a port */
    static Optional<TcpGreeting> of(List<String> words) {
        return words.stream()
                .flatMap(word -> Optional.ofNullable(named(word)).stream())
                .findFirst();
    }

    private static TcpGreeting named(String word) {
        return switch (word) {
            case "memcache", "memcached", "11211" -> new TcpGreeting("Memcached", "version\r\n", "VERSION");

            case "2181" -> new TcpGreeting("ZooKeeper", "srvr", "Mode:");

            case "4222" -> new TcpGreeting("NATS", "", "INFO");
            case "smtp", "25", "587" -> new TcpGreeting("SMTP", "", "220");
            case "ssh", "22" -> new TcpGreeting("SSH", "", "SSH-");
            default -> null;
        };
    }
}
