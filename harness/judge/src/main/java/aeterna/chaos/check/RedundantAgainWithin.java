package aeterna.chaos.check;

import aeterna.chaos.check.cluster.DeadlinePromise;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Judges when the health checks began to pass without failing again: between the last failing poll and the next one. The time
 * counts from the removal of the fault, or from the end of a one-shot fault. It is zero if the stack was healthy by then.
 */
record RedundantAgainWithin(Duration within) implements DeadlinePromise {
    @Override
    public String id() {
        return "redundancyTime";
    }

    @Override
    public boolean limitsHealthChecks() {
        return true;
    }

    @Override
    public OptionalLong recoveryBegan(History history) {
        return history.healedAt().isPresent()
                ? history.healedAt()
                : history.last(Entry.InjectionDone.class)
                        .map(done -> OptionalLong.of(done.at()))
                        .orElseGet(history::injectedAt);
    }

    @Override
    public Finding judge(History history) {
        var act = history.injectedAt();
        if (act.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was injected");
        }
        var from = recoveryBegan(history).orElseThrow();
        var looks = history.all(Entry.Looked.class)
                .filter(look -> look.began() >= act.getAsLong())
                .toList();
        if (looks.isEmpty() || looks.getLast().at() < from) {
            return Finding.of(this, Verdict.VOID, "no health check ran after the fault");
        }
        var lastBad = looks.size() - 1;
        while (lastBad >= 0 && looks.get(lastBad).steady()) {
            lastBad--;
        }
        if (lastBad < 0) {
            return always(from, looks);
        }
        if (lastBad == looks.size() - 1) {
            return never(from, looks.get(lastBad));
        }
        var earliest = Math.max(0, looks.get(lastBad).began() - from);
        var latest = Math.max(0, looks.get(lastBad + 1).at() - from);
        var measured = Duration.ofNanos((earliest + latest) / 2);
        var error = Duration.ofNanos((latest - earliest + 1) / 2);
        var finding = happened(
                        measured,
                        "fully redundant after " + Words.of(measured) + " (±" + Words.of(error) + "), promised "
                                + Words.of(within)
                                + (history.healedAt().isPresent() ? " from the removal of the fault" : ""))
                .asStandalone()
                .withError(error);
        return relapsed(history, from, looks.subList(0, lastBad))
                ? finding.with(Remark.essential(
                        "a health check passed and then failed again: " + ClientSymptom.of(looks.get(lastBad))))
                : finding;
    }

    /** Health checks lag behind the injection. In this period a pass is not a recovery, and a later failure is not a relapse. */
    private static boolean relapsed(History history, long from, List<Entry.Looked> before) {
        var after = before.stream().filter(look -> look.at() >= from);
        return (history.healedAt().isPresent() ? after : after.dropWhile(Entry.Looked::steady))
                .anyMatch(Entry.Looked::steady);
    }

    /** A failure that no poll saw was shorter than the polling interval. */
    private Finding always(long from, List<Entry.Looked> looks) {
        var longest = 0L;
        var before = from;
        for (var look : looks) {
            longest = Math.max(longest, look.at() - before);
            before = Math.max(from, look.began());
        }
        var gap = Duration.ofNanos(longest);
        return Finding.of(
                        this,
                        gap.compareTo(within) > 0 ? Verdict.VOID : Verdict.HELD,
                        Duration.ZERO,
                        "every health check passed, at intervals of at most " + Words.of(gap) + ", promised "
                                + Words.of(within))
                .withError(gap);
    }

    private Finding never(long from, Entry.Looked last) {
        var observed = Duration.ofNanos(last.at() - from);
        var broken = observed.compareTo(within) > 0;
        return Finding.of(
                        this,
                        broken ? Verdict.BROKEN : Verdict.VOID,
                        "still not fully redundant after " + Words.of(observed) + " (limit " + Words.of(within) + ")")
                .asStandalone()
                .with(Remark.essential(ClientSymptom.of(last)))
                .whenBroken(Reason.UNHEALTHY);
    }

    @Override
    public String toString() {
        return "redundant again within " + Words.of(within);
    }

    @Override
    public String label() {
        return "time to full redundancy at most " + Words.of(within);
    }
}
