package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges when the workloads regained their number of Ready pods on unaffected nodes. The time counts from the injection, and the
 * fault must still be in place.
 */
public record RescheduledWithin(Duration within, List<String> workloads) implements DeadlinePromise, WatchPromise {
    /** Replicas and pods have separate watches, so a scale-in can be recorded just after the deletion that it causes. */
    private static final Duration WATCH_SKEW = Duration.ofSeconds(1);

    public RescheduledWithin {
        workloads = List.copyOf(workloads);
    }

    /**
     * How many Ready pods a workload needs outside the affected nodes. A pod on such a node must be replaced, Ready or not.
     *
     * @param ignored the UIDs of the other pods that were not Ready. They replace nothing if they become Ready
     */
    private record Goal(String workload, Set<String> hit, int number, Set<String> ignored) {
        static Goal of(History history, Entry.Injecting injection, String workload) {
            Set<String> hit = injection.planned().hit().nodes();
            var needed = existing(history, workload, injection.at()).stream()
                    .collect(Collectors.partitioningBy(
                            pod -> pod.ready() || hit.contains(pod.node()),
                            Collectors.mapping(Entry.PodSeen::uid, Collectors.toSet())));
            return new Goal(workload, hit, needed.get(true).size(), needed.get(false));
        }

        boolean counts(Entry.PodSeen pod) {
            return Pods.workload(pod).equals(workload) && !hit.contains(pod.node()) && !ignored.contains(pod.uid());
        }

        long ready(Pods pods) {
            return pods.ready(workload).stream().filter(this::counts).count();
        }

        boolean reachedBy(Pods pods) {
            return ready(pods) >= number;
        }

        /** Whether the workload wants fewer pods than the goal at that moment, and has them. */
        boolean scaledIn(History history, Pods pods, long moment) {
            return replicas(history, moment, WATCH_SKEW)
                    .filter(seen -> seen.desired() > 0 && seen.desired() < number && ready(pods) >= seen.desired())
                    .isPresent();
        }

        /** For how long the workload has wanted pods back that a scale-in removed, if they are still missing at that moment. */
        Optional<Duration> awaitsScaleOut(History history, long moment) {
            var pods = Pods.at(history, moment);
            return replicas(history, moment, Duration.ZERO)
                    .filter(seen -> ready(pods) < Math.min(number, seen.desired()) && !scaledIn(history, pods, moment))
                    .map(seen -> Duration.ofNanos(moment - seen.at()));
        }

        private Optional<RunEvent.ReplicasSeen> replicas(History history, long moment, Duration skew) {
            return history.all(RunEvent.ReplicasSeen.class)
                    .filter(seen -> seen.workload().equals(workload) && seen.at() - skew.toNanos() <= moment)
                    .reduce((earlier, later) -> later);
        }
    }

    @Override
    public String id() {
        return "rescheduled." + String.join("+", workloads);
    }

    @Override
    public boolean needsReplicas() {
        return true;
    }

    /** Until the pods run elsewhere, or the limit has passed. */
    @Override
    public Duration hold(History soFar) {
        var done = soFar.first(Entry.Injecting.class).filter(act -> {
            var now = Pods.at(soFar, Long.MAX_VALUE);
            return workloads.stream()
                    .allMatch(workload -> Goal.of(soFar, act, workload).reachedBy(now));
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
        var until = history.healedAt().orElse(history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE));
        var before = Pods.at(history, from);
        var unproven = new ArrayList<String>();
        var latest = Duration.ZERO;
        var last = "none of these pods ran on an affected node";
        for (var workload : workloads) {
            if (before.ready(workload).isEmpty()) {
                return Finding.of(this, Verdict.VOID, "no pod of " + workload + " was Ready before the fault");
            }
            var goal = Goal.of(history, act.get(), workload);
            if (goal.reachedBy(before)) {
                continue;
            }
            var whole = rescheduledAt(history, goal, from, until);
            var limit = Math.min(until, from + within.toNanos());
            var missedAt = goal.reachedBy(Pods.at(history, limit)) ? until : limit;
            if (whole.orElse(Long.MAX_VALUE) > limit && goal.scaledIn(history, Pods.at(history, missedAt), missedAt)) {
                unproven.add(workload + " scaled in before all pods were replaced");
                continue;
            }
            if (whole.isEmpty()) {
                return never(history, goal, Duration.ofNanos(until - from), "when the fault ended");
            }
            var overdue = overdueScaleOut(history, goal, whole.getAsLong(), until);
            if (overdue.isPresent()) {
                return never(
                        history, goal, Duration.ofNanos(overdue.getAsLong() - from), "at the limit of a scale-out");
            }
            if (goal.awaitsScaleOut(history, until).isPresent()) {
                unproven.add(workload + " scaled in and out again, and still lacked pods when the fault ended");
                continue;
            }
            var took = Duration.ofNanos(whole.getAsLong() - from);
            if (took.compareTo(latest) > 0) {
                latest = took;
                last = workload + " had all " + goal.number() + " pods Ready on other nodes after " + Words.of(took)
                        + ", promised " + Words.of(within);
            }
        }
        if (!unproven.isEmpty() && latest.compareTo(within) <= 0) {
            return Finding.of(this, Verdict.VOID, String.join("; ", unproven));
        }
        // With a time of zero, a gate would take every trial that moves a pod for a slowdown.
        return latest.isZero() ? Finding.of(this, Verdict.HELD, last) : happened(latest, last);
    }

    /** A needed pod that stops being Ready restarts the wait, unless a scale-in deletes it. */
    private static OptionalLong rescheduledAt(History history, Goal goal, long from, long until) {
        var pods = Pods.at(history, from);
        var reached = OptionalLong.empty();
        for (var seen : Pods.changes(history, from, until)) {
            pods.apply(seen);
            if (goal.reachedBy(pods)) {
                reached = OptionalLong.of(reached.orElse(seen.at()));
            } else if (goal.counts(seen)
                    && !seen.ready()
                    && !(seen.gone() && goal.scaledIn(history, pods, seen.at()))) {
                reached = OptionalLong.empty();
            }
        }
        return reached;
    }

    /** The first moment at which a scale-out had waited for the whole limit, whatever happened later. */
    private OptionalLong overdueScaleOut(History history, Goal goal, long from, long until) {
        return history.all(RunEvent.ReplicasSeen.class)
                .filter(seen -> seen.workload().equals(goal.workload()) && seen.at() > from)
                .mapToLong(seen -> seen.at() + within.toNanos())
                .filter(moment -> moment <= until
                        && goal.awaitsScaleOut(history, moment)
                                .filter(waited -> waited.compareTo(within) >= 0)
                                .isPresent())
                .findFirst();
    }

    /** The workload's pods that had not ended at that moment, Ready or not. */
    private static List<Entry.PodSeen> existing(History history, String workload, long moment) {
        var ended = Pods.endedBy(history, moment);
        return Pods.at(history, moment).byUid().values().stream()
                .filter(pod -> Pods.workload(pod).equals(workload) && !ended.contains(pod.uid()))
                .toList();
    }

    /** For pods that are still missing, the time is a lower bound. Unschedulable pods have no time. */
    private Finding never(History history, Goal goal, Duration observed, String when) {
        var pods = Pods.at(history, history.injectedAt().orElse(0) + observed.toNanos());
        var unscheduled = pods.names(
                pod -> Pods.workload(pod).equals(goal.workload()) && pod.node().isEmpty());
        var because = goal.workload() + " had " + goal.ready(pods) + " of " + goal.number()
                + " pods Ready on other nodes " + when + ", after " + Words.of(observed)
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
