package aeterna.chaos.explore;

import aeterna.chaos.explore.ScheduleAttempt.Violation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs schedules for a time. It shrinks and replays each new finding, and then goes on. */
public final class ScheduleSearch {
    /** Further findings of one promise are mostly variants of the first ones. They are saved, but not shrunk. */
    private static final int SHRUNK_PER_PROMISE = 3;
    /** Findings that are not about safety get one part in this many of the time, all together. */
    private static final int TIMING_SHARE = 4;

    private static final int MOST_FALSE_STARTS = 5;

    private final ScheduleRunner runner;
    private final SearchLimits limits;
    private final Clock clock;
    private final Consumer<String> tell;
    private final Consumer<Discovery> save;
    private final long began;
    private final List<Discovery> findings = new ArrayList<>();
    private final List<Discovery> waiting = new ArrayList<>();
    private final List<String> shrunkPromises = new ArrayList<>();
    private final Map<Verdict, Integer> verdicts = new EnumMap<>(Verdict.class);
    private final Set<List<Move>> overlaps = new HashSet<>();
    private int healedEarly;

    /** Whether the stack is reinstalled before the next run, which then has no old data to lose. */
    private boolean dataDeleted;

    private Duration spentOnTiming = Duration.ZERO;

    /**
     * @param tell receives progress lines
     * @param save receives a finding whenever it changes, so that an interrupted search loses nothing
     */
    public ScheduleSearch(
            ScheduleRunner runner, SearchLimits limits, Clock clock, Consumer<String> tell, Consumer<Discovery> save) {
        this.runner = runner;
        this.limits = limits;
        this.clock = clock;
        this.tell = tell;
        this.save = save;
        began = clock.nanos();
    }

    /** Searches until a limit is reached, or nothing more can run. */
    public SearchResult run(Supplier<MoveSchedule> schedules) {
        return run("schedule-", schedules, this::hasTime);
    }

    SearchResult run(String prefix, Supplier<MoveSchedule> schedules, BooleanSupplier goesOn) {
        Optional<Problem> stopped = Optional.empty();
        try {
            var falseStarts = 0;
            for (var number = 1; goesOn.getAsBoolean() && !foundEnough() && falseStarts < MOST_FALSE_STARTS; number++) {
                falseStarts = explore(prefix + number, schedules.get()).injected() ? 0 : falseStarts + 1;
                while (!waiting.isEmpty()) {
                    waiting.sort(
                            Comparator.comparing(finding -> !finding.violation().safety()));
                    investigate(waiting.remove(0));
                }
            }
            requireUninterrupted();
            if (falseStarts == MOST_FALSE_STARTS) {
                throw new Problem(
                        MOST_FALSE_STARTS + " schedules in a row could not start",
                        "The report gives the reason for each.");
            }
        } catch (Problem cannotGoOn) {
            stopped = Optional.of(cannotGoOn);
        }
        return new SearchResult(
                verdicts, healedEarly, overlaps.size(), findings, clock.since(began), stopped, Optional.empty());
    }

    private static void requireUninterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new Problem("the search was interrupted", "Its findings so far are saved. The testbed was kept.");
        }
    }

    private boolean hasTime() {
        return clock.since(began).compareTo(limits.time()) < 0;
    }

    private boolean foundEnough() {
        return findings.size() >= limits.findings().orElse(Integer.MAX_VALUE);
    }

    private ScheduleAttempt explore(String name, MoveSchedule schedule) {
        var attempt = attempt(name, schedule, Optional.empty());
        verdicts.merge(attempt.verdict(), 1, Integer::sum);
        healedEarly += attempt.healedEarly() ? 1 : 0;
        if (attempt.verdict() != Verdict.VOID || attempt.healedEarly()) {
            schedule.combinations().stream().filter(moves -> moves.size() == 2).forEach(overlaps::add);
        }
        return attempt;
    }

    /** @param subject the finding that the run is for; empty for a new schedule */
    private ScheduleAttempt attempt(String name, MoveSchedule schedule, Optional<Discovery> subject) {
        requireUninterrupted();
        tell.accept(name + " (" + DurationText.of(clock.since(began)) + " of " + DurationText.of(limits.time()) + "):");
        schedule.outline().forEach(line -> tell.accept("  " + line));
        var needsData = dataDeleted
                && subject.filter(finding -> finding.violation().oldData()).isPresent();
        var attempt = runner.run(needsData ? name + "-prepare" : name, schedule);
        if (needsData && !attempt.unsafe()) {
            attempt = runner.run(name, schedule);
        }
        dataDeleted = attempt.unsafe() || attempt.tested().unrecovered();
        tell.accept(name + ": " + attempt.outcome());
        // A run for one finding can reveal another. Only a safety violation is worth the detour.
        note(
                name,
                schedule,
                attempt.violations().stream()
                        .filter(violation -> subject.map(finding -> violation.safety() && !finding.covers(violation))
                                .orElse(true))
                        .toList());
        return attempt;
    }

    private void note(String name, MoveSchedule schedule, List<Violation> violations) {
        var unexplained = new ArrayList<>(violations);
        for (var known : findings) {
            if (unexplained.removeIf(violation -> known.explains(schedule, violation))) {
                known.repeated();
                tell.accept(name + " repeats " + known.name());
                save.accept(known);
            }
        }
        if (!unexplained.isEmpty()) {
            var finding = new Discovery(findings.size() + 1, name, schedule, unexplained);
            findings.add(finding);
            waiting.add(finding);
            tell.accept(
                    name + " is " + finding.name() + ": " + finding.violation().promise());
            save.accept(finding);
        }
    }

    private void investigate(Discovery finding) {
        var promise = finding.violation().promise();
        var start = clock.nanos();
        if (shrunkPromises.stream().filter(promise::equals).count() < SHRUNK_PER_PROMISE
                && (limits.shrinking().isZero() || mayGoOn(finding, start))) {
            shrunkPromises.add(promise);
            shrink(finding, start);
            if (!urgent(finding)) {
                replay(finding);
            }
        }
        if (!finding.violation().safety()) {
            spentOnTiming = spentOnTiming.plus(clock.since(start));
        }
        finding.facts().forEach(fact -> tell.accept(finding.name() + ": " + fact));
    }

    /** A safety finding always gets its time, even beyond the end of the search. */
    private boolean mayGoOn(Discovery finding, long start) {
        var spent = clock.since(start);
        return spent.compareTo(limits.shrinking()) < 0
                && (finding.violation().safety()
                        || (hasTime()
                                && !urgent(finding)
                                && spentOnTiming
                                                .plus(spent)
                                                .compareTo(limits.time().dividedBy(TIMING_SHARE))
                                        < 0));
    }

    /** Whether a safety finding is waiting behind one that is not. */
    private boolean urgent(Discovery current) {
        return !current.violation().safety()
                && waiting.stream().anyMatch(finding -> finding.violation().safety());
    }

    private void shrink(Discovery finding, long start) {
        var shrinker = finding.shrinker();
        var candidate = shrinker.next();
        for (var number = 1; candidate.isPresent() && mayGoOn(finding, start); number++) {
            var name = finding.name() + "-shrink-" + number;
            var larger = finding.schedule();
            note(
                    finding.foundBy(),
                    larger,
                    finding.shrink(candidate.get(), attempt(name, candidate.get(), Optional.of(finding))));
            save.accept(finding);
            candidate = shrinker.next();
        }
    }

    /** The run that selected the schedule broke by definition, so it does not count. Neither time nor outcome ends the replays early. */
    private void replay(Discovery finding) {
        for (var number = 1; finding.judgedReplays() < limits.replays() && number <= 2 * limits.replays(); number++) {
            var attempt = attempt(finding.name() + "-replay-" + number, finding.schedule(), Optional.of(finding));
            finding.replayed(attempt.on(finding.violation().promise()));
            save.accept(finding);
        }
    }
}
