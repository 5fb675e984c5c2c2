package aeterna.chaos.client.redis;

import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.client.Timeouts;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Asks Sentinel for the primary.
 *
 * @param master the name under which the Sentinels monitor the primary
 * @param login the Sentinels' own; without it, they get that of the servers if they demand one
 */
record SentinelDiscovery(RedisMember seed, String master, Optional<Credentials> login) implements RedisDiscovery {
    private static final Pattern LOGIN_REFUSED =
            Pattern.compile("NOAUTH|WRONGPASS|ERR (AUTH|invalid password|Client sent AUTH)");

    @Override
    public SlotOwners discover() {
        return accordingTo(seed, seed.timeout());
    }

    private SlotOwners accordingTo(RedisMember sentinel, Duration socketTimeout) {
        var address = BuilderFactory.STRING_LIST.build(ask(sentinel, socketTimeout, "get-master-addr-by-name"));
        if (address == null || address.size() != 2) {
            throw new JedisDataException("Sentinel monitors no master named '" + master + "'");
        }
        return new SlotOwners(List.of(
                new SlotRange(0, SLOTS - 1, new HostAndPort(address.get(0), Integer.parseInt(address.get(1))))));
    }

    @Override
    public void requireSettled(SlotOwners owners) {
        if (opinion(seed, seed.timeout())
                .filter(named -> differs(named, owners))
                .isPresent()) {
            throw new JedisException("Sentinel now names another primary");
        }
        // A peer that has just gone is not marked as down yet. All such peers together cost one short timeout.
        var opinions = new LinkedHashMap<HostAndPort, CompletableFuture<Optional<HostAndPort>>>();
        for (var peer : peers()) {
            opinions.put(
                    peer,
                    CompletableFuture.supplyAsync(
                            () -> opinion(seed.peer(peer), Timeouts.QUESTION), RedisRouter::inBackground));
        }
        opinions.forEach((peer, opinion) -> {
            if (opinion.join().filter(named -> differs(named, owners)).isPresent()) {
                throw new JedisException("the Sentinel " + peer + " names another primary");
            }
        });
    }

    /** Sentinel never forgets a peer, so its list includes every pod that was replaced. It marks them as down. */
    private List<HostAndPort> peers() {
        return ((List<?>) ask(seed, seed.timeout(), "sentinels"))
                .stream()
                        .map(BuilderFactory.STRING_MAP::build)
                        .filter(peer -> !peer.getOrDefault("flags", "").contains("s_down"))
                        .map(peer -> new HostAndPort(peer.get("ip"), Integer.parseInt(peer.get("port"))))
                        .toList();
    }

    /** The primary that a Sentinel names; empty if it does not answer. */
    private Optional<HostAndPort> opinion(RedisMember sentinel, Duration socketTimeout) {
        try {
            return Optional.of(accordingTo(sentinel, socketTimeout).of(""));
        } catch (JedisException gone) {
            return Optional.empty();
        }
    }

    private boolean differs(HostAndPort named, SlotOwners owners) {
        if (named.equals(owners.of(""))) {
            return false;
        }
        // One Sentinel may know the primary by its name, and another by its IP address.
        var instance = primary(named).ping().instance();
        return instance.isEmpty()
                || !instance.equals(primary(owners.of("")).ping().instance());
    }

    /**
     * Sentinels often have no password although their servers have one, and then they refuse AUTH. One Sentinel's demand for a login says
     * nothing about the next: a former peer's address may now belong to another deployment.
     */
    private Object ask(RedisMember sentinel, Duration socketTimeout, String question) {
        try {
            return sentinel.withLogin(login).ask(socketTimeout, Protocol.Command.SENTINEL, question, master);
        } catch (JedisDataException refused) {
            if (login.isPresent() || seed.login().isEmpty() || !(refused instanceof JedisAccessControlException)) {
                throw explained(refused);
            }
        }
        try {
            return sentinel.ask(socketTimeout, Protocol.Command.SENTINEL, question, master);
        } catch (JedisDataException refused) {
            throw explained(refused);
        }
    }

    /** A server refuses a login in the same words, but needs another remedy. */
    private static JedisDataException explained(JedisDataException refused) {
        return LOGIN_REFUSED.matcher(refused.getMessage()).lookingAt()
                ? new JedisDataException("Sentinel refused the login: " + refused.getMessage())
                : refused;
    }

    @Override
    public RedisMember primary(HostAndPort address) {
        return seed.peer(address).greeting(SentinelDiscovery::requirePrimary);
    }

    /** A former primary would still answer reads. */
    private static void requirePrimary(Connection server) {
        try {
            var role = (List<?>) server.executeCommand(Protocol.Command.ROLE);
            if (!BuilderFactory.STRING.build(role.get(0)).equals("master")) {
                throw new JedisException("the server that Sentinel named is not a primary");
            }
        } catch (JedisDataException forbidden) {
            // An ACL may forbid ROLE. A replica still refuses writes and read-backs.
        }
    }
}
