package aeterna.chaos.report;

import aeterna.chaos.format.Html;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Where a run's time went. The times of merged shards add up.
 *
 * @param activities in their order, without those that the histories do not record
 */
public record TimeSpent(Map<Activity, Duration> activities) {
    public static TimeSpent of(List<History> histories) {
        var spent = new EnumMap<Activity, Duration>(Activity.class);
        for (var history : histories) {
            history.all(RunEvent.Prepared.class)
                    .forEach(prepared -> spent.merge(prepared.activity(), prepared.took(), Duration::plus));
            var phases = history.all(Entry.PhaseBegan.class).toList();
            for (var i = 0; i < phases.size(); i++) {
                var end = i + 1 < phases.size() ? phases.get(i + 1).at() : history.lastTimestamp();
                var phase = phases.get(i);
                spent.merge(Activity.of(phase.phase()), Duration.ofNanos(end - phase.at()), Duration::plus);
            }
        }
        return new TimeSpent(spent);
    }

    public Duration total() {
        return activities.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /** For {@code summary.json}. */
    Map<String, Long> millis() {
        var millis = new LinkedHashMap<String, Long>();
        activities.forEach(
                (activity, took) -> millis.put(activity.name().toLowerCase(Locale.ROOT), Summary.millis(took)));
        return millis;
    }

    /** For the console, each line with its line feed; empty if no time was recorded. */
    public String text() {
        if (total().isZero()) {
            return "";
        }
        var text = new StringBuilder(title()).append('\n');
        rows().forEach(row -> text.append(String.format(Locale.ROOT, "  %-38s %11s %6s", row.toArray()))
                .append('\n'));
        return text.toString();
    }

    public void write(Html page) {
        if (total().isZero()) {
            return;
        }
        page.raw("<details class=\"time-spent\">").element("summary", "", title());
        page.raw("<table><thead>")
                .row("th", List.of("Activity", "Time", "Share"))
                .raw("</thead><tbody>");
        rows().forEach(row -> page.row("td", row));
        page.raw("</tbody></table></details>\n");
    }

    private String title() {
        return "Time spent: " + DurationText.of(total());
    }

    private List<List<String>> rows() {
        var total = (double) total().toNanos();
        return activities.entrySet().stream()
                .map(spent -> List.of(
                        spent.getKey().words(),
                        DurationText.of(spent.getValue()),
                        Math.round(100 * (spent.getValue().toNanos() / total)) + " %"))
                .toList();
    }
}
