package aeterna.chaos.report.shard;

import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.report.RecordFile;
import aeterna.chaos.report.RunDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The contents of {@code search-shard.json}: what one shard of a search has found so far.
 *
 * @param options those that must be the same in all shards
 * @param verdict VOID until the search has ended
 * @param result the search's figures, in words
 */
public record SearchShard(
        long seed, List<String> options, Verdict verdict, String result, List<ShardFinding> findings) {

    public SearchShard {
        Objects.requireNonNull(verdict, "the verdict is missing");
        options = List.copyOf(options);
        findings = List.copyOf(findings);
    }

    /**
     * One finding of the shard.
     *
     * @param run the words of the command that replays it, without its file and name
     */
    public record ShardFinding(String name, List<String> facts, List<String> run) {
        public ShardFinding {
            if (!name.matches("finding-[0-9]+")) {
                throw new IllegalArgumentException("'" + name + "' is not the name of a finding");
            }
            facts = List.copyOf(facts);
            run = List.copyOf(run);
        }
    }

    /** Empty if the run is not a shard of a search. */
    static Optional<SearchShard> read(RunDirectory folder) {
        return RecordFile.read(folder.searchShard(), SearchShard.class);
    }

    public void write(RunDirectory folder) {
        RecordFile.write(folder.searchShard(), this);
    }

    /** Where a merged run has the findings of that shard. */
    public static Path findingsIn(RunDirectory merged, Shard shard) {
        return merged.path().resolve("findings").resolve("shard-" + shard.index());
    }
}
