package aeterna.chaos.report;

import aeterna.chaos.model.results.GateResult;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The contents of {@code gate.json}: the last gate that was applied to a run.
 *
 * @param attempts how many histories the run had then
 * @param baseline what the report compared with, so that a regenerated one needs no baseline file
 */
public record GateFile(int attempts, GateResult result, BaselineTimes baseline, Set<String> regressed) {
    private static final String NAME = "gate.json";

    public GateFile {
        Objects.requireNonNull(result, "the result is missing");
        Objects.requireNonNull(baseline, "the baseline is missing");
    }

    /** The gate's result; empty if there is none, or if the run was resumed since. */
    public static Optional<GateResult> read(Report run) {
        return current(run).map(GateFile::result);
    }

    /** The whole file, under the same conditions. */
    public static Optional<GateFile> current(Report run) {
        return RecordFile.read(run.folder().path().resolve(NAME), GateFile.class)
                .filter(file -> file.attempts == run.histories().size());
    }

    /** Stores a result with its run. */
    public static void write(Report run, GateResult result) {
        RecordFile.write(
                run.folder().path().resolve(NAME),
                new GateFile(
                        run.histories().size(),
                        result,
                        run.context().baseline(),
                        run.context().regressed()));
    }
}
