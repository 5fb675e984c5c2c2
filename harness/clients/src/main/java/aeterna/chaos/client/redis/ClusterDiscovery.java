package aeterna.chaos.client.redis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** Asks a node of Redis Cluster for the primary of each hash slot. */
record ClusterDiscovery(RedisMember seed) implements RedisDiscovery {
    @Override
    public SlotOwners discover() {
        return accordingTo(seed);
    }

    private static SlotOwners accordingTo(RedisMember node) {
        var ranges = new ArrayList<SlotRange>();
        for (var entry : (List<?>) node.ask(Protocol.Command.CLUSTER, "SLOTS")) {
            var range = (List<?>) entry;
            var primary = (List<?>) range.get(2);
            var host = BuilderFactory.STRING.build(primary.get(0));
            // A node that has met no other does not know its own address.
            var address = host == null || host.isEmpty()
                    ? node.advertised()
                    : new HostAndPort(host, Math.toIntExact((Long) primary.get(1)));
            ranges.add(new SlotRange((Long) range.get(0), (Long) range.get(1), address));
        }
        if (ranges.isEmpty()) {
            throw new JedisException("no hash slot has a primary: the node has not joined a cluster");
        }
        ranges.sort(Comparator.comparingLong(SlotRange::first));
        return new SlotOwners(List.copyOf(ranges));
    }

    @Override
    public void requireSettled(SlotOwners owners) {
        var served = owners.ranges().stream()
                .mapToLong(range -> range.last() - range.first() + 1)
                .sum();
        if (served != SLOTS) {
            throw new JedisException("only " + served + " of " + SLOTS + " hash slots have a primary");
        }
        for (var address : owners.primaries()) {
            if (!accordingTo(primary(address)).equals(owners)) {
                throw new JedisException("the node " + address + " names other primaries");
            }
            var nodes = BuilderFactory.STRING.build(primary(address).ask(Protocol.Command.CLUSTER, "NODES"));
            if (nodes.contains("->-") || nodes.contains("-<-")) {
                throw new JedisException("the node " + address + " is migrating a hash slot");
            }
        }
    }

    @Override
    public RedisMember primary(HostAndPort address) {
        return seed.peer(address);
    }
}
