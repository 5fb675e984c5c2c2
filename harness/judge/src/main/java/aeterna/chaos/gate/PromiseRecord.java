package aeterna.chaos.gate;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the trials of one experiment showed of one promise.
 *
 * @param text the promise's latest wording
 * @param trials how often it was kept; an excused miss is a miss
 * @param measuredMs the time of each trial that has one
 * @param never how often it was BROKEN without a time, because what it waits for never happened
 */
public record PromiseRecord(String text, KeptRate trials, List<Long> measuredMs, int never) {
    private static final Pattern LIMIT = Pattern.compile("\\b(\\d+(?:\\.\\d+)?) (s|min)\\b");

    /** @throws IllegalArgumentException when a time or a count is negative */
    public PromiseRecord {
        Objects.requireNonNull(text, "a promise has no text");
        Objects.requireNonNull(trials, "a promise has no trials");
        measuredMs = List.copyOf(measuredMs);
        if (never < 0 || measuredMs.stream().anyMatch(time -> time < 0)) {
            throw new IllegalArgumentException("'" + text + "' has a negative time or count");
        }
    }

    /** The promises that those attempts judged, by id. */
    static SortedMap<String, PromiseRecord> of(List<History> attempts) {
        var all = new TreeMap<String, PromiseRecord>();
        for (var attempt : attempts) {
            var own = new TreeMap<String, PromiseRecord>();
            attempt.all(Finding.class)
                    .filter(finding -> finding.verdict() != Verdict.VOID || finding.missed())
                    .forEach(finding -> own.merge(finding.id(), of(finding), PromiseRecord::stricter));
            own.forEach((id, promise) -> all.merge(id, promise, PromiseRecord::and));
        }
        return all;
    }

    private static PromiseRecord of(Finding finding) {
        var timed = finding.limit().isPresent();
        var time =
                finding.measured().filter(any -> timed).map(Duration::toMillis).map(millis -> Math.max(0, millis));
        return new PromiseRecord(
                finding.promise(),
                KeptRate.once(finding.verdict() == Verdict.HELD),
                time.stream().toList(),
                timed && time.isEmpty() && finding.verdict() == Verdict.BROKEN ? 1 : 0);
    }

    /** Two promises that differ only in their limits have one id, and must not count as two trials. */
    PromiseRecord stricter(PromiseRecord other) {
        return other.trials.missed() > trials.missed() ? other : this;
    }

    PromiseRecord and(PromiseRecord later) {
        return new PromiseRecord(
                later.text,
                trials.and(later.trials),
                Stream.concat(measuredMs.stream(), later.measuredMs.stream()).toList(),
                never + later.never);
    }

    /** How often the awaited event happened at all. */
    KeptRate finished() {
        return new KeptRate(measuredMs.size(), measuredMs.size() + never);
    }

    /** The limit that the text states; infinite if it states none. */
    public double limitMillis() {
        return limitMillis(text);
    }

    static double limitMillis(String text) {
        var limit = LIMIT.matcher(text);
        return limit.find()
                ? Double.parseDouble(limit.group(1)) * (limit.group(2).equals("s") ? 1_000 : 60_000)
                : Double.POSITIVE_INFINITY;
    }
}
