package aeterna.chaos.verdict.trial;

import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent.ShortageResponse;
import aeterna.chaos.model.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How often an experiment runs.
 *
 * @param trials the trials that always run, in order
 * @param repeatVoid whether a {@linkplain History#repeatable() repeatable} VOID is repeated, and an
 *     {@linkplain TrialAttempts excused miss} gets further attempts
 * @param earlier the attempts of an interrupted run that is being resumed
 * @param until when to stop adding further trials; empty to add none
 */
public record Repetition(List<Trial> trials, boolean repeatVoid, List<History> earlier, Optional<StoppingRule> until) {
    public static final Repetition NONE = of(1, false);

    /** One VOID that stays counted spoils a whole series, so the long series of a sequential test get more repeats. */
    private static final int SEQUENTIAL_REPEATS = 3;

    /**
     * When a sequential test ends.
     *
     * @param budget no trial begins after the experiment has run for this long
     * @param decided whether the trials so far are enough
     */
    public record StoppingRule(Duration budget, Predicate<Series> decided) {}

    public Repetition {
        trials = List.copyOf(trials);
        earlier = List.copyOf(earlier);
    }

    /** A fresh series of at least one trial. */
    public static Repetition of(int trials, boolean repeatVoid) {
        return toComplete(List.of(), trials, repeatVoid);
    }

    /** Resumes a series: runs the trials that are missing, ended in a repeatable VOID, or need further attempts. */
    public static Repetition toComplete(List<History> earlier, int trials, boolean repeatVoid) {
        return new Repetition(missing(earlier, trials, trials, repeatVoid), repeatVoid, earlier, Optional.empty());
    }

    /** Completes the earlier trials or starts the first, then adds trials until the rule stops it. */
    public static Repetition sequential(List<History> earlier, StoppingRule rule, boolean repeatVoid) {
        return new Repetition(
                missing(earlier, Math.max(1, lastNumber(earlier)), Trial.OPEN_ENDED, repeatVoid),
                repeatVoid,
                earlier,
                Optional.of(rule));
    }

    /** One trial of a series; empty if it has a result that no attempt may replace. */
    public static Optional<Repetition> single(List<History> earlier, int number, int of, boolean repeatVoid) {
        return missing(earlier, number, of, repeatVoid).stream()
                .filter(trial -> trial.number() == number)
                .findFirst()
                .map(trial -> new Repetition(List.of(trial), repeatVoid, earlier, Optional.empty()));
    }

    /** Only that trial, after those further attempts. */
    public Repetition only(Trial trial, List<History> made) {
        return new Repetition(
                List.of(trial),
                repeatVoid,
                Stream.concat(earlier.stream(), made.stream()).toList(),
                Optional.empty());
    }

    /** Whether the earlier attempts are enough, so that nothing is carried out. */
    public boolean complete() {
        return next(0, List.of(), Duration.ZERO).isEmpty();
    }

    private static List<Trial> missing(List<History> earlier, int upTo, int of, boolean repeatVoid) {
        var counted = earlier.isEmpty() ? earlier : new Series(earlier).counted();
        var missing = new ArrayList<Trial>();
        for (var number = 1; number <= upTo; number++) {
            if (attempts(counted, number).stream().allMatch(Repetition::replaceable)
                    || (repeatVoid && new Series(earlier).attemptsAt(number).open())) {
                missing.add(new Trial(number, of, attempts(earlier, number).size() + 1));
            }
        }
        return missing;
    }

    private static List<History> attempts(List<History> histories, int number) {
        return histories.stream()
                .filter(history -> history.began().setting().trial().number() == number)
                .toList();
    }

    /** The highest number of a trial among those attempts; 0 if there are none. */
    public static int lastNumber(List<History> histories) {
        return histories.stream()
                .mapToInt(history -> history.began().setting().trial().number())
                .max()
                .orElse(0);
    }

    /** Whether the attempt is an unexpected VOID that another may replace. */
    public static boolean replaceable(History history) {
        return history.repeatable() && !history.began().setting().expected().metBy(history);
    }

    /**
     * The trial to carry out next; empty when there are enough.
     *
     * @param begun how many trials this process has carried out
     * @param done their attempts
     * @param elapsed how long they took
     */
    public Optional<Trial> next(int begun, List<History> done, Duration elapsed) {
        if (begun > 0
                && until.filter(rule -> elapsed.compareTo(rule.budget()) >= 0).isPresent()) {
            return Optional.empty();
        }
        if (begun < trials.size()) {
            return Optional.of(trials.get(begun));
        }
        var all = new ArrayList<>(earlier);
        all.addAll(done);
        var last = lastNumber(all);
        return until.filter(rule ->
                        last < Trial.MOST && !stuck(done) && !rule.decided().test(new Series(all)))
                .map(rule -> new Trial(last + 1, Trial.OPEN_ENDED, 1));
    }

    /** The last trial proved nothing even when repeated: more trials would only use up the budget. */
    private static boolean stuck(List<History> done) {
        return !done.isEmpty() && done.getLast().repeatable();
    }

    /** Whether another attempt follows those that this process has made at one trial. */
    public boolean repeats(List<History> attempts) {
        var last = attempts.getLast();
        if (last.metShortageWith(ShortageResponse.LOWER)) {
            return true;
        }
        if (!repeatVoid || last.needsCorrection() || last.metShortageWith(ShortageResponse.AWAIT_REFERENCE)) {
            return false;
        }
        if (!replaceable(last)) {
            return new Series(Stream.concat(earlier.stream(), attempts.stream()).toList()).awaitsAttempts(last);
        }
        var sequential = until.isPresent() || trials.stream().anyMatch(trial -> trial.of() == Trial.OPEN_ENDED);
        var voids = attempts.stream()
                .filter(attempt -> replaceable(attempt) && !attempt.metShortageWith(ShortageResponse.LOWER))
                .count();
        return voids <= (sequential ? SEQUENTIAL_REPEATS : 1);
    }
}
