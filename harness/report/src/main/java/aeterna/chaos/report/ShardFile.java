package aeterna.chaos.report;

import aeterna.chaos.model.results.ShardPlan;
import java.util.Objects;
import java.util.Optional;

/**
 * The contents of {@code shard.json}.
 *
 * @param plan the split, and which part of it this run is
 * @param narrowed whether the selection was given by names or groups; otherwise a gate requires every experiment of the baseline
 * @param gated whether the shard ran with {@code --gate}
 * @param finished false while the shard runs, and after it was interrupted, killed or stopped by an error
 * @param attempts how many histories it had when it finished
 */
public record ShardFile(ShardPlan plan, boolean narrowed, boolean gated, boolean finished, int attempts) {
    public ShardFile {
        Objects.requireNonNull(plan, "the plan is missing");
    }

    /** Empty if the run is not a shard. */
    public static Optional<ShardFile> read(RunDirectory folder) {
        return RecordFile.read(folder.shard(), ShardFile.class);
    }

    public void write(RunDirectory folder) {
        RecordFile.write(folder.shard(), this);
    }

    public ShardFile finishedWith(int histories) {
        return new ShardFile(plan, narrowed, gated, true, histories);
    }

    public ShardFile unfinished() {
        return new ShardFile(plan, narrowed, gated, false, 0);
    }
}
