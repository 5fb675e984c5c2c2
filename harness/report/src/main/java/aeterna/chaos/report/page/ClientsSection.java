package aeterna.chaos.report.page;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.Words;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The ledger of an experiment's writes, and the outcomes of each client's requests. */
record ClientsSection(Detail detail, Html page) {
    void write(History history) {
        ledger(history);
        clients(history);
    }

    private void ledger(History history) {
        var ledger = Ledger.of(history);
        if (ledger.acknowledged().isEmpty() && ledger.unknown().isEmpty()) {
            return;
        }
        page.raw("<h3>Ledger</h3>\n<div class=\"wide\"><table class=\"ledger\"><thead>");
        page.row("th", List.of("Acknowledged", "Unknown", "Lost", "Duplicated", "Stale", "Resurrected"));
        page.raw("</thead><tbody><tr>");
        count(ledger.acknowledged(), true, false);
        count(ledger.unknown(), true, false);
        var known = ledger.complete();
        count(ledger.lost(), known || !ledger.lost().isEmpty(), true);
        count(ledger.duplicated(), known, true);
        count(ledger.stale(), known, false);
        count(ledger.resurrected(), known, true);
        page.raw("</tr></tbody></table></div>\n");
        if (!known) {
            page.element(
                            "p",
                            "class=\"quiet\"",
                            "The writes of " + String.join(", ", ledger.unread()) + " were not read back.")
                    .raw("\n");
        }
        keys("lost", "acknowledged, but missing from the store", ledger.lost(), true);
        keys("duplicated", "stored more than once", ledger.duplicated(), true);
        keys("resurrected", "rejected, but present in the store", ledger.resurrected(), true);
        keys("stale", "missing on a lagging replica", ledger.stale(), false);
    }

    private void count(Collection<String> keys, boolean known, boolean bad) {
        var alarm = bad && !keys.isEmpty() ? " alarm" : "";
        page.element("td", "class=\"n" + alarm + "\"", known ? String.valueOf(keys.size()) : "?");
    }

    private void keys(String name, String meaning, Collection<String> keys, boolean open) {
        if (keys.isEmpty()) {
            return;
        }
        page.raw("<details" + (open ? " open" : "") + "><summary>");
        page.text(keys.size() + " " + name + ": " + meaning).raw("</summary><p class=\"keys\">");
        keys.stream()
                .limit(detail.keys())
                .forEach(key -> page.element("code", "", Html.shorten(key, 100)).raw(" "));
        if (keys.size() > detail.keys()) {
            page.text("and " + (keys.size() - detail.keys()) + " more");
        }
        page.raw("</p></details>\n");
    }

    private void clients(History history) {
        if (history.clients().isEmpty()) {
            return;
        }
        page.raw("<h3>Clients</h3>\n<div class=\"wide\"><table class=\"clients\"><thead><tr>");
        page.element("th", "scope=\"col\"", "Client").element("th", "scope=\"col\" class=\"n\"", "Longest outage");
        for (var column : List.of("OK", "FAIL", "UNKNOWN", "SHED", "Median (ms)", "p99 (ms)")) {
            page.element("th", "scope=\"col\" class=\"n\"", column);
        }
        page.element("th", "scope=\"col\"", "Most frequent error").raw("</tr></thead><tbody>\n");
        for (var client : history.clients()) {
            client(history, client);
        }
        page.raw("</tbody></table></div>\n");
    }

    private void client(History history, Client client) {
        var ops = history.ops(client);
        var outcomes = ops.stream().collect(Collectors.groupingBy(Op::outcome, Collectors.counting()));
        var latencies = ops.stream()
                .filter(Op::ok)
                .mapToLong(op -> Math.max(0, op.ended() - op.scheduled()))
                .sorted()
                .toArray();
        page.raw("<tr><th scope=\"row\">").text(client.name()).raw("<br><small>");
        page.text(schedule(client) + ", timeout " + Words.of(client.deadline()));
        if (!client.caveat().isEmpty()) {
            page.raw("<br>").element("strong", "", client.caveat());
        }
        page.raw("</small></th>");
        page.element("td", "class=\"n\"", outage(history, client));
        for (var outcome : Op.Outcome.values()) {
            var count = outcomes.getOrDefault(outcome, 0L);
            page.element("td", "class=\"n\"", count == 0 ? "–" : String.valueOf(count));
        }
        page.element("td", "class=\"n\"", millis(latencies, 50)).element("td", "class=\"n\"", millis(latencies, 99));
        page.element("td", "", mostFrequent(ops)).raw("</tr>\n");
    }

    /** Durations are shown in whole milliseconds, which is too coarse for a fast client. */
    private static String schedule(Client client) {
        var nanos = client.spacing().toNanos();
        return nanos % 1_000_000 == 0
                ? "one request every " + Words.of(client.spacing())
                : Math.round(1e9 / nanos) + " requests a second";
    }

    private static String outage(History history, Client client) {
        if (!client.outside()) {
            var unanswered = history.ops(client).stream().filter(op -> !op.ok()).count();
            return "in " + client.vantage() + ", not part of the verdict; no response for about "
                    + Words.of(client.spacing().multipliedBy(unanswered));
        }
        var told = history.all(Finding.class)
                .flatMap(finding -> finding.outages().stream())
                .filter(outage -> outage.client().equals(client.name()))
                .max(Comparator.comparing(outage -> outage.measured()));
        return told.map(outage -> Timeline.words(outage, history)).orElse("none");
    }

    private static String millis(long[] sorted, int percent) {
        if (sorted.length == 0) {
            return "–";
        }

        return BigDecimal.valueOf(Quantile.LOWER.of(sorted, percent / 100.0), 6)
                .setScale(1, RoundingMode.HALF_UP)
                .toPlainString();
    }

    private static String mostFrequent(List<Op> ops) {
        var errors = ops.stream()
                .filter(op -> !op.ok() && !op.error().isEmpty())
                .collect(Collectors.groupingBy(Op::error, TreeMap::new, Collectors.counting()));
        return errors.entrySet().stream()
                .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(most -> most.getValue() + " × " + Html.shorten(most.getKey(), 200))
                .orElse("–");
    }
}
