package aeterna.chaos.cli.options;

import aeterna.chaos.model.Problem;
import aeterna.chaos.session.ReportRequest;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that determine where a run's results go; used as a picocli mixin. */
public final class RunReportOptions {
    @Option(
            names = "--resume",
            paramLabel = "RUN",
            description = "Resume a run; 'latest' is the most recent one."
                    + " Experiments with a verdict other than VOID are skipped, and the report covers all parts.")
    private String resume;

    /** The earlier spelling of {@code --resume}. */
    @Option(names = "--into", hidden = true)
    private String into;

    @Mixin
    private ReportsOption reports;

    @Option(
            names = "--push-metrics",
            paramLabel = "URL",
            defaultValue = "${sys:chaos.pushMetrics:-}",
            description = "After the run, send metrics.prom to this Pushgateway URL, such as"
                    + " http://host:9091/metrics/job/NAME. A failure to send changes no verdict.")
    private String pushMetrics;

    @Mixin
    private VerboseOption verbose;

    private String resumedRun() {
        if (resume != null && into != null) {
            throw new Problem("--into is the earlier spelling of --resume", "Specify only --resume.");
        }
        return Optional.ofNullable(resume != null ? resume : into)
                .orElseGet(() -> System.getProperty("chaos.resume", System.getProperty("chaos.into", "")));
    }

    public ReportRequest request(CliContext cliContext) {
        return ReportRequest.of(reports.or(cliContext.reports()), resumedRun(), pushMetrics)
                .withVerbose(verbose.isOn());
    }
}
