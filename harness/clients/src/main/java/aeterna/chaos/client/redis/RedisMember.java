package aeterna.chaos.client.redis;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.client.IdleConnections;
import aeterna.chaos.client.Routes;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.client.TlsSockets;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** One Redis server or Sentinel, at the address that it advertises. */
final class RedisMember extends RedisEndpoint {
    private final Routes routes;
    private final Consumer<Connection> greeting;
    private final String unusedKey;
    private final HostAndPort service;

    /** The server behind the client's Service. */
    RedisMember(EndpointSpec client, int replicas) {
        super(client, replicas);
        routes = client.routes();
        greeting = connection -> {};
        unusedKey = "";
        service = HostAndPort.from(client.address());
    }

    private RedisMember(
            RedisMember other,
            HostAndPort address,
            Optional<Credentials> login,
            Consumer<Connection> greeting,
            String unusedKey) {
        super(other, address, login);
        routes = other.routes;
        service = other.service;
        this.greeting = greeting;
        this.unusedKey = unusedKey;
    }

    RedisMember peer(HostAndPort address) {
        return new RedisMember(this, address, login(), greeting, unusedKey);
    }

    RedisMember withLogin(Optional<Credentials> other) {
        return new RedisMember(this, advertised(), other, greeting, unusedKey);
    }

    /** @param first runs on each new connection */
    RedisMember greeting(Consumer<Connection> first) {
        return new RedisMember(this, advertised(), login(), first, unusedKey);
    }

    RedisMember withUnusedKey(String key) {
        return new RedisMember(this, advertised(), login(), greeting, key);
    }

    HostAndPort advertised() {
        return super.server();
    }

    @Override
    String unusedKey() {
        return unusedKey;
    }

    /** Redis advertises pod IP addresses by default. Certificates lack them, so applications verify a fixed name there. */
    @Override
    protected TlsSockets tlsForServer(TlsSockets configured) {
        var host = advertised().getHost();
        return advertised().equals(service) || TlsSockets.isAddress(host) ? configured : configured.forAdvertised(host);
    }

    @Override
    public HostAndPort server() {
        try {
            var route = routes.route(advertised().getHost(), advertised().getPort());
            return new HostAndPort(route.getHostString(), route.getPort());
        } catch (IOException noRoute) {
            throw new JedisConnectionException(noRoute.getMessage());
        }
    }

    @Override
    public Connection connect(Duration socketTimeout, Duration connect) {
        var connection = super.connect(socketTimeout, connect);
        try {
            greeting.accept(connection);
            return connection;
        } catch (JedisException refused) {
            IdleConnections.discard(connection);
            throw refused;
        }
    }

    /** Sends one command over a new connection. */
    Object ask(Protocol.Command command, Object... arguments) {
        return ask(timeout(), command, arguments);
    }

    Object ask(Duration socketTimeout, Protocol.Command command, Object... arguments) {
        try (var connection = connect(socketTimeout, Timeouts.CONNECT)) {
            return connection.executeCommand(new CommandArguments(command).addObjects(arguments));
        }
    }
}
