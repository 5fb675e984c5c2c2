package aeterna.chaos.explore;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param verdicts how many of the generated schedules had each verdict; runs for shrinking and replays are not counted
 * @param healedEarly how many of the VOID ones kept every other promise, but recovered only when a short fault was removed
 * @param overlaps how many different pairs of faults overlapped in the schedules that were judged
 * @param stopped why the search ended early
 * @param safety the summary of a safety search, which has its own verdict
 */
public record SearchResult(
        Map<Verdict, Integer> verdicts,
        int healedEarly,
        int overlaps,
        List<Discovery> findings,
        Duration took,
        Optional<Problem> stopped,
        Optional<SafetySummary> safety) {
    public SearchResult {
        verdicts = Map.copyOf(verdicts);
        findings = List.copyOf(findings);
    }

    SearchResult with(SafetySummary summary) {
        return new SearchResult(verdicts, healedEarly, overlaps, findings, took, stopped, Optional.of(summary));
    }

    /** Why the search is VOID. */
    public String whyVoid() {
        return safety.map(SafetySummary::because)
                .orElse(stopped.isPresent() ? "the search ended early" : "too many schedules were VOID");
    }

    /** BROKEN if anything was found. HELD needs a complete search in which more schedules were HELD than proved nothing. */
    public Verdict verdict() {
        if (safety.isPresent()) {
            return safety.get().verdict();
        }
        if (!findings.isEmpty()) {
            return Verdict.BROKEN;
        }
        return stopped.isEmpty() && count(Verdict.HELD) > count(Verdict.VOID) - healedEarly
                ? Verdict.HELD
                : Verdict.VOID;
    }

    /** How many of the generated schedules had that verdict. */
    public int count(Verdict verdict) {
        return verdicts.getOrDefault(verdict, 0);
    }

    @Override
    public String toString() {
        if (safety.isPresent()) {
            return safety.get().toString();
        }
        var schedules = verdicts.values().stream().mapToInt(Integer::intValue).sum();
        return "schedules: " + schedules + " in " + DurationText.of(took) + " (" + count(Verdict.HELD) + " HELD, "
                + count(Verdict.BROKEN) + " BROKEN, " + count(Verdict.VOID) + " VOID"
                + (healedEarly == 0 ? "" : ", of which " + healedEarly + " ended-by-healing")
                + "); pairs of overlapping faults: "
                + overlaps + "; findings: " + findings.size();
    }
}
