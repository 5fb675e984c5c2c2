package aeterna.chaos.client.redis;

import aeterna.chaos.client.CacheEndpoint;
import java.util.List;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Finds the primaries of a Redis deployment. Its methods throw {@link JedisException}. Thread-safe. */
interface RedisDiscovery {
    int SLOTS = 16_384;

    /** What the server behind the client's Service says now. */
    SlotOwners discover();

    /** Throws if another member disagrees, so that a read-back could be stale or partial. */
    void requireSettled(SlotOwners owners);

    /** The server at an address that was named as a primary. */
    RedisMember primary(HostAndPort address);

    /** The hash slots from {@code first} to {@code last}, and their primary. */
    record SlotRange(long first, long last, HostAndPort primary) {}

    /** Which primary serves which keys. The ranges are in ascending order. */
    record SlotOwners(List<SlotRange> ranges) {
        List<HostAndPort> primaries() {
            return ranges.stream().map(SlotRange::primary).distinct().toList();
        }

        HostAndPort of(String key) {
            var slot = JedisClusterCRC16.getSlot(CacheEndpoint.OURS + key);
            return ranges.stream()
                    .filter(range -> range.first() <= slot && slot <= range.last())
                    .findFirst()
                    .orElseThrow(() -> new JedisException("no primary serves the key's hash slot"))
                    .primary();
        }
    }
}
