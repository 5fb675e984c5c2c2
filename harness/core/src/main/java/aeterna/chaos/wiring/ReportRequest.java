package aeterna.chaos.wiring;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.session.Home;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * Where a run's report is written.
 *
 * @param reports the directory of all runs
 * @param into the run to resume; empty for a new run
 * @param pushMetrics the Pushgateway that also receives the metrics, if any
 * @param verbose whether the console also gets the phases, every remark and the time profile
 */
public record ReportRequest(
        Reports reports, Optional<RunDirectory> into, Optional<MetricsPush> pushMetrics, boolean verbose) {
    /**
     * Creates the request from option values. An empty string means that the option is not set.
     *
     * @throws aeterna.chaos.model.Problem when there is no such run, or metrics cannot be sent to such an address
     */
    public static ReportRequest of(Reports reports, String into, String pushMetrics) {
        reports.requireWritable();
        return new ReportRequest(
                reports,
                Optional.of(into).filter(run -> !run.isEmpty()).map(reports::find),
                MetricsPush.to(pushMetrics),
                false);
    }

    public static ReportRequest of(Reports reports, RunOptions options) {
        var quiet = of(reports, options.text(RunOption.RESUME), options.text(RunOption.PUSH_METRICS));
        return new ReportRequest(reports, quiet.into, quiet.pushMetrics, options.isOn(RunOption.VERBOSE));
    }

    /** The directory of all runs: {@code reports/}, or the value of {@code -Dchaos.reports}. */
    public static Reports reports(Path home, Properties properties) {
        return new Reports(Home.ofResults(home)
                .resolve(RunOptions.of(properties).given(RunOption.REPORTS).orElse("reports")));
    }
}
