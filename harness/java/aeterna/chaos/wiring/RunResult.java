package aeterna.chaos.wiring;

import aeterna.chaos.expect.Tally;
import aeterna.chaos.model.History;
import aeterna.chaos.report.RunFolder;
import java.util.List;

/**
 * The result of a run.
 *
 * @param folder the directory of the report
 * @param histories the history of every experiment, including those from before the run was resumed
 */
public record RunResult(RunFolder folder, List<History> histories) {
    public RunResult {
        histories = List.copyOf(histories);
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
