package aeterna.chaos.client.redis;

import aeterna.chaos.client.CacheEndpoint;
import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.RedisRegisters;
import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.RegisterStore;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.redis.RedisDiscovery.SlotOwners;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/** Redis with Sentinel, or Redis Cluster. The client's Service only tells it where the primaries are. */
public final class RoutedRedisEndpoint implements CustomEndpoint {
    /** The prefix of keys that no client writes. */
    private static final String UNUSED = "unused:";

    private final AtomicLong reads = new AtomicLong();
    private final RedisMember seed;
    private final RedisDiscovery discovery;
    private final RedisRouter router;
    private final ClientStarts starts;

    /**
     * @param master the name of Sentinel's master; empty for Redis Cluster
     * @param replicas how many replicas must have a write before it counts as acknowledged
     */
    public RoutedRedisEndpoint(EndpointSpec client, Optional<String> master, int replicas, Timekeeper time) {
        seed = new RedisMember(client, replicas);
        discovery = master.isPresent()
                ? new SentinelDiscovery(seed, master.get(), client.sentinelCredentials())
                : new ClusterDiscovery(seed);
        router = new RedisRouter(discovery);
        starts = new ClientStarts(this::start, time);
    }

    /** The answer is dropped: a cut-off node's outdated view must not mislead the running clients. */
    private Reply start() {
        discovery.discover();
        return Reply.ok("", 0);
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return starts.before(connection, session(connection));
    }

    private ClientSession session(Op.Connection connection) {
        var sessions = router.new PrimaryLinks<ClientSession>(primary -> primary.open(connection));
        return new ClientSession() {
            @Override
            public Reply write(String key, Duration within) {
                return send(key, session -> session.write(key, within));
            }

            // The keys vary, so that the reads reach every shard.
            @Override
            public Reply read(Duration within) {
                return readKey(UNUSED + reads.incrementAndGet(), within);
            }

            @Override
            public Reply readKey(String key, Duration within) {
                return send(key, session -> session.readKey(key, within));
            }

            private Reply send(String key, Function<ClientSession, Reply> request) {
                var reply = sessions.send(key, request, Reply::error, Function.identity());
                if (discovery instanceof ClusterDiscovery) {
                    // Shards take turns in acknowledging writes, which must not pass for two leaders.
                    return new Reply(reply.outcome(), reply.error(), reply.instance(), 0, reply.readResult());
                }
                if (connection == Op.Connection.NEW) {
                    // A primary that Sentinel has replaced may go on without errors.
                    router.refreshInBackground();
                }
                return reply;
            }

            @Override
            public void close() {
                sessions.close();
            }
        };
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        var owners = settled();
        var keys = new TreeMap<String, Integer>();
        for (var address : owners.primaries()) {
            // No client can read a key that is left on another node than its slot's.
            primary(owners, address).storedKeys(prefix).keySet().stream()
                    .filter(key -> owners.of(key).equals(address))
                    .forEach(key -> keys.put(key, 1));
        }
        try {
            discovery.requireSettled(owners);
        } catch (JedisException changed) {
            throw new IOException(CacheEndpoint.said(changed), changed);
        }
        return keys;
    }

    @Override
    public void deleteAll() throws IOException {
        for (var address : settled().primaries()) {
            discovery.primary(address).deleteAll();
        }
    }

    @Override
    public Optional<String> evictionRisk() throws IOException {
        for (var address : settled().primaries()) {
            var risk = discovery.primary(address).evictionRisk();
            if (risk.isPresent()) {
                return Optional.of("at " + address + ", " + risk.get());
            }
        }
        return Optional.empty();
    }

    private SlotOwners settled() throws IOException {
        try {
            var owners = router.refresh();
            discovery.requireSettled(owners);
            return owners;
        } catch (JedisException failed) {
            throw new IOException(CacheEndpoint.said(failed), failed);
        }
    }

    private RedisMember primary(SlotOwners owners, HostAndPort address) {
        return discovery
                .primary(address)
                .withUnusedKey(Stream.iterate(0, number -> number + 1)
                        .map(number -> UNUSED + number)
                        .filter(key -> owners.of(key).equals(address))
                        .findFirst()
                        .orElseThrow());
    }

    /** The leader of a cluster is the primary of its first slot. */
    @Override
    public Reply ping() {
        try {
            var owners = router.refresh();
            return primary(owners, owners.primaries().get(0)).ping();
        } catch (JedisException failed) {
            return Reply.fail(CacheEndpoint.said(failed));
        }
    }

    @Override
    public Optional<RegisterStore> registers() {
        return Optional.of(new RoutedRegisters());
    }

    @Override
    public String describe(ClientOperation operation) {
        return seed.describe(operation);
    }

    @Override
    public Duration timeout() {
        return seed.timeout();
    }

    @Override
    public String toString() {
        return seed.toString();
    }

    private final class RoutedRegisters implements RegisterStore {
        @Override
        public void prepare() {
            // Keys need no schema.
        }

        @Override
        public RegisterConnection connect(Duration deadline) {
            var connections = router
            .new PrimaryLinks<RegisterConnection>(primary -> new RedisRegisters(primary).connect(deadline));
            return new RegisterConnection() {
                @Override
                public RegisterReply send(RegisterRequest request) {
                    return connections.send(
                            request.key(), redis -> redis.send(request), RegisterReply::error, RegisterReply::of);
                }

                @Override
                public void close() {
                    connections.close();
                }
            };
        }

        @Override
        public RegisterStore at(String address) {
            return new RedisRegisters(seed.at(address));
        }
    }
}
