package aeterna.chaos.check.cluster;

import aeterna.chaos.check.data.SafetyPromise;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * Judges by the recorded roles whether two pods led the same group at once. A role is only a claim, so it is not counted while it
 * can be stale: on a pod that the fault is hitting, during a gap in the watch, and for the time a hand-over may take.
 *
 * @param component whose leaders; empty for every component
 */
public record SingleLeader(String component) implements SafetyPromise, WatchPromise {
    /** Labels and polled roles lag behind an election by seconds. */
    private static final Duration HAND_OVER = Duration.ofSeconds(10);

    private record LeaderTerm(Entry.RoleChanged began, long until) {}

    @Override
    public String id() {
        return component.isEmpty() ? "singleLeader" : "singleLeader." + component;
    }

    @Override
    public Finding judge(History history) {
        var changes = history.all(Entry.RoleChanged.class)
                .filter(change -> component.isEmpty() || change.component().equals(component))
                .toList();
        var terms = terms(changes, history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE));
        var gaps = WatchGaps.of(history);
        for (var i = 0; i < terms.size(); i++) {
            var one = terms.get(i);
            for (var j = i + 1; j < terms.size() && terms.get(j).began().at() < one.until(); j++) {
                var other = terms.get(j);
                var overlap = overlap(history, gaps, one, other);
                if (overlap.compareTo(HAND_OVER) > 0) {
                    return Finding.of(
                                    this,
                                    Verdict.BROKEN,
                                    one.began().pod() + " and " + other.began().pod() + " both had the role '"
                                            + one.began().role() + "' for " + Words.of(overlap))
                            .withReason(Reason.SPLIT_BRAIN);
                }
            }
        }
        var split = AlternatingWriters.find(history).filter(because -> component.isEmpty());
        if (split.isPresent()) {
            return Finding.of(this, Verdict.BROKEN, split.get()).withReason(Reason.SPLIT_BRAIN);
        }
        if (terms.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no leader was seen");
        }
        var held = Finding.of(this, Verdict.HELD, "one leader at a time, " + terms.size() + " in total");
        return terms.stream()
                .map(term -> gaps.unlessComplete(
                        this, RunEvent.WatchLost.roles(term.began().component())))
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(held);
    }

    /** In the order of their beginnings. */
    private static List<LeaderTerm> terms(List<Entry.RoleChanged> changes, long end) {
        var terms = new ArrayList<LeaderTerm>();
        var open = new HashMap<List<String>, Entry.RoleChanged>();
        for (var change : changes) {
            var pod = List.of(change.component(), change.pod());
            Optional.ofNullable(open.remove(pod)).ifPresent(began -> terms.add(new LeaderTerm(began, change.at())));
            if (change.leads()) {
                open.put(pod, change);
            }
        }
        open.values().forEach(began -> terms.add(new LeaderTerm(began, end)));
        terms.sort(Comparator.comparingLong(term -> term.began().at()));
        return terms;
    }

    private static Duration overlap(History history, WatchGaps gaps, LeaderTerm one, LeaderTerm other) {
        if (!one.began().component().equals(other.began().component())
                || !one.began().role().equals(other.began().role())) {
            return Duration.ZERO;
        }
        var from = other.began().at();
        var until = Math.min(one.until(), other.until());
        if (until - from <= HAND_OVER.toNanos()) {
            return Duration.ZERO;
        }
        var watch = RunEvent.WatchLost.roles(one.began().component());
        var longest = 0L;
        for (var fault : held(history)) {
            if (fault.from() < until && (hit(history, fault.hit(), one) || hit(history, fault.hit(), other))) {
                if (fault.from() > from) {
                    longest = Math.max(longest, fault.from() - from - gaps.within(watch, from, fault.from()));
                }
                from = Math.max(from, fault.until());
            }
        }
        return Duration.ofNanos(Math.max(longest, until - from - gaps.within(watch, from, until)));
    }

    private record HeldPeriod(long from, long until, BlastRadius hit) {}

    /** When the fault, or each step of a schedule, was in place. */
    private static List<HeldPeriod> held(History history) {
        if (history.scheduled()) {
            return history.all(StepEvent.StepBegan.class)
                    .filter(StepEvent.StepBegan::held)
                    .map(step -> new HeldPeriod(
                            step.at(),
                            history.removed(step).orElse(Long.MAX_VALUE / 2),
                            step.planned().hit()))
                    .toList();
        }
        return history.injection().stream()
                .flatMap(act -> history.healedAt().stream()
                        .mapToObj(healed -> new HeldPeriod(
                                Long.MIN_VALUE, healed, act.planned().hit())))
                .toList();
    }

    private static boolean hit(History history, BlastRadius hit, LeaderTerm term) {
        var name = "/" + term.began().pod();
        return hit.pods().stream().anyMatch(pod -> pod.endsWith(name))
                || history.all(Entry.PodSeen.class)
                        .anyMatch(pod -> pod.pod().endsWith(name) && hit.nodes().contains(pod.node()));
    }

    @Override
    public String toString() {
        return "at most one leader" + (component.isEmpty() ? "" : " of " + component);
    }
}
