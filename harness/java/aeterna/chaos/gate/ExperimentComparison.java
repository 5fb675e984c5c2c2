package aeterna.chaos.gate;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.gate.Baseline.ScenarioBaseline;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Series;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** One experiment of a run, compared with the same experiment of the baseline. Each list holds one line apiece. */
final class ExperimentComparison {
    /** A lower kept-rate passes only if chance explains it at least this well. */
    private static final double SUSPECT_RATE_LEVEL = 0.1;

    final List<String> worse = new ArrayList<>();
    final List<String> unproven = new ArrayList<>();
    final List<String> notCompared = new ArrayList<>();
    final List<String> withinTolerance = new ArrayList<>();

    /** The smallest detectable slowdown of each time that was compared. */
    final List<Double> detectable = new ArrayList<>();

    private final Series series;
    private final ScenarioBaseline before;
    private final Slowdown slowdown;
    private final double rateLevel;
    private int untold;
    private int noisy;
    private boolean needsTrials;

    /** @param rateLevel a lower kept-rate is worse if it is at most this likely by chance */
    ExperimentComparison(Series series, ScenarioBaseline before, Slowdown slowdown, double rateLevel) {
        this.series = series;
        this.before = before;
        this.slowdown = slowdown;
        this.rateLevel = rateLevel;
        var now = ScenarioBaseline.of(series);
        var explained = verdict(now);
        now.promises().forEach((id, promise) -> {
            if (!explained) {
                kept(id, promise);
            }
            times(id, promise);
        });
        before.promises().forEach((id, promise) -> judged(id, promise, now));
    }

    /** How many times could not be compared. */
    int untold() {
        return untold;
    }

    /** How many times pass only because the baseline's noise exceeds the tolerance. */
    int noisy() {
        return noisy;
    }

    /** Whether more trials of the run would not change the result. */
    boolean decided() {
        return !worse.isEmpty() || !needsTrials;
    }

    /** Compares the experiment as a whole; true if it is BROKEN for the first time, so that its promises need no lines. */
    private boolean verdict(ScenarioBaseline now) {
        var notApplicable = before.trials().of() == 0 && series.asExpected();
        first(Verdict.VOID)
                .filter(history -> !notApplicable)
                .ifPresent(history -> unproven.add(line(
                        before.verdict() + " became VOID: " + history.judged().because())));
        var broken = first(Verdict.BROKEN).filter(history -> before.trials().missed() == 0);
        if (broken.isPresent()) {
            worse.add(line(before.verdict() + " became BROKEN: "
                    + broken.get().judged().because()));
        } else {
            rate("held", before.trials(), now.trials());
        }
        return broken.isPresent();
    }

    private Optional<History> first(Verdict verdict) {
        return series.counted().stream()
                .filter(history -> history.judged().verdict() == verdict)
                .findFirst();
    }

    /** A promise that was dropped, or is VOID beside a BROKEN one, has no evidence although the experiment has a verdict. */
    private void judged(String id, PromiseRecord was, ScenarioBaseline now) {
        var judged =
                now.promises().containsKey(id) ? now.promises().get(id).trials().of() : 0;
        var trials = now.trials().of();
        if (judged < trials
                && (judged == 0 || was.trials().of() >= before.trials().of())) {
            unproven.add(line(id + " is in the baseline, but this run evaluated it in only " + judged + " of " + trials
                    + " trials"));
        }
    }

    private void kept(String id, PromiseRecord now) {
        var known = Optional.ofNullable(before.promises().get(id));
        var rate = known.map(PromiseRecord::trials).orElse(KeptRate.NONE);
        var broken = series.counted().stream()
                .flatMap(history -> history.all(Finding.class))
                .filter(finding -> finding.id().equals(id) && finding.verdict() == Verdict.BROKEN)
                .findFirst();
        if (broken.isEmpty() || rate.missed() > 0) {
            known.ifPresent(promise -> {
                rate(id + ": held", rate, now.trials());
                finished(id, promise, now);
            });
        } else if (before.missesKnown()
                || known.filter(promise -> !promise.measuredMs().isEmpty()).isPresent()) {
            worse.add(line(id + " is BROKEN, but was never BROKEN in the baseline: "
                    + broken.get().because()));
        } else {
            unproven.add(
                    line(id + " is BROKEN, and the baseline's old format does not record whether it was BROKEN before: "
                            + broken.get().because() + ". Record a new baseline"));
        }
    }

    /** A promise that was late and is now never kept has the same kept-rate and no time to compare. */
    private void finished(String id, PromiseRecord was, PromiseRecord now) {
        if (now.never() > 0 && was.never() == 0 && !was.measuredMs().isEmpty()) {
            worse.add(line(id + ": never finished in " + now.never() + " of "
                    + now.finished().of() + " trials, but always finished in the baseline"));
        } else {
            rate(id + ": finished", was.finished(), now.finished());
        }
    }

    private void rate(String what, KeptRate was, KeptRate now) {
        if (was.of() == 0 || !now.below(was)) {
            return;
        }
        var chance = now.chanceGiven(was);
        var line = line(what + " in " + now + " trials, compared with " + was + " in the baseline");
        if (chance <= rateLevel) {
            worse.add(line);
        } else if (chance <= SUSPECT_RATE_LEVEL || now.farBelow(was) || now.of() < Slowdown.TRIALS) {
            unproven.add(line + ": too few trials to rule out chance");
            needsTrials = true;
        }
    }

    private void times(String id, PromiseRecord promise) {
        var now = promise.measuredMs();
        var was = Optional.ofNullable(before.promises().get(id))
                .map(PromiseRecord::measuredMs)
                .orElse(List.of());
        if (now.isEmpty()) {
            if (!was.isEmpty()) {
                untold++;
                notCompared.add(line(id + " has no measurement in this run"));
            }
        } else if (was.isEmpty()) {
            untold++;
            notCompared.add(line(id + " has no measurement in the baseline"));
        } else if (Slowdown.comparable(was, now)) {
            compare(id, was, now);
        } else {
            untold++;
            var runIsShort = was.size() >= Slowdown.TRIALS;
            needsTrials |= runIsShort;
            unproven.add(medians(id, was, now) + ": not compared, because " + (runIsShort ? "the run" : "the baseline")
                    + " has fewer than " + Slowdown.TRIALS + " trials");
        }
    }

    private void compare(String id, List<Long> was, List<Long> now) {
        var smallest = slowdown.detectable(was, now);
        detectable.add(smallest);
        var medians = medians(id, was, now);
        switch (slowdown.of(was, now)) {
            case SLOWER_MEDIAN -> worse.add(medians + slowest(id));
            case SLOWER_TAIL -> worse.add(medians + tail(was, now) + slowest(id));
            case WITHIN_TOLERANCE -> withinTolerance.add(medians + "; detectable: " + Gate.percent(smallest));
            case WITHIN_NOISE -> {
                noisy++;
                withinTolerance.add(medians + possible(was, now)
                        + ", which is within the baseline's noise; detectable: " + Gate.percent(smallest));
            }
            case UNDECIDED -> {
                needsTrials = true;
                unproven.add(medians + tail(was, now) + possible(was, now) + ", and the tolerance is "
                        + Gate.percent(slowdown.tolerance()));
            }
        }
    }

    private static String possible(List<Long> was, List<Long> now) {
        return "; may be up to " + Gate.percent(Math.max(0, Slowdown.possible(was, now))) + " slower";
    }

    private String medians(String id, List<Long> was, List<Long> now) {
        var from = Slowdown.median(was);
        var to = Slowdown.median(now);
        var change = from == 0 ? "" : " (" + (to < from ? "-" : "+") + Gate.percent(Math.abs(to / from - 1)) + ")";
        return line(id + ": " + words(from) + " became " + words(to) + change + ", medians of " + was.size() + " and "
                + now.size() + " trials");
    }

    private static String tail(List<Long> was, List<Long> now) {
        var slow = Slowdown.outsideTail(was, now).missed();
        return slow == 0
                ? ""
                : "; " + slow + " took over " + words(Slowdown.tailFrom(was)) + ", compared with "
                        + Slowdown.outsideTail(was, was).missed() + " in the baseline";
    }

    /** Where the time went in the slowest trial, for promises about outages. */
    private String slowest(String id) {
        return series.counted().stream()
                .filter(history -> history.all(Finding.class)
                        .anyMatch(finding ->
                                finding.id().equals(id) && !finding.outages().isEmpty()))
                .flatMap(history -> Attribution.of(history).stream())
                .max(Comparator.comparing(split -> split.outage().measured()))
                .map(split -> "; " + split)
                .orElse("");
    }

    private static String words(double millis) {
        return Words.of(Duration.ofMillis(Math.round(millis)));
    }

    private String line(String text) {
        return series.scenario() + ": " + text;
    }
}
