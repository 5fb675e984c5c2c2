package aeterna.chaos.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All that a run has of one scenario, trial by trial. A {@linkplain History#repeatable() repeatable} VOID that was repeated is
 * not counted, but stays to be seen. Every other attempt is counted, however often the scenario was run.
 *
 * @param histories at least one, in the order in which they were written
 */
public record Series(List<History> histories) {
    /** That many trials without a failure bound the failure rate at 10 %, with 95 % confidence. */
    private static final int CONVINCING_TRIALS = 29;

    /** Releases that wrote an earlier format repeated any VOID. Their runs keep the verdicts that they were given. */
    private static final int FIRST_FORMAT_KEEPING_MISSES = 3;

    public Series {
        histories = List.copyOf(histories);
    }

    /** The series of a run's histories, in the order of their beginnings. */
    public static List<Series> of(List<History> histories) {
        var series = new ArrayList<List<History>>();
        Map<String, List<History>> open = new HashMap<>();
        for (var history : histories) {
            var setting = history.began().setting();
            var of = open.get(setting.scenario());
            // The same attempt at the same trial a second time is another experiment of that name.
            if (of == null || of.stream().anyMatch(earlier -> trial(earlier).equals(setting.trial()))) {
                of = new ArrayList<>();
                open.put(setting.scenario(), of);
                series.add(of);
            }
            of.add(history);
        }
        return series.stream().map(Series::new).toList();
    }

    /** {@code Class.method}. */
    public String scenario() {
        return histories.get(0).began().setting().scenario();
    }

    /** What it is expected to end with: the last word, for it may have been corrected between two parts of a run. */
    public Expectation expected() {
        return histories.get(histories.size() - 1).began().setting().expected();
    }

    /** The histories that count: all but those that were {@linkplain #repeated replaced}. */
    public List<History> counted() {
        return histories.stream().filter(history -> !repeated(history)).toList();
    }

    /** True for a VOID that a later attempt has replaced. */
    public boolean repeated(History history) {
        return histories.stream()
                .filter(later -> trial(later).number() == trial(history).number()
                        && trial(later).attempt() > trial(history).attempt())
                .anyMatch(later -> later.began().format() < FIRST_FORMAT_KEEPING_MISSES
                        ? history.judged().verdict() == Verdict.VOID
                        : history.repeatable());
    }

    /** The one that decides: what deviates from what was expected before what proved nothing, then a miss, then the slowest. */
    public History decisive() {
        return counted().stream()
                .max(Comparator.<History, Expectation.Match>comparing(expected()::match)
                        .thenComparing(history -> history.judged().verdict() != Verdict.HELD)
                        .thenComparing(Series::slowest)
                        .thenComparing(history -> -trial(history).number()))
                .orElseThrow();
    }

    /** The attempt that gives the series its verdict: the decisive one, unless that is an unexpected HELD among misses. */
    public History representative() {
        var decisive = decisive();
        return decisive.judged().verdict() != Verdict.HELD
                ? decisive
                : counted().stream()
                        .filter(history -> history.judged().verdict() != Verdict.HELD)
                        .max(Comparator.comparing(history -> history.judged().verdict() == Verdict.BROKEN))
                        .orElse(decisive);
    }

    /** HELD only if every counted attempt was. */
    public Verdict verdict() {
        return representative().judged().verdict();
    }

    /** What its number of trials proves; its text is the sentence for reports. */
    public TrialEvidence evidence() {
        var verdicts =
                counted().stream().map(history -> history.judged().verdict()).toList();
        return new TrialEvidence(
                Collections.frequency(verdicts, Verdict.HELD),
                Collections.frequency(verdicts, Verdict.BROKEN),
                verdicts.size());
    }

    /**
     * The sequential test without a baseline: true once a counted attempt is VOID or not as expected, which no further trial can
     * undo, or once enough were as expected to bound the rate of surprises at 10 %.
     */
    public boolean decided() {
        return !asExpected() || verdict() == Verdict.VOID || counted().size() >= CONVINCING_TRIALS;
    }

    /** True when all that counts ended as expected. */
    public boolean asExpected() {
        return expected().metBy(decisive());
    }

    /** What was measured of each promise that has a number, trial by trial, excused misses included. */
    public Map<String, List<Duration>> measured() {
        var measured = new LinkedHashMap<String, List<Duration>>();
        counted().stream()
                .flatMap(history -> history.all(Finding.class))
                .filter(finding ->
                        finding.limit().isPresent() && (finding.verdict() != Verdict.VOID || finding.overLimit()))
                .forEach(finding -> finding.measured()
                        .ifPresent(time -> measured.computeIfAbsent(finding.promise(), promise -> new ArrayList<>())
                                .add(time)));
        return measured;
    }

    private static Duration slowest(History history) {
        return history.all(Finding.class)
                .flatMap(finding -> finding.measured().stream())
                .findFirst()
                .orElse(Duration.ZERO);
    }

    private static Trial trial(History history) {
        return history.began().setting().trial();
    }
}
