package aeterna.chaos.report;

import java.util.List;

/**
 * The contents of {@code merge.json}, and {@code shards} in {@code summary.json}.
 *
 * @param count into how many shards the selection was split
 * @param incomplete the evidence that is lacking, one line each; empty if every shard is there and has finished
 */
public record MergeFile(int count, List<String> incomplete) {
    public MergeFile {
        incomplete = List.copyOf(incomplete);
    }
}
