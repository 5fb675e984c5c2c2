package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.Measure;

/** What follows a result's symptoms on the page: its remarks, events, cause, fix and conditions. */
record ResultBlock(Html page) {
    void write(ExperimentResult result) {
        page.raw("<div class=\"result\">");
        result.mainRemarks().forEach(remark -> page.element("p", "", remark));
        var events = result.explanation().events();
        if (!events.isEmpty()) {
            page.raw("<dl class=\"events\">");
            events.forEach(event -> page.entry(Measure.brief(event.after()), event.text()));
            page.raw("</dl>");
        }
        if (!result.rows().isEmpty() || !result.conditions().isEmpty()) {
            page.raw("<dl>");
            result.rows().forEach(this::row);
            result.conditions().forEach(condition -> page.entry("Note", condition));
            page.raw("</dl>");
        }
        page.raw("</div>\n");
    }

    private void row(ExperimentResult.Row row) {
        if (row.label().isEmpty()) {
            page.element("dt", "class=\"alone\"", row.text()).raw("<dd class=\"alone\"></dd>");
            return;
        }
        page.element("dt", "", row.label()).raw("<dd>");
        page.element(row.literal() ? "code" : "span", "", row.text());
        if (!row.place().isEmpty()) {
            page.raw(" ").element("code", "", row.place());
        }
        page.raw("</dd>");
    }
}
