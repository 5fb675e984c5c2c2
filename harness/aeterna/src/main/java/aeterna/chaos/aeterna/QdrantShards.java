package aeterna.chaos.aeterna;

import aeterna.chaos.aeterna.client.QdrantPeer;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks the replicas of Qdrant's shards.
 *
 * @param ordinals the peers to query
 */
record QdrantShards(List<QdrantPeer> peers, Supplier<List<Integer>> ordinals) {
    /** A finding if any shard has a single replica. */
    List<Issue> unreplicated() {
        for (var ordinal : ordinals.get()) {
            try {
                var replicas =
                        peers.get(ordinal).replicas(Qdrant.COLLECTION).byShard().values();
                var single =
                        replicas.stream().filter(copies -> copies.size() == 1).count();
                return single == 0
                        ? List.of()
                        : List.of(new Issue(
                                Issue.Kind.ONE_COPY,
                                Qdrant.ID,
                                single + " of " + replicas.size() + " shards of " + Qdrant.COLLECTION
                                        + " have one replica, so their points are lost with its peer"));
            } catch (IOException silent) {
                // Try the next peer. If none responds, the steady checks fail.
            }
        }
        return List.of();
    }

    /** Every shard has that many replicas, all of them Active in every peer's view, and none is being refilled. */
    SteadyCheck replicasActive(int replicationFactor) {
        return SteadyCheck.named("qdrant: every replica is active", () -> {
            var shards = 0;
            for (var ordinal : ordinals.get()) {
                try {
                    var peer = peers.get(ordinal);
                    var collections = peer.collections();
                    if (!collections.contains(Qdrant.COLLECTION)) {
                        return new Look(false, "the collection " + Qdrant.COLLECTION + " does not exist yet");
                    }
                    shards = 0;
                    for (var collection : collections) {
                        var replicas = peer.replicas(collection);
                        var trouble = trouble(replicas, collection.equals(Qdrant.COLLECTION) ? replicationFactor : 1);
                        if (trouble.isPresent()) {
                            return new Look(
                                    false,
                                    collection + " as " + QdrantViews.POD + ordinal + " sees it: " + trouble.get());
                        }
                        shards += replicas.byShard().size();
                    }
                } catch (IOException silent) {
                    return new Look(false, QdrantViews.POD + ordinal + " does not answer: " + silent.getMessage());
                }
            }
            return new Look(true, "every replica of " + shards + " shards is active");
        });
    }

    private static Optional<String> trouble(QdrantPeer.ShardReplicas replicas, int replicationFactor) {
        var inactive = replicas.all().stream()
                .filter(replica -> !replica.state().equals("Active"))
                .map(replica -> "shard " + replica.shard() + " is " + replica.state() + " on peer " + replica.peer())
                .toList();
        if (!inactive.isEmpty()) {
            return Optional.of(String.join(", ", inactive));
        }
        if (replicas.transfers() > 0) {
            return Optional.of(replicas.transfers() + " shard transfers are in progress");
        }
        return replicas.byShard().entrySet().stream()
                .filter(shard -> shard.getValue().size() < replicationFactor)
                .map(shard -> "shard " + shard.getKey() + " has "
                        + shard.getValue().size() + " of " + replicationFactor + " replicas")
                .findFirst();
    }
}
