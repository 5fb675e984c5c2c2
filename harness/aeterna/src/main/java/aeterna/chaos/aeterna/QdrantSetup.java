package aeterna.chaos.aeterna;

import aeterna.chaos.aeterna.client.QdrantPeer;
import aeterna.chaos.aeterna.client.QdrantPeer.PeerView;
import aeterna.chaos.aeterna.client.QdrantPeer.ShardReplica;
import aeterna.chaos.stack.Profile;
import java.io.IOException;
import java.util.List;

/**
 * The setup that Qdrant requires from an administrator.
 *
 * @param peers one endpoint for each peer, in the order of their ordinals
 * @param collection where memories are
 */
record QdrantSetup(List<QdrantPeer> peers, String collection, Profile profile) {
    /** Creates the collection, and the replicas that are missing since a peer was removed. */
    void carryOut(QdrantViews views) throws IOException {
        if (views.byOrdinal().isEmpty()) {
            throw new IOException("no peer answers");
        }
        var operator = peers.get(views.byOrdinal().firstKey());
        if (!operator.collections().contains(collection)) {
            operator.create(
                    collection,
                    profile.number("qdrant.dimensions"),
                    profile.number("qdrant.shards"),
                    profile.number("qdrant.replicationFactor"),
                    profile.number("qdrant.writeConsistencyFactor"));
        }
        replicate(
                operator, views.byOrdinal().values().stream().map(PeerView::id).toList());
    }

    /** Qdrant accepts one shard transfer per peer at a time. Refused transfers are retried at the next deployment. */
    private void replicate(QdrantPeer operator, List<Long> living) throws IOException {
        for (var shard : operator.replicas(collection).byShard().entrySet()) {
            var holders = shard.getValue().stream().map(ShardReplica::peer).toList();
            var source = shard.getValue().stream()
                    .filter(replica -> replica.state().equals("Active"))
                    .findFirst();
            var missing = living.stream()
                    .filter(peer -> !holders.contains(peer))
                    .limit(Math.max(0, profile.number("qdrant.replicationFactor") - holders.size()))
                    .toList();
            for (var peer : missing) {
                if (source.isPresent()) {
                    operator.replicate(collection, shard.getKey(), source.get().peer(), peer);
                }
            }
        }
    }
}
