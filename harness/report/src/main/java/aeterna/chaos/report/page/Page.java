package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.format.Shell;
import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.model.History;
import aeterna.chaos.report.Headline;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunSubject;
import aeterna.chaos.report.Summary;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.verdict.trial.TrialEvidence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A run as one self-contained HTML page. The script only draws the timelines. The Content Security Policy blocks all other
 * scripts, such as one in a log line.
 */
public final class Page {
    private static final DateTimeFormatter WALL_TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    /** Small enough to open quickly and to attach to an email. */
    private static final int BYTES = 2_900_000;
    /** Up to this many experiments all start expanded. With more, only the unexpected results do. */
    private static final int FEW = 4;

    /** More experiments than this fit at no level of detail, and trying each level would take minutes. */
    private static final int MANY = 200;

    private final Report report;
    private final Detail detail;
    private final Html page = new Html();

    private Page(Report report, Detail detail) {
        this.report = report;
        this.detail = detail;
    }

    /** The whole page, with as much detail as fits. */
    public static String of(Report report) throws IOException {
        var detail = Detail.FULL;
        while (report.histories().size() > MANY && !detail.least()) {
            detail = detail.less();
        }
        var html = new Page(report, detail).html();
        while (html.getBytes(StandardCharsets.UTF_8).length > BYTES && !detail.least()) {
            detail = detail.less();
            html = new Page(report, detail).html();
        }
        return html;
    }

    private String html() throws IOException {
        var charts = ChartLibrary.load();
        var library = inert(charts.script());
        var script = inert(ChartLibrary.resource("page.js"));
        var histories = report.histories();
        page.raw("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
        page.raw("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
                + "style-src 'unsafe-inline'; img-src data:; script-src " + hash(library) + " " + hash(script)
                + "\">\n");
        page.raw("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
        page.raw("<meta name=\"color-scheme\" content=\"light dark\">\n");
        page.element("title", "", Headline.of(report) + " · " + report.folder().name())
                .raw("\n<style>\n");
        page.raw(charts.style()).raw("\n").raw(Html.style());
        page.raw("</style>\n</head>\n<body>\n<a class=\"skip\" href=\"#main\">Skip to the scenarios</a>\n");
        header();
        page.raw("<main id=\"main\">\n");
        var damage = report.damage().stream().map(problem -> problem.getMessage() + ". " + problem.remedy());
        alert("Part of this run's history cannot be read", damage.toList());
        alert("Shards of this run are missing or unfinished", report.incomplete());
        new RequirementSection(report, page).write();
        if (histories.size() > 1) {
            new Overview(report, page).write();
        }
        TrialEvidence.sentence(report.series())
                .ifPresent(sentence ->
                        page.element("p", "class=\"quiet\"", sentence).raw("\n"));
        TimeSpent.of(histories).write(page);
        var experimentSection = new ExperimentSection(report, detail, page);
        for (var series : report.series()) {
            for (var history : series.histories()) {
                var open = histories.size() <= FEW || (!asExpected(history) && !series.repeated(history));
                experimentSection.write(series, history, histories.indexOf(history) + 1, open);
                if (page.length() > BYTES && !detail.least()) {
                    // This page will be discarded, so the remaining histories need not be read for it.
                    return page.toString();
                }
            }
        }
        page.raw("</main>\n<footer>").text("Generated from ").raw("<a href=\"history.jsonl\">history.jsonl</a>");
        page.text(". Run ")
                .raw("<code>")
                .text(SuggestedCommands.ofRun(histories.get(0).began().setting())
                        .complete(
                                "./chaos report " + Shell.quote(report.folder().name())))
                .raw("</code>");
        page.text(" to regenerate this page. Machine-readable results: ")
                .raw("<a href=\"summary.json\">summary.json</a>, ");
        page.raw("<a href=\"junit.xml\">junit.xml</a>, allure-results/. Charts: uPlot ")
                .text(charts.version());
        page.text(" (MIT licence).").raw("</footer>\n");
        page.raw("<!--\n").raw(charts.license().replace("--", "- -")).raw("\n-->\n");
        page.raw("<script>").raw(library).raw("</script>\n<script>").raw(script).raw("</script>\n</body>\n</html>\n");
        return page.toString();
    }

    /** Escapes the sequences that would end an inline script. */
    private static String inert(String script) {
        return script.replace("</script", "<\\/script").replace("<!--", "<\\!--");
    }

    private static String hash(String script) {
        return "'sha256-" + Base64.getEncoder().encodeToString(DigestUtils.sha256(script)) + "'";
    }

    private static boolean asExpected(History history) {
        return history.began().setting().expected().metBy(history);
    }

    private void header() {
        var histories = report.histories();
        var began = histories.get(0).began();
        var setting = began.setting();
        page.raw("<header>\n");
        Summary.ownersEnds(histories)
                .forEach(command -> page.raw("<p class=\"owner\">")
                        .text("To abort this run and delete the resources that it created, the cluster owner can run ")
                        .element("code", "", command)
                        .raw("</p>\n"));
        page.raw("<p class=\"kicker\">aeterna-chaos · run ").text(setting.run()).raw("</p>\n");
        page.element("h1", "class=\"" + Headline.style(report) + "\"", Headline.of(report))
                .raw("\n");
        page.raw("<dl class=\"facts\">");
        var subject = new RunSubject(histories);
        fact("Release", subject.release());
        subject.load().ifPresent(load -> fact("Load", load));
        fact("Started", WALL_TIME.format(began.wallTime()));
        fact("Seed", String.valueOf(setting.seed()));
        report.merge().ifPresent(merge -> fact("Shards", String.valueOf(merge.count())));
        fact("Provider", setting.provider());
        fact("Topology", setting.topology());
        fact("Profile", setting.profile());
        if (!setting.conditions().nodeTimers().isEmpty()) {
            fact("Node timers", setting.conditions().nodeTimers());
        }
        histories.stream()
                .map(history -> history.began().setting().conditions().deployed())
                .filter(ids -> !ids.isEmpty())
                .distinct()
                .forEach(ids -> fact("Deployed", String.join(", ", ids)));
        page.raw("</dl>\n<p class=\"flavours\">");
        var flavours = Summary.flavours(histories);
        var substitutes = histories.stream()
                .flatMap(history -> history.began().setting().conditions().substitutes().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        origin("<strong>Locally built images</strong> (flavour offline)", components(flavours, "offline"));
        origin("<strong>Substitutes</strong> (written for this project)", substitutes);
        origin("<strong>Upstream images</strong>", components(flavours, "real"));
        page.raw("</p>\n</header>\n");
        var images = VerdictConditions.images(histories);
        if (!images.isEmpty()) {
            page.raw("<details><summary>Image ids</summary><dl>");
            images.forEach((reference, ids) -> page.entry(reference, String.join(", ", ids)));
            page.raw("</dl></details>\n");
        }
    }

    private void fact(String term, String description) {
        page.raw("<div>").entry(term, description).raw("</div>");
    }

    private void origin(String markup, String names) {
        if (!names.isEmpty()) {
            page.raw(markup + ": ").text(names).raw(". ");
        }
    }

    private static String components(Map<String, String> flavours, String flavour) {
        return flavours.entrySet().stream()
                .filter(component -> component.getValue().equals(flavour))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
    }

    private void alert(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            page.raw("<section class=\"damage\" role=\"alert\"><h2>" + title + "</h2><ul>\n");
            lines.forEach(line -> page.element("li", "", line).raw("\n"));
            page.raw("</ul></section>\n");
        }
    }
}
