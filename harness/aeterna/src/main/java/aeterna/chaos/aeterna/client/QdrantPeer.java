package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.http.HttpOnce;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import okhttp3.HttpUrl;
import okhttp3.Request;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A client for the cluster API of one Qdrant peer. Thread-safe; keeps no connections. A method throws {@link IOException} if the peer does
 * not respond or refuses the request, or if the peers do not agree on a change in time.
 */
public final class QdrantPeer {
    /** A peer responds within milliseconds. The margin is for a busy host. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

    /** Qdrant itself waits 10 s for the peers to agree. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(15);

    private final HttpUrl root;

    /** @param address such as {@code http://127.0.0.1:30634} */
    public QdrantPeer(String address) {
        root = HttpUrl.get(address);
    }

    /**
     * How one peer sees the cluster.
     *
     * @param id its own
     * @param leader the id of the peer that it follows; 0 when it follows none
     * @param role Leader, Follower, Candidate or PreCandidate
     * @param voter whether it has a vote already
     * @param working whether it takes part at all
     * @param peers the addresses of all that are registered, dead ones too, by id
     */
    public record PeerView(
            long id, long term, long leader, String role, boolean voter, boolean working, Map<Long, String> peers) {
        public PeerView {
            peers = Map.copyOf(peers);
        }
    }

    /**
     * One copy of a shard.
     *
     * @param state such as Active or Dead
     */
    public record ShardReplica(int shard, long peer, String state) {}

    /**
     * How one peer sees a collection.
     *
     * @param transfers how many replicas are being refilled
     */
    public record ShardReplicas(List<ShardReplica> all, int transfers) {
        public ShardReplicas {
            all = List.copyOf(all);
        }

        /** The replicas of each shard, in the order of the shards. */
        public Map<Integer, List<ShardReplica>> byShard() {
            return all.stream().collect(Collectors.groupingBy(ShardReplica::shard, TreeMap::new, Collectors.toList()));
        }
    }

    /** The peer's view of the cluster. */
    public PeerView view() throws IOException {
        var result = get("cluster");
        var raft = result.path("raft_info");
        var peers = new TreeMap<Long, String>();
        result.path("peers")
                .forEachEntry((id, peer) ->
                        peers.put(Long.valueOf(id), peer.path("uri").asString("")));
        return new PeerView(
                result.path("peer_id").asLong(),
                raft.path("term").asLong(),
                raft.path("leader").asLong(0),
                raft.path("role").asString(""),
                raft.path("is_voter").asBoolean(),
                "working"
                        .equals(result.path("consensus_thread_status")
                                .path("consensus_thread_status")
                                .asString("")),
                peers);
    }

    /** The names of all collections. */
    public List<String> collections() throws IOException {
        return get("collections")
                .path("collections")
                .valueStream()
                .map(each -> each.path("name").asString(""))
                .toList();
    }

    /** The replicas of a collection. */
    public ShardReplicas replicas(String collection) throws IOException {
        var result = get("collections/" + collection + "/cluster");
        var self = result.path("peer_id").asLong();
        var all = new ArrayList<ShardReplica>();
        for (var replicas : List.of(result.path("local_shards"), result.path("remote_shards"))) {
            replicas.forEach(each -> all.add(new ShardReplica(
                    each.path("shard_id").asInt(),
                    each.path("peer_id").asLong(self),
                    each.path("state").asString(""))));
        }
        return new ShardReplicas(all, result.path("shard_transfers").size());
    }

    /** The raw responses for the cluster and every collection, as evidence. */
    public String everything() throws IOException {
        var text = new StringBuilder(fetch(READ_TIMEOUT, builder("cluster").get()));
        for (var collection : collections()) {
            text.append('\n')
                    .append(fetch(
                            READ_TIMEOUT,
                            builder("collections/" + collection + "/cluster").get()));
        }
        return text.toString();
    }

    /** Creates a collection. */
    public void create(String collection, int dimensions, int shards, int replicationFactor, int writeConsistencyFactor)
            throws IOException {
        var body = Map.of(
                "vectors", Map.of("size", dimensions, "distance", "Cosine"),
                "shard_number", shards,
                "replication_factor", replicationFactor,
                "write_consistency_factor", writeConsistencyFactor);
        fetch(CHANGE_TIMEOUT, builder("collections/" + collection).put(HttpOnce.json(body)));
    }

    /** Removes a peer whose volume is gone, with the replicas that it had. */
    public void remove(long peer) throws IOException {
        fetch(CHANGE_TIMEOUT, builder("cluster/peer/" + peer + "?force=true").delete());
    }

    /** Starts replicating a shard. */
    public void replicate(String collection, int shard, long from, long to) throws IOException {
        var body = Map.of("replicate_shard", Map.of("shard_id", shard, "from_peer_id", from, "to_peer_id", to));
        fetch(CHANGE_TIMEOUT, builder("collections/" + collection + "/cluster").post(HttpOnce.json(body)));
    }

    private JsonNode get(String path) throws IOException {
        try {
            return HttpOnce.JSON
                    .readTree(fetch(READ_TIMEOUT, builder(path).get()))
                    .path("result");
        } catch (JacksonException malformed) {
            throw new IOException(root + path + " returned invalid JSON: " + malformed.getMessage(), malformed);
        }
    }

    private Request.Builder builder(String path) {
        return new Request.Builder().url(root + path);
    }

    private static String fetch(Duration within, Request.Builder request) throws IOException {
        return SingleRequests.fetch(request.build(), within);
    }

    @Override
    public String toString() {
        return root.host() + ":" + root.port();
    }
}
