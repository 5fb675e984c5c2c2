package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.Headline;
import aeterna.chaos.report.Report;
import aeterna.chaos.verdict.trial.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The top of the report: the results that need attention, then a table of all scenarios by verdict. */
record Overview(Report report, Html page) {
    private static final List<Verdict> COLUMNS = List.of(Verdict.HELD, Verdict.BROKEN, Verdict.VOID);
    /** The x position of the promised limit. Misses are drawn to its right. */
    private static final int PROMISED = 180;

    private static final int WIDTH = 240;
    private static final int EDGE = 6;

    void write() {
        var all = report.series();
        page.raw("<nav aria-label=\"Scenarios\">\n");
        notHeld(all);
        matrix(all);
        page.raw("</nav>\n");
    }

    /** What was not expected comes first. */
    private void notHeld(List<Series> all) {
        var telling = all.stream()
                .filter(series -> series.verdict() != Verdict.HELD
                        || fails(series)
                        || series.deciding().size() < series.histories().size())
                .sorted(Comparator.comparing(series -> !fails(series)))
                .toList();
        if (telling.isEmpty()) {
            return;
        }
        page.raw("<ul class=\"lines\">\n");
        for (var series : telling) {
            var history = series.representative();
            page.raw("<li class=\"" + (fails(series) ? "news" : "known") + "\">");
            VerdictBadge.badge(page, history.judged().verdict());
            page.raw("<div><a href=\"#s" + number(history) + "\">");
            VerdictBadge.scenario(page, series.scenario());
            page.raw("</a>");
            page.raw(
                    fails(series)
                            ? " <strong class=\"deviation\">" + (report.regressed(series) ? "regressed" : "unexpected")
                                    + "</strong>"
                            : " <span class=\"soft\">" + (Headline.accepted(series) ? "accepted" : "as expected")
                                    + "</span>");
            var result = ExperimentResult.of(series, report);
            page.element("p", "", result.summary());
            new ResultBlock(page).write(result);
            page.raw("</div></li>\n");
        }
        page.raw("</ul>\n");
    }

    private boolean fails(Series series) {
        return !series.asExpected() || report.regressed(series);
    }

    private void matrix(List<Series> all) {
        Map<String, List<Series>> scenarios = new LinkedHashMap<>();
        all.forEach(series -> scenarios
                .computeIfAbsent(series.scenario().replaceFirst("(Scenario)?\\..*", ""), name -> new ArrayList<>())
                .add(series));
        page.raw("<div class=\"wide\"><table class=\"matrix\"><thead><tr><th scope=\"col\">Scenario</th>");
        COLUMNS.forEach(verdict -> page.element("th", "scope=\"col\"", verdict.toString()));
        page.raw(
                "<th scope=\"col\">Promise closest to its limit <small>one dot per trial; the line marks the limit</small>"
                        + "</th></tr></thead><tbody>\n");
        scenarios.forEach((name, experiments) -> {
            page.raw("<tr>").element("th", "scope=\"row\"", name);
            for (var verdict : COLUMNS) {
                page.raw("<td>");
                experiments.forEach(series -> signs(series, verdict));
                page.raw("</td>");
            }
            page.raw("<td>");
            margins(experiments);
            page.raw("</td></tr>\n");
        });
        page.raw("</tbody></table></div>\n");
    }

    /** One link for each trial with that verdict. */
    private void signs(Series series, Verdict verdict) {
        for (var history : series.histories()) {
            if (history.judged().verdict() == verdict) {
                var repeated = series.repeated(history) || series.outweighed(history);
                var known = repeated || series.expected().metBy(history);
                var trial = history.began().setting().trial().toString();
                var title = series.scenario().replaceFirst("^[^.]*\\.", "") + (trial.isEmpty() ? "" : ", " + trial)
                        + ": " + (repeated ? "retried. " : "")
                        + ExperimentResult.of(history).message();
                page.raw("<a class=\"sign " + VerdictBadge.style(verdict) + (known ? "" : " news") + "\" href=\"#s"
                        + number(history) + "\" title=\"" + Html.escape(Html.shorten(title, 240)) + "\">"
                        + VerdictBadge.of(verdict) + "</a>");
            }
        }
    }

    /** One dot per trial, for the timed promise that used the largest share of its limit. */
    private void margins(List<Series> experiments) {
        var dots = experiments.stream()
                .flatMap(series -> series.counted().stream())
                .flatMap(history -> Margin.of(history).stream())
                .toList();
        if (dots.isEmpty()) {
            page.text("–");
            return;
        }
        page.raw("<svg class=\"margins\" role=\"img\" aria-label=\"" + dots.size() + " measured trials\" viewBox=\"0 0 "
                + WIDTH
                + " 18\" width=\"" + WIDTH + "\" height=\"18\"><path d=\"M" + EDGE + " 9H" + (WIDTH - EDGE) + "M"
                + PROMISED + " 1v16\"/>");
        for (var dot : dots) {
            var at = Math.min(WIDTH - EDGE, EDGE + (PROMISED - EDGE) * dot.part());
            page.raw(String.format(Locale.ROOT, "<circle class=\"%s\" cx=\"%.0f\" cy=\"9\" r=\"4\">", dot.style(), at));
            page.element("title", "", dot.words()).raw("</circle>");
        }
        page.raw("</svg>");
    }

    /**
     * A trial's tightest promise.
     *
     * @param part the measured time divided by the limit
     */
    private record Margin(double part, String style, String words) {
        static Optional<Margin> of(History history) {
            return history.all(Finding.class)
                    .flatMap(finding -> margin(history, finding))
                    .max(Comparator.comparingDouble(Margin::part));
        }

        private static Stream<Margin> margin(History history, Finding finding) {
            if (finding.limit().isEmpty()
                    || finding.measured().isEmpty()
                    || finding.limit().get().isZero()) {
                return Stream.empty();
            }
            var part = (double) finding.measured().get().toNanos()
                    / finding.limit().get().toNanos();
            var experiment = history.began().setting().scenario().replaceFirst("^[^.]*\\.", "");
            return Stream.of(new Margin(
                    part,
                    VerdictBadge.style(finding.verdict()),
                    experiment + ": " + finding.label() + ": "
                            + Words.of(finding.measured().get())));
        }
    }

    /** The position on the page, from 1. */
    private int number(History history) {
        return report.histories().indexOf(history) + 1;
    }
}
