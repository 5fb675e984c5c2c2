package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.report.Reports;
import java.nio.file.Path;

/** Where the reports of runs are; used as a picocli mixin. */
public final class ReportsOption extends DeclaredOptions {
    public ReportsOption() {
        super(RunOption.REPORTS);
    }

    public Reports or(Reports usual) {
        // The property is relative to the project, so the usual directory has it already.
        return values().commandLine().containsKey(RunOption.REPORTS)
                ? new Reports(Path.of(values().text(RunOption.REPORTS)).toAbsolutePath())
                : usual;
    }
}
