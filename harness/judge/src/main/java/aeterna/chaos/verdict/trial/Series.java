package aeterna.chaos.verdict.trial;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.FormatRule;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All trials of one scenario in a run. A {@linkplain History#repeatable() repeatable} VOID that was retried is shown but not counted. Every
 * other attempt counts.
 *
 * @param histories at least one, in the order in which they were written
 */
public record Series(List<History> histories) {
    /** That many trials without a failure bound the failure rate at 10 %, with 95 % confidence. */
    private static final int CONVINCING_TRIALS = 29;

    public Series {
        histories = List.copyOf(histories);
    }

    /** Groups a run's histories into series, in start order. */
    public static List<Series> of(List<History> histories) {
        var series = new ArrayList<List<History>>();
        Map<String, List<History>> open = new HashMap<>();
        for (var history : histories) {
            var setting = history.began().setting();
            // Rounds interleave the trials of experiments that share a scenario.
            var titled = series.stream()
                    .filter(one -> one.get(0).began().setting().scenario().equals(setting.scenario())
                            && one.get(0)
                                    .began()
                                    .experiment()
                                    .equals(history.began().experiment()));
            var of = titled.reduce((earlier, later) -> later).orElse(open.get(setting.scenario()));
            // A duplicate trial and attempt number means a second experiment with the same name.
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

    /** The latest expectation, because it may have been corrected before the run was resumed. */
    public Expectation expected() {
        return histories.getLast().began().setting().expected();
    }

    /** The histories that count: all but those that were {@linkplain #repeated replaced}. */
    public List<History> counted() {
        return histories.stream().filter(history -> !repeated(history)).toList();
    }

    /** The attempts at the trial with that number. */
    public TrialAttempts attemptsAt(int number) {
        return new TrialAttempts(
                histories.stream()
                        .filter(history -> trial(history).number() == number)
                        .toList(),
                expected());
    }

    /** Whether the trial of that attempt can still be decided by further attempts. */
    public boolean awaitsAttempts(History attempt) {
        return attemptsAt(trial(attempt).number()).open();
    }

    /** The counted attempts that decide the verdict: all but the {@linkplain #outweighed outweighed} ones. */
    public List<History> deciding() {
        return counted().stream().filter(history -> !outweighed(history)).toList();
    }

    /** True for an excused miss whose trial was decided by further attempts. It stays in the statistics. */
    public boolean outweighed(History history) {
        if (history.all(Finding.class).noneMatch(Finding::starved)) {
            return false;
        }
        var attempts = attemptsAt(trial(history).number());
        return attempts.outweighed() && attempts.excused().contains(history);
    }

    /** True for a VOID that a later attempt has replaced. */
    public boolean repeated(History history) {
        return histories.stream()
                .filter(later -> trial(later).number() == trial(history).number()
                        && trial(later).attempt() > trial(history).attempt())
                .anyMatch(later -> !FormatRule.LASTING_MISSES.appliesTo(later)
                        ? history.judged().verdict() == Verdict.VOID
                        : history.repeatable());
    }

    /** The worst deciding attempt. A deviation ranks first, then missing evidence, then a miss, then the slowest. */
    public History decisive() {
        return deciding().stream()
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
                : deciding().stream()
                        .filter(history -> history.judged().verdict() != Verdict.HELD)
                        .max(Comparator.comparing(history -> history.judged().verdict() == Verdict.BROKEN))
                        .orElse(decisive);
    }

    /** HELD only if every deciding attempt was. */
    public Verdict verdict() {
        return representative().judged().verdict();
    }

    /** False if all its attempts belong to one trial. */
    boolean hasSeveralTrials() {
        return counted().stream()
                        .map(history -> trial(history).number())
                        .distinct()
                        .count()
                > 1;
    }

    /** The bounds on the failure rate that these trials support. */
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
        return !asExpected() || verdict() == Verdict.VOID || deciding().size() >= CONVINCING_TRIALS;
    }

    /** Whether every deciding attempt met the expectation. */
    public boolean asExpected() {
        return expected().metBy(decisive());
    }

    /** The measurements of each timed promise in trial order, including excused misses. */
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
