package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Judges when the workloads regained their number of Ready pods on unaffected nodes. The time counts from the injection, and the
 * fault must still be in place.
 */
public record RescheduledWithin(Duration within, List<String> workloads) implements DeadlinePromise, WatchPromise {
    public RescheduledWithin {
        workloads = List.copyOf(workloads);
    }

    @Override
    public String id() {
        return "rescheduled." + String.join("+", workloads);
    }

    /** Until the pods run elsewhere, or the limit has passed. */
    @Override
    public Duration hold(History soFar) {
        var done = soFar.first(Entry.Injecting.class).filter(act -> {
            var before = Pods.at(soFar, act.at());
            var now = Pods.at(soFar, Long.MAX_VALUE);
            return workloads.stream()
                    .allMatch(workload -> now.readyOff(act.planned().hit().nodes(), workload)
                            >= before.ready(workload).size());
        });
        return done.isPresent() ? Duration.ZERO : within;
    }

    @Override
    public OptionalLong recoveryBegan(History history) {
        return history.injectedAt();
    }

    @Override
    public Finding judge(History history) {
        var act = history.first(Entry.Injecting.class);
        if (act.isEmpty() || act.get().planned().hit().nodes().isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no node was hit");
        }
        var from = act.get().at();
        Set<String> hit = act.get().planned().hit().nodes();
        var until = history.healedAt().orElse(history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE));
        var before = Pods.at(history, from);
        var latest = Duration.ZERO;
        var last = "none of these pods ran on an affected node";
        for (var workload : workloads) {
            var number = before.ready(workload).size();
            if (number == 0) {
                return Finding.of(this, Verdict.VOID, "no pod of " + workload + " was Ready before the fault");
            }
            var whole = rescheduledAt(history, workload, number, hit, from, until);
            if (whole.isEmpty()) {
                return never(history, workload, number, hit, Duration.ofNanos(until - from));
            }
            var took = Duration.ofNanos(whole.getAsLong() - from);
            if (took.compareTo(latest) > 0) {
                latest = took;
                last = workload + " had all " + number + " pods Ready on other nodes after " + Words.of(took)
                        + ", promised " + Words.of(within);
            }
        }
        // With a time of zero, a gate would take every trial that moves a pod for a slowdown.
        return latest.isZero() ? Finding.of(this, Verdict.HELD, last) : happened(latest, last);
    }

    private static OptionalLong rescheduledAt(
            History history, String workload, int number, Set<String> hit, long from, long until) {
        var pods = Pods.at(history, from);
        if (pods.readyOff(hit, workload) >= number) {
            return OptionalLong.of(from);
        }
        for (var seen : Pods.changes(history, from, until)) {
            pods.apply(seen);
            if (pods.readyOff(hit, workload) >= number) {
                return OptionalLong.of(seen.at());
            }
        }
        return OptionalLong.empty();
    }

    /** For pods that are still missing, the time is a lower bound. Unschedulable pods have no time. */
    private Finding never(History history, String workload, int number, Set<String> hit, Duration observed) {
        var pods = Pods.at(history, history.injectedAt().orElse(0) + observed.toNanos());
        var unscheduled = pods.names(
                pod -> Pods.workload(pod).equals(workload) && pod.node().isEmpty());
        var because = workload + " had " + pods.readyOff(hit, workload) + " of " + number
                + " pods Ready on other nodes when the fault ended, after " + Words.of(observed)
                + (unscheduled.isEmpty() ? "" : "; not scheduled: " + String.join(", ", unscheduled));
        return unscheduled.isEmpty() ? neverHappened(observed, because) : neverHappenedUntimed(observed, because);
    }

    @Override
    public String toString() {
        return "whole on other nodes within " + Words.of(within) + ": " + String.join(", ", workloads);
    }

    @Override
    public String label() {
        return "rescheduled to other nodes within " + Words.of(within) + ": " + String.join(", ", workloads);
    }
}
