package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.History;
import aeterna.chaos.model.ServiceLevels;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.ServiceSummary;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The figures at the top of an experiment: what the clients experienced, whatever was promised. */
record ServiceSection(Html page) {
    void write(History history) {
        ServiceSummary.levels(history).ifPresent(levels -> {
            page.raw("<div class=\"service\"><dl>");
            figure(
                    "Recovery time",
                    (levels.recovered() ? "" : "> ") + Words.of(levels.recoveryTime()),
                    levels.recovered() ? "" : "not recovered at the end");
            figure("Total downtime", Words.of(levels.totalDowntime()), "of the worst-affected client");
            figure("Failed requests", percent(levels), levels.failed() + " of " + levels.requests());
            figure(
                    "Observed for",
                    Words.of(levels.observed()),
                    "after a baseline of " + Words.of(ServiceSummary.baseline(levels)));
            page.raw("</dl>\n<table><thead><tr><th scope=\"col\">Latency</th>");
            List.of("before", "during", "after")
                    .forEach(period -> page.element("th", "scope=\"col\" class=\"n\"", period));
            page.raw("</tr></thead><tbody>\n");
            latencies("p50", levels, ServiceLevels.Latency::p50);
            latencies("p99", levels, ServiceLevels.Latency::p99);
            page.raw("</tbody></table></div>\n");
        });
    }

    private void figure(String name, String value, String remark) {
        page.raw("<div>").element("dt", "", name).raw("<dd>").text(value);
        page.element("small", "", remark).raw("</dd></div>");
    }

    private void latencies(String name, ServiceLevels levels, Function<ServiceLevels.Latency, Duration> percentile) {
        page.raw("<tr>").element("th", "scope=\"row\"", name);
        for (var latency : List.of(levels.before(), levels.during(), levels.after())) {
            page.element("td", "class=\"n\"", latency.answers() == 0 ? "–" : latency(percentile.apply(latency)));
        }
        page.raw("</tr>\n");
    }

    /** Rounded down, so that 100 % means all; three digits keep a single failure from showing as 0 %. */
    private static String percent(ServiceLevels levels) {
        var share = BigDecimal.valueOf(100L * levels.failed())
                .divide(BigDecimal.valueOf(Math.max(1, levels.requests())), new MathContext(3, RoundingMode.DOWN));
        return share.stripTrailingZeros().toPlainString() + " %";
    }

    private static String latency(Duration time) {
        var millis = BigDecimal.valueOf(time.toNanos(), 6).round(new MathContext(3));
        return time.toSeconds() > 0
                ? Words.of(time)
                : millis.stripTrailingZeros().toPlainString() + " ms";
    }
}
