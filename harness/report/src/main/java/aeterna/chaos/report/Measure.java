package aeterna.chaos.report;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One promise in a few words, such as {@code recovery 0.3 s of 10 s}.
 *
 * @param share the part of its limit that it used; 0 if it has no time
 */
public record Measure(String text, boolean missed, double share) {
    static List<Measure> of(History history) {
        var readBack = history.all(LedgerEvent.WritesFound.class)
                .map(found -> new Measure(
                        found.count() + (found.count() == 1 ? " write" : " writes") + " read back", false, 0));
        return Stream.concat(history.all(Finding.class).flatMap(finding -> of(finding).stream()), readBack)
                .toList();
    }

    private static Optional<Measure> of(Finding finding) {
        var broken = finding.verdict() == Verdict.BROKEN;
        if (finding.limit().isEmpty() || finding.measured().isEmpty() || (broken && !finding.overLimit())) {
            return broken ? Optional.of(new Measure("broke " + finding.id(), true, 0)) : Optional.empty();
        }
        if (finding.verdict() == Verdict.VOID && !finding.overLimit()) {
            return Optional.empty();
        }
        var limit = finding.limit().orElseThrow();
        var measured = finding.measured().orElseThrow();
        // Rounding must not put a time on the other side of its limit.
        var rounded = rounded(measured);
        var shown = rounded.equals(limit) || (rounded.compareTo(limit) > 0) != finding.overLimit()
                ? exact(measured)
                : Words.of(rounded);
        var open = finding.reason() == Reason.NEVER_RECOVERED ? "over " : "";
        return Optional.of(new Measure(
                name(finding.id()) + " " + open + shown + " of " + Words.of(limit)
                        + (finding.intermittent() ? " (intermittent)" : ""),
                finding.overLimit(),
                (double) measured.toNanos() / Math.max(1, limit.toNanos())));
    }

    /** A time to a tenth of a second. */
    public static String brief(Duration time) {
        return Words.of(rounded(time));
    }

    private static String exact(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }

    private static Duration rounded(Duration time) {
        return Duration.ofMillis(100 * Math.round(time.toMillis() / 100.0));
    }

    /** Such as {@code leader election (qdrant)} for {@code leaderElection.qdrant}. A list of workloads would not fit on the line. */
    private static String name(String id) {
        var parts = id.split("\\.", 2);
        return parts[0].replaceFirst("Time$", "")
                        .replaceAll("(?<=[a-z])(?=[A-Z])", " ")
                        .toLowerCase(Locale.ROOT)
                + (parts.length == 1 || parts[1].contains("+") ? "" : " (" + parts[1] + ")");
    }
}
