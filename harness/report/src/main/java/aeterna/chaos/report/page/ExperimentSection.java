package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Reproduction;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.verdict.trial.Series;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The report's section on one experiment: its verdict, promises and observations. */
record ExperimentSection(Report report, Detail detail, Html page) {
    private static final int WORDS = 400;

    /**
     * Writes a collapsible section.
     *
     * @param open whether it starts expanded
     */
    void write(Series series, History history, int number, boolean open) throws IOException {
        var began = history.began();
        var setting = began.setting();
        page.raw("<article id=\"s" + number + "\" aria-labelledby=\"h" + number + "\">\n<details"
                + (open ? " open" : "") + "><summary><div class=\"title\">");
        VerdictBadge.badge(page, history.judged().verdict());
        page.element("h2", "id=\"h" + number + "\"", began.experiment()).raw("</div>\n<p class=\"name\"><code>");
        VerdictBadge.scenario(page, setting.scenario());
        page.raw("</code> ").text(setting.trial().toString());
        var result = ExperimentResult.of(
                new Series(List.of(history)),
                report.regressed(series),
                FixTrial.read(report, series).filter(trial -> trial.broken().equals(history)));
        page.raw("</p>\n").element("p", "class=\"because\"", result.summary()).raw("</summary>\n");
        new ResultBlock(page).write(result);
        var conditions = VerdictConditions.of(setting);
        if (!conditions.isEmpty()) {
            page.element("p", "class=\"conditions\"", "Conditions: " + conditions)
                    .raw("\n");
        }
        new ServiceSection(page).write(history);
        page.raw("<p class=\"expected\">");
        var asExpected = setting.expected().metBy(history);
        page.text("Expected " + setting.expected() + (asExpected ? ". The result matches." : ". "));
        page.raw(asExpected ? "" : "<strong class=\"deviation\">The result does not match.</strong>");
        page.raw("</p>\n");
        // Any other result has the command among its rows.
        if (asExpected || result.verdict() == Verdict.HELD) {
            page.raw("<p class=\"again\">Rerun: ")
                    .element("code", "", Reproduction.command(setting))
                    .raw("</p>\n");
        }
        for (var source : setting.sources()) {
            page.element("p", "class=\"source\"", "HA requirements, " + source).raw("\n");
        }
        promises(history);
        new ProofFigure(page).write(history);
        new TransactionFigure(page).write(history);
        new FaultSection(page).write(history);
        var recovery = new Recovery(page);
        recovery.stages(history);
        if (series.decisive().equals(history)) {
            recovery.trials(series);
        }
        timeline(history, number);
        new ClientsSection(detail, page).write(history);
        changes(history);
        phases(history);
        evidence(history);
        page.raw("</details></article>\n");
    }

    private void promises(History history) {
        page.raw("<div class=\"wide\"><table class=\"promises\"><thead>");
        page.raw("<tr><th scope=\"col\">Promise</th><th scope=\"col\">Verdict</th><th scope=\"col\""
                + " class=\"n\">Promised</th><th scope=\"col\" class=\"n\">Measured</th><th scope=\"col\""
                + " class=\"n\">±</th><th scope=\"col\">Reason</th></tr></thead><tbody>\n");
        ExperimentResult.findings(history).forEach(this::promise);
        page.raw("</tbody></table></div>\n");
    }

    private void promise(Finding finding) {
        page.raw("<tr><th scope=\"row\">").text(finding.label()).raw("<br>");
        page.element("small", "", finding.id()).raw("</th><td>");
        VerdictBadge.badge(page, finding.verdict());
        if (finding.reason() != Reason.NONE) {
            page.raw("<br>").element("small", "", finding.reason().code());
        }
        page.raw("</td>");
        Stream.of(finding.limit(), finding.measured(), finding.measured().map(any -> finding.error()))
                .forEach(time ->
                        page.element("td", "class=\"n\"", time.map(Words::of).orElse("–")));
        page.raw("<td>").text(finding.because());
        finding.remarks().forEach(remark -> page.raw("<br>").element("small", "", remark.text()));
        page.raw("</td></tr>\n");
    }

    private void timeline(History history, int number) {
        page.raw("<h3>Timeline</h3>\n");
        var timeline = Timeline.of(history, detail.slots());
        if (timeline.isEmpty()) {
            page.element("p", "class=\"quiet\"", "There is no timeline, because no client started.")
                    .raw("\n");
            return;
        }
        page.element(
                "p",
                "class=\"quiet\"",
                "Time is in seconds since " + (timeline.get().act() ? "fault injection" : "the start of the experiment")
                        + ". An outage bar spans from the last successful response to the start of stable service."
                        + " Requests appear at their scheduled time. Drag to zoom in; double-click to reset.");
        page.element("p", "class=\"quiet\"", pods(timeline.get())).raw("\n");
        page.raw("<figure class=\"timeline\" aria-label=\"Timeline; the tables below contain the same data\""
                + " data-timeline=\"t"
                + number + "\"></figure>\n");
        page.raw("<script type=\"text/plain\" id=\"t" + number + "\">")
                .raw(timeline.get().packed())
                .raw("</script>\n")
                .raw("<noscript><p>The timeline requires JavaScript. The tables contain the same"
                        + " data.</p></noscript>\n");
    }

    /** Such as {@code The timeline shows 4 of 31 pods, which changed state or were leaders. Unchanged pods: 27.} */
    private static String pods(Timeline timeline) {
        var drawn = timeline.pods().size();
        var all = drawn + timeline.morePods() + timeline.quietPods();
        var lanes = "The timeline shows " + drawn + " of " + all + " pods, which changed state or were leaders.";
        var more = timeline.morePods() == 0 ? "" : " " + timeline.morePods() + " more appear only in the event table.";
        var quiet = timeline.quietPods() == 0 ? "" : " Unchanged pods: " + timeline.quietPods() + ".";
        return drawn == 0 ? "None of the " + all + " pods changed state." : lanes + more + quiet;
    }

    private void changes(History history) {
        var zero = Timeline.zero(history);
        var events = TimelineEvent.of(history);
        page.raw("<details><summary>")
                .text(events.size() + " events: pod and role changes, Kubernetes events and harness actions");
        page.raw("</summary><div class=\"wide\"><table class=\"changes\"><thead>");
        page.row("th", List.of("Seconds", "Source", "Object", "Event")).raw("</thead><tbody>\n");
        TimelineEvent.atMost(detail.rows(), events).forEach(event -> {
            page.raw("<tr class=\"" + event.mark().toString().toLowerCase(Locale.ROOT) + "\">");
            page.element("td", "class=\"n\"", signed(BigDecimal.valueOf(event.at() - zero, 9)));
            page.element("td", "", event.source()).element("td", "", Html.shorten(event.subject(), 150));
            page.element("td", "", Html.shorten(event.what(), WORDS)).raw("</tr>\n");
        });
        page.raw("</tbody></table></div>");
        if (events.size() > detail.rows()) {
            page.element("p", "", (events.size() - detail.rows()) + " more are in history.jsonl.");
        }
        page.raw("</details>\n");
    }

    private void phases(History history) {
        page.raw("<details><summary>").text("Phases and their durations");
        page.raw("</summary><div class=\"wide\"><table class=\"phases\"><thead>");
        page.row("th", List.of("Phase", "Start (s)", "Duration")).raw("</thead><tbody>\n");
        for (var phase : Timeline.phases(history)) {
            page.raw("<tr>").element("td", "", phase.text());
            page.element("td", "class=\"n\"", signed(BigDecimal.valueOf(phase.from())));
            var took = BigDecimal.valueOf(phase.to()).subtract(BigDecimal.valueOf(phase.from()));
            page.element("td", "class=\"n\"", took.setScale(2, RoundingMode.HALF_UP) + " s")
                    .raw("</tr>\n");
        }
        page.raw("</tbody></table></div></details>\n");
    }

    private static String signed(BigDecimal seconds) {
        var rounded = seconds.setScale(2, RoundingMode.HALF_UP);
        return (rounded.signum() < 0 ? "−" : "+") + rounded.abs().toPlainString();
    }

    private void evidence(History history) throws IOException {
        var files = report.evidence(history);
        page.raw("<h3>Evidence</h3>\n");
        if (files.isEmpty()) {
            page.raw("<p class=\"quiet\">No evidence files were saved.</p>\n");
            return;
        }
        var below = report.folder().evidence(history.began().setting());
        page.raw("<ul class=\"evidence\">");
        for (var file : files) {
            var words = below.relativize(file).toString().replace('\\', '/');
            page.raw("<li>")
                    .link(report.folder().path().relativize(file), words)
                    .raw("</li>\n");
        }
        page.raw("</ul>\n");
    }
}
