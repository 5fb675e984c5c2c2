package aeterna.chaos.check;

import aeterna.chaos.check.data.SafetyPromise;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.MigrationEvent;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.ServiceLevels;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Judges the recorded results of a custom check.
 *
 * @param every the pause between its evaluations during the observation; empty if it is evaluated only at the end, and before the
 *     rollback of an upgrade
 */
record CheckPasses(String name, Optional<Duration> every) implements SafetyPromise {
    /** How much later than scheduled an evaluation may begin. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    @Override
    public String id() {
        return "check." + name;
    }

    @Override
    public Finding judge(History history) {
        if (history.injectedAt().isEmpty() || history.began(Phase.READ_BACK).isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was injected, or the run is incomplete");
        }
        var fault = history.injectedAt().getAsLong();
        var end = history.began(Phase.READ_BACK).getAsLong();
        var all = history.all(RunEvent.CheckEvaluated.class)
                .filter(result -> result.check().equals(name))
                .sorted(Comparator.comparingLong(RunEvent.CheckEvaluated::began))
                .toList();
        var before = all.stream().filter(result -> result.at() <= fault).reduce((earlier, later) -> later);
        if (before.filter(result -> result.verdict() == Verdict.HELD).isEmpty()) {
            var seen = before.map(RunEvent.CheckEvaluated::seen).orElse("it was not evaluated");
            return Finding.of(this, Verdict.VOID, "it did not pass before the fault: " + seen)
                    .withReason(Reason.UNSTEADY);
        }
        var judged = all.stream()
                .filter(result ->
                        (every.isPresent() || history.isUpgrade()) ? result.at() > fault : result.began() >= end)
                .toList();
        var valid = validUntil(history);
        return first(
                        Verdict.BROKEN,
                        judged.stream().filter(result -> result.began() < valid).toList(),
                        history)
                .or(() -> first(Verdict.BROKEN, judged, history)
                        .map(failed -> failed.excusedBy("before the stack had settled, ")))
                .or(() -> first(Verdict.VOID, judged, history))
                .or(() -> missing(judged, fault, end))
                .or(() -> outdated(judged.getLast(), history))
                .orElseGet(() -> Finding.of(
                        this,
                        Verdict.HELD,
                        (every.isPresent() ? "all " + judged.size() + " evaluations passed; at the end, " : "")
                                + judged.getLast().seen()));
    }

    /** An experiment that is cut short does not wait for the recovery. A later failure may only show the outage, or the missing load. */
    private static long validUntil(History history) {
        return history.first(Entry.Voided.class)
                .filter(why -> why.reason() == Reason.LOAD_FAILED || !settled(history))
                .map(Entry::at)
                .orElse(Long.MAX_VALUE);
    }

    private static boolean settled(History history) {
        return history.last(Entry.Looked.class).filter(Entry.Looked::steady).isPresent()
                && ServiceMeter.of(history).map(ServiceLevels::recovered).orElse(true);
    }

    private Optional<Finding> first(Verdict verdict, List<RunEvent.CheckEvaluated> judged, History history) {
        return judged.stream()
                .filter(result -> result.verdict() == verdict)
                .findFirst()
                .map(result -> Finding.of(this, verdict, when(result, history) + ", " + result.seen()));
    }

    private String when(RunEvent.CheckEvaluated result, History history) {
        return history.isUpgrade()
                ? (every.isPresent() ? "in " : "after ") + MigrationEvent.step(history, result.began())
                : Words.of(Duration.ofNanos(result.at() - history.injectedAt().orElseThrow())) + " after the fault";
    }

    private Optional<Finding> missing(List<RunEvent.CheckEvaluated> judged, long fault, long end) {
        if (judged.stream().noneMatch(result -> result.began() >= end)) {
            return Optional.of(Finding.of(this, Verdict.VOID, "it has no result from the end of the experiment"));
        }
        if (every.isEmpty()) {
            return Optional.empty();
        }
        if (judged.get(0).began() >= end) {
            return gap(end - fault);
        }
        var previous = fault;
        for (var result : judged) {
            var pause = Math.min(end, result.began()) - previous;
            if (pause > every.get().plus(DELAY).toNanos()) {
                return gap(pause);
            }
            previous = Math.max(previous, result.at());
        }
        return Optional.empty();
    }

    private Optional<Finding> outdated(RunEvent.CheckEvaluated last, History history) {
        var over = history.healedAt()
                .orElseGet(() -> history.last(Entry.InjectionDone.class)
                        .map(Entry::at)
                        .orElse(history.injectedAt().orElseThrow()));
        return last.began() - last.age().toNanos() >= over
                ? Optional.empty()
                : Optional.of(Finding.of(
                        this,
                        Verdict.VOID,
                        "its last evaluation used a sample that was " + Words.of(last.age())
                                + " old, from before the end of the fault;"
                                + " scrape more often, or set observation.quiet above the scrape interval"));
    }

    private Optional<Finding> gap(long nanos) {
        return Optional.of(
                Finding.of(this, Verdict.VOID, "it was not evaluated for " + Words.of(Duration.ofNanos(nanos)))
                        .withReason(Reason.WATCH_GAP));
    }

    @Override
    public String toString() {
        return "the check " + name + " passes " + (every.isPresent() ? "throughout" : "at the end");
    }
}
