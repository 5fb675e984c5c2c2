package aeterna.chaos.gate;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.gate.Baseline.ScenarioBaseline;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.model.results.SideBySide;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One experiment of a run, compared with its expectation and then with the baseline or the reference. Each list has one line per item. */
final class ExperimentComparison {
    /** After this many rounds without evidence from the reference, more are not worth their time. */
    private static final int MOST_LACKING = 3;

    final List<String> worse = new ArrayList<>();
    final List<String> unproven = new ArrayList<>();
    final List<String> notCompared = new ArrayList<>();
    final List<GateResult.GatedTime> times = new ArrayList<>();
    final List<SideBySide> figures = new ArrayList<>();

    /** What further trials could decide. The lines lack the experiment's name. */
    final List<String> doubts = new ArrayList<>();

    private final Series series;
    private final SlowdownTolerance tolerance;
    private final boolean paired;
    private final List<History> measured;
    private boolean exhausted;

    /** @param origin says whether a deviation is new */
    private ExperimentComparison(Series series, SlowdownTolerance tolerance, boolean paired, String origin) {
        this.series = series;
        this.tolerance = tolerance;
        this.paired = paired;
        checkPromises(origin);
        // A starved attempt measured the host, so it stays out of every rate and time.
        measured =
                series.counted().stream().filter(history -> !starved(history)).toList();
        exhausted = series.deciding().stream().anyMatch(ExperimentComparison::starved);
        if (exhausted && unproven.isEmpty()) {
            unproven.add(line("a limit was missed while the testbed was short of CPUs"));
        }
    }

    static ExperimentComparison withBaseline(
            Series series, Optional<ScenarioBaseline> before, SlowdownTolerance tolerance) {
        var comparison = new ExperimentComparison(series, tolerance, false, "");
        comparison.compare(comparison.measured, before);
        return comparison;
    }

    static ExperimentComparison withReference(Series series, List<History> reference, SlowdownTolerance tolerance) {
        var comparison = new ExperimentComparison(series, tolerance, true, origin(series, reference, "the reference"));
        comparison.comparePairs(reference);
        comparison.compareShortages(reference);
        return comparison;
    }

    /** Compares no times. The caller adds what it finds. */
    static ExperimentComparison withExpectation(Series series, List<History> reference, String name) {
        return new ExperimentComparison(series, SlowdownTolerance.DEFAULT, true, origin(series, reference, name));
    }

    /** Whether the reference breaks the promises that the release broke; empty if nothing shows that. */
    private static String origin(Series series, List<History> reference, String name) {
        var broken = promises(List.of(series.decisive()), Verdict.BROKEN);
        var proven = reference.stream()
                .filter(history -> history.judged().verdict() != Verdict.VOID)
                .toList();
        var fresh = new ArrayList<>(broken);
        fresh.removeAll(promises(proven, Verdict.BROKEN));
        if (broken.isEmpty()
                || proven.isEmpty()
                || promises(proven, Verdict.VOID).containsAll(broken)) {
            return "";
        }
        return fresh.isEmpty()
                ? ". The defect is not new: " + name + " breaks " + String.join(", ", broken) + " too"
                : ". The defect is new: " + name + " does not break " + String.join(", ", fresh);
    }

    private static List<String> promises(List<History> attempts, Verdict verdict) {
        return attempts.stream()
                .flatMap(history -> history.all(Finding.class))
                .filter(finding -> finding.verdict() == verdict)
                .map(Finding::id)
                .distinct()
                .toList();
    }

    /** A release that needs more CPU than its reference must not pass because its misses are excused. */
    private void compareShortages(List<History> reference) {
        var ofRelease = series.counted().stream()
                .filter(ExperimentComparison::shortOfCpu)
                .count();
        // An unchanged release has an occasional excused miss too.
        var lasting = 2 * trials(series.counted().stream().filter(ExperimentComparison::starved))
                        > trials(series.counted().stream())
                || series.counted().stream().anyMatch(ExperimentComparison::shortBeforeFault);
        if (lasting
                && worse.isEmpty()
                && unproven.isEmpty()
                && reference.stream().noneMatch(ExperimentComparison::shortOfCpu)) {
            var shortage = "only the release was short of CPU, in " + ofRelease + " of "
                    + series.counted().size() + " attempts";
            doubts.add(shortage);
            unproven.add(line(shortage));
        }
    }

    private static long trials(Stream<History> attempts) {
        return attempts.map(history -> history.began().setting().trial().number())
                .distinct()
                .count();
    }

    static boolean shortOfCpu(History history) {
        return starved(history) || shortBeforeFault(history);
    }

    private static boolean shortBeforeFault(History history) {
        return history.metShortageWith(RunEvent.ShortageResponse.PROCEED);
    }

    private static boolean starved(History history) {
        return history.judged().reason() == Reason.CPU_STARVED
                || history.all(Finding.class).anyMatch(Finding::starved);
    }

    private void comparePairs(List<History> reference) {
        if (series.verdict() == Verdict.VOID && series.asExpected()) {
            compare(measured, Optional.of(ScenarioBaseline.of(new Series(reference))));
            return;
        }
        var pairs = TrialPairs.of(
                measured.stream().filter(history -> !history.repeatable()).toList(), reference);
        var count = pairs.release().size();
        var sound = worse.isEmpty() && unproven.isEmpty();
        compare(
                count == 0 ? measured : pairs.release(),
                Optional.of(ScenarioBaseline.of(new Series(pairs.reference()))).filter(any -> count > 0));
        if (count > 0) {
            var levels = new PairedLevels(pairs);
            levels.slowClient().ifPresent(slow -> add(ComparisonState.WORSE, slow));
            levels.compareErrorRate(tolerance, this::add);
            figures.addAll(levels.figures(series.scenario()));
        }
        var givenUp = pairs.lacking().size() >= MOST_LACKING;
        if (sound && (count < ReferenceTrials.LEAST_PAIRS || (givenUp && !doubts.isEmpty()))) {
            if (doubts.isEmpty()) {
                doubts.add("a pass needs " + ReferenceTrials.LEAST_PAIRS + " rounds that can be compared");
            }
            unproven.add(line("too few trials could be compared with the reference (" + count + ")"
                    + pairs.lacking().stream()
                            .findFirst()
                            .map(why -> ": " + why)
                            .orElse("")));
        } else if (count > 0) {
            pairs.lacking().forEach(why -> notCompared.add(line("one trial, in which " + why)));
            times.stream()
                    .filter(time -> time.baselineMs().isEmpty())
                    .forEach(time -> notCompared.add(line("the reference has no time for " + time.promise())));
        }
        exhausted |= givenUp;
    }

    private String other() {
        return paired ? "the reference" : "the baseline";
    }

    private void compare(List<History> trials, Optional<ScenarioBaseline> before) {
        exhausted |= !tolerance.needsProof() && trials.size() >= Slowdown.MAX_TRIALS;
        var now = ScenarioBaseline.of(new Series(trials));
        if (before.filter(now::hasOtherLoad).isPresent()) {
            unproven.add(line("it ran at " + now.fittedPercent() + "% of its request rates, and " + other() + " at "
                    + before.orElseThrow().fittedPercent()
                    + "%. ./chaos run --gate without --rate uses the same rates"));
            return;
        }
        if (worse.isEmpty()) {
            before.ifPresent(was -> compareRates(was, now));
        }
        now.promises().forEach((id, promise) -> {
            if (!promise.measuredMs().isEmpty()) {
                compareTimes(
                        id,
                        promise,
                        before.map(was -> was.promises().get(id))
                                .filter(was -> !was.measuredMs().isEmpty()));
            }
        });
    }

    /** Whether the experiment needs no further trial. No trial undoes a result that is not as expected. */
    boolean decided() {
        return doubts.isEmpty() || !worse.isEmpty() || !series.asExpected() || exhausted;
    }

    private void checkPromises(String origin) {
        var history = series.decisive();
        var expected = history.began().setting().expected();
        var match = expected.match(history);
        var result = line(history.judged().verdict() + " (" + history.judged().because() + "), expected " + expected);
        if (match == Expectation.Match.DEVIATED) {
            worse.add(result + origin);
            return;
        }
        if (match == Expectation.Match.UNPROVEN) {
            unproven.add(result + (history.judged().verdict() == Verdict.VOID ? "" : "; a promise is VOID"));
        } else if (history.judged().verdict() == Verdict.VOID) {
            notCompared.add(line(expected.toString()));
        }
        SafetyViolations.firstUnnamed(series)
                .ifPresent(finding -> worse.add(line(finding.id()
                        + " is BROKEN, and the expectation does not name this safety promise: " + finding.because())));
    }

    private void compareRates(ScenarioBaseline before, ScenarioBaseline now) {
        var trials = before.trials().of();
        if (trials > 0 && now.trials().of() == 0 && unproven.isEmpty()) {
            unproven.add(line("not applicable in this run, but " + before.verdict() + " in " + other()));
        }
        compareRate("held", before.trials(), now.trials());
        // An implicit check has a finding only when it fails.
        var unlisted = before.missesKnown() ? new KeptRate(trials, trials) : KeptRate.NONE;
        now.promises().forEach((id, promise) -> {
            var was = Optional.ofNullable(before.promises().get(id));
            var rate = was.map(PromiseRecord::trials).orElse(unlisted);
            if (!rate.equals(before.trials()) || !promise.trials().equals(now.trials())) {
                compareRate(id + " held", rate, promise.trials());
            }
            was.ifPresent(known -> compareRate(id + " finished", known.finished(), promise.finished()));
        });
        before.promises().forEach((id, was) -> {
            var judged = now.promises().containsKey(id)
                    ? now.promises().get(id).trials().of()
                    : 0;
            var dropped = judged == 0 && was.trials().kept() > 0;
            // An implicit check that the reference always failed has no finding in a release that fixes it.
            var fixed = paired && was.trials().kept() == 0;
            if (!fixed && judged < now.trials().of() && (dropped || was.trials().of() >= trials)) {
                unproven.add(line(id + " is in " + other() + ", but this run evaluated it in only " + judged + " of "
                        + now.trials().of() + " trials"));
            }
        });
    }

    private void compareRate(String what, KeptRate was, KeptRate now) {
        add(now.comparedWith(was), what + " in " + now + " trials, compared with " + was + " in " + other());
    }

    private void compareTimes(String id, PromiseRecord promise, Optional<PromiseRecord> before) {
        var now = promise.measuredMs();
        var limit = limit(id);
        var mean = Math.round(Slowdown.mean(now));
        if (before.isEmpty()) {
            times.add(new GateResult.GatedTime(
                    series.scenario(), id, limit, mean, now.size(), Optional.empty(), Optional.empty()));
            return;
        }
        var was = before.get();
        // Raising a limit must not widen the margin until a new baseline is recorded.
        var lower = was.limitMillis() < promise.limitMillis() ? Math.min((double) limit, was.limitMillis()) : limit;
        var slowdown = new Slowdown(was.measuredMs(), now, lower, tolerance, paired);
        var state = slowdown.state();
        var slower = state == ComparisonState.WORSE;
        add(
                state,
                id + ": " + words(slowdown.baselineMean()) + " became " + words(Slowdown.mean(now))
                        + ", and the margin is " + words(slowdown.margin()) + (slower ? slowest(id) : ""));
        if (!slower) {
            compareRate(
                    id + " stayed under " + words(slowdown.tailFrom()),
                    slowdown.outsideTail(was.measuredMs()),
                    slowdown.outsideTail(now));
        }
        if (slowdown.unseen().isEmpty() && !paired) {
            notCompared.add(line(id + " has one trial on each side, so its noise is unknown"));
        }
        times.add(new GateResult.GatedTime(
                series.scenario(),
                id,
                limit,
                mean,
                now.size(),
                Optional.of(Math.round(slowdown.baselineMean())),
                slower ? Optional.empty() : slowdown.unseen()));
    }

    private long limit(String id) {
        return series.counted().stream()
                .flatMap(history -> history.all(Finding.class))
                .filter(finding -> finding.id().equals(id))
                .flatMap(finding -> finding.limit().stream())
                .mapToLong(Duration::toMillis)
                .min()
                .orElseThrow();
    }

    void add(ComparisonState state, String text) {
        if (state != ComparisonState.FINE) {
            doubts.add(text);
        }
        if (state == ComparisonState.WORSE) {
            worse.add(line(text));
        } else if (state == ComparisonState.SUSPICIOUS) {
            unproven.add(line(text + ": too few trials to decide"));
        }
    }

    /** Where the time went in the slowest trial, for promises about outages. */
    private String slowest(String id) {
        return measured.stream()
                .filter(history -> history.all(Finding.class)
                        .anyMatch(finding ->
                                finding.id().equals(id) && !finding.outages().isEmpty()))
                .flatMap(history -> Attribution.of(history).stream())
                .max(Comparator.comparing(split -> split.outage().measured()))
                .map(split -> "; " + split)
                .orElse("");
    }

    static String words(double millis) {
        return Words.of(Duration.ofMillis(Math.round(millis)));
    }

    private String line(String text) {
        return series.scenario() + ": " + text;
    }
}
