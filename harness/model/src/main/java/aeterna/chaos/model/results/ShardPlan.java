package aeterna.chaos.model.results;

import java.util.List;

/**
 * How a selection is split. Each shard knows every part, so that a merge can name the experiments of a shard that is missing.
 *
 * @param shard the one that this run is
 * @param parts the names of the experiments of each shard, in the order of the shards
 */
public record ShardPlan(Shard shard, List<List<String>> parts) {
    public ShardPlan {
        parts = parts.stream().map(List::copyOf).toList();
        if (parts.size() != shard.count()) {
            throw new IllegalArgumentException("shard " + shard + " has a split into " + parts.size() + " parts");
        }
    }

    /** The experiments of this shard; empty if the selection has fewer experiments than there are shards. */
    public List<String> experiments() {
        return parts.get(shard.index() - 1);
    }

    /** The experiments of all shards, sorted by name. */
    public List<String> selection() {
        return parts.stream().flatMap(List::stream).sorted().toList();
    }
}
