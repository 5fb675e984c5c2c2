package aeterna.chaos.report.output;

import aeterna.chaos.model.Problem;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Summary;
import aeterna.chaos.report.page.Page;
import java.io.IOException;

/** The files in which a report is published. */
public final class ReportFiles {
    private ReportFiles() {}

    /**
     * Writes all outputs, replacing each file atomically.
     *
     * @throws Problem if the disk is full or the directory is not writable
     */
    public static void write(Report report) {
        var folder = report.folder();
        try {
            Report.replace(folder.summary(), Summary.of(report).json());
            Report.replace(folder.markdown(), MarkdownSummary.of(report));
            Report.replace(
                    folder.junit(),
                    new JUnitXml(
                                    report.histories(),
                                    report.damage(),
                                    report.incomplete(),
                                    report.context().gate())
                            .text());
            Report.replace(folder.metrics(), Metrics.of(report.histories()));
            Report.replace(folder.page(), Page.of(report));
            new AllureResults(report).write();
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write the report to " + folder.path() + ": " + unwritable,
                    "Free disk space, or make the directory writable. Then run ./chaos report " + folder.name()
                            + " to generate the report from the history.",
                    unwritable);
        }
    }
}
