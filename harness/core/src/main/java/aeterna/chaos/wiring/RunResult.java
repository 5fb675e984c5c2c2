package aeterna.chaos.wiring;

import aeterna.chaos.expect.Tally;
import aeterna.chaos.model.History;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import java.util.List;
import java.util.Optional;

/**
 * The result of a run.
 *
 * @param folder the directory of the report
 * @param histories the history of every experiment, including those from before the run was resumed
 * @param report the report that was written; empty if no experiment ran
 */
public record RunResult(RunDirectory folder, List<History> histories, Optional<Report> report) {
    public RunResult {
        histories = List.copyOf(histories);
    }

    /** One without a report. */
    public RunResult(RunDirectory folder, List<History> histories) {
        this(folder, histories, Optional.empty());
    }

    /** The verdicts, compared with the expected ones. */
    public Tally verdicts() {
        return Tally.of(histories);
    }

    /** 0 if every verdict is as expected, 1 if one contradicts its expectation, and otherwise 3 if one is VOID. */
    public int exitCode() {
        return verdicts().exitCode();
    }
}
