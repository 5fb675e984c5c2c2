package aeterna.chaos.report.page;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change that the timeline marks and its event table lists.
 *
 * @param at the time on the run's monotonic clock
 */
record TimelineEvent(long at, EventMark mark, String source, String subject, String what) {
    /** The timeline's symbols. */
    enum EventMark {
        GONE,
        READY,
        UNREADY,
        ROLE,
        RUNNER,
        ACT,
        WARNING,
        OTHER
    }

    /** All changes in order, without the initial states. */
    static List<TimelineEvent> of(History history) {
        var events = new ArrayList<TimelineEvent>();
        Map<String, Entry.PodSeen> pods = new HashMap<>();
        Map<String, String> last = new HashMap<>();
        var from = history.injectedAt().orElse(Long.MAX_VALUE);
        history.all(Entry.Timed.class).forEach(entry -> {
            switch (entry) {
                case Entry.PodSeen pod -> {
                    var before = pods.put(pod.pod(), pod);
                    if (before != null || pod.at() > from) {
                        changed(before, pod, events);
                    }
                }
                case Entry.Fact fact ->
                    events.add(new TimelineEvent(
                            fact.at(),
                            fact instanceof Entry.RoleChanged ? EventMark.ROLE : EventMark.OTHER,
                            fact.source(),
                            fact.subject(),
                            fact.what()));
                case Entry.RouteSeen route -> {
                    var what = route.ready().isEmpty() ? "no ready endpoints" : String.join(", ", route.ready());
                    if (last.put("route " + route.service(), what) != null) {
                        events.add(new TimelineEvent(route.at(), EventMark.OTHER, "endpoints", route.label(), what));
                    }
                }
                case Entry.LockSeen lock -> {
                    var what = lock.holder().isEmpty() ? "not held" : "held by " + lock.holder();
                    var before = last.put("lock " + lock.lock(), what);
                    if (before != null && !before.equals(what)) {
                        events.add(new TimelineEvent(lock.at(), EventMark.ROLE, "lease", lock.lock(), what));
                    }
                }
                case Entry.Looked look -> {
                    // Only a changed result is shown: the wording may count seconds.
                    if (!(look.check() + look.steady()).equals(last.put("look", look.check() + look.steady()))) {
                        var what = look.steady() ? "passed" : look.seen();
                        events.add(new TimelineEvent(
                                look.at(), EventMark.RUNNER, "steady-state check", look.check(), what));
                    }
                }
                case Entry.Sighted sighted -> {
                    var what = sighted.sighting().toString();
                    if (!what.equals(last.put("sighting", what))) {
                        events.add(new TimelineEvent(sighted.at(), EventMark.RUNNER, "witness", "", what));
                    }
                }
                case Entry.Injecting act ->
                    events.add(runner(
                            act.at(),
                            "fault injection started: " + history.began().fault()));
                case Entry.InjectionDone done -> events.add(runner(done.at(), "fault injection completed"));
                case Entry.Served served -> events.add(runner(served.at(), "service is stable for all clients"));
                case Entry.Healed healed ->
                    events.add(runner(healed.at(), history.scheduled() ? "schedule ended" : "fault removed"));
                case Entry.Redundant redundant ->
                    events.add(runner(redundant.at(), "full redundancy restored: all steady-state checks pass"));
                case Entry.Trouble trouble ->
                    events.add(new TimelineEvent(
                            trouble.at(), EventMark.RUNNER, "error", trouble.where(), trouble.what()));
                case Entry.Voided voided -> events.add(runner(voided.at(), "VOID: " + voided.because()));
                default -> {}
            }
        });
        history.all(RunEvent.class).flatMap(event -> of(event).stream()).forEach(events::add);
        events.addAll(steps(history));
        events.addAll(primaries(history));
        events.addAll(checks(history));
        events.sort(Comparator.comparingLong(TimelineEvent::at));
        return events;
    }

    /** The first {@code rows} events, plus later ones that affect the verdict. The timeline draws only events in the table. */
    static Stream<TimelineEvent> atMost(int rows, List<TimelineEvent> all) {
        return Stream.concat(
                all.stream().limit(rows),
                all.stream()
                        .skip(rows)
                        .filter(event -> event.mark() == EventMark.ACT || event.mark() == EventMark.WARNING)
                        .limit(rows));
    }

    private static Optional<TimelineEvent> of(RunEvent event) {
        return Optional.ofNullable(
                switch (event) {
                    case RunEvent.ActedAgain _ ->
                        new TimelineEvent(event.at(), EventMark.ACT, "fault", "", "injected again");
                    case RunEvent.FaultStuck stuck ->
                        new TimelineEvent(event.at(), EventMark.WARNING, "fault", "", "stuck: " + stuck.what());
                    case RunEvent.WatchLost lost ->
                        new TimelineEvent(event.at(), EventMark.WARNING, "watch", lost.watch(), "lost: " + lost.why());
                    case RunEvent.WatchResumed resumed ->
                        new TimelineEvent(event.at(), EventMark.WARNING, "watch", resumed.watch(), "resumed");
                    default -> null;
                });
    }

    /** The steps of a schedule, and each change in what their witnesses saw. */
    private static List<TimelineEvent> steps(History history) {
        var events = new ArrayList<TimelineEvent>();
        var last = new HashMap<Integer, Observation.Extent>();
        history.all(StepEvent.class).forEach(event -> {
            switch (event) {
                case StepEvent.StepBegan began ->
                    events.add(step(
                            event,
                            EventMark.ACT,
                            began.fault() + ": "
                                    + FaultSection.words(began.planned().hit())));
                case StepEvent.StepRemoved _ -> events.add(step(event, EventMark.ACT, "removed"));
                case StepEvent.StepSkipped skipped -> events.add(step(event, EventMark.WARNING, skipped.because()));
                case StepEvent.StepWaited waited ->
                    events.add(step(
                            event,
                            EventMark.RUNNER,
                            (waited.happened() ? "saw " : "stopped waiting for ") + waited.event()));
                case StepEvent.StepMissed missed -> events.add(step(event, EventMark.WARNING, missed.because()));
                case StepEvent.StepSighted look -> {
                    var extent = look.sighting().ofTargets();
                    if (last.put(event.step(), extent) != extent) {
                        events.add(step(
                                event,
                                EventMark.RUNNER,
                                extent + ": " + look.sighting().what()));
                    }
                }
                default -> {}
            }
        });
        return events;
    }

    private static TimelineEvent step(StepEvent event, EventMark mark, String what) {
        var source = event instanceof StepEvent.StepSighted ? "witness" : "fault";
        return new TimelineEvent(event.at(), mark, source, "step " + event.step(), what);
    }

    /** The first result of each custom check, and each change of its verdict. */
    private static List<TimelineEvent> checks(History history) {
        var events = new ArrayList<TimelineEvent>();
        var last = new HashMap<String, Verdict>();
        history.all(RunEvent.CheckEvaluated.class).forEach(result -> {
            if (last.put(result.check(), result.verdict()) != result.verdict()) {
                var passed = result.verdict() == Verdict.HELD;
                var what = passed ? "passed" : result.verdict() == Verdict.BROKEN ? "failed" : "no result";
                events.add(new TimelineEvent(
                        result.at(),
                        passed ? EventMark.OTHER : EventMark.WARNING,
                        "check",
                        result.check(),
                        what + ": " + result.seen()));
            }
        });
        return events;
    }

    /** Each change of the primary, as reported by the write acknowledgements. */
    private static List<TimelineEvent> primaries(History history) {
        var events = new ArrayList<TimelineEvent>();
        var writes = history.all(Op.class)
                .filter(op -> op.acknowledged() && !op.instance().isEmpty() && op.timeline() > 0)
                .sorted(Comparator.comparingLong(Op::ended))
                .toList();
        for (var i = 0; i < writes.size(); i++) {
            var op = writes.get(i);
            var before = i == 0 ? null : writes.get(i - 1);
            if (before == null || !before.instance().equals(op.instance()) || before.timeline() != op.timeline()) {
                var what = "acknowledges writes on WAL timeline " + op.timeline();
                events.add(new TimelineEvent(op.ended(), EventMark.ROLE, "clients", op.instance(), what));
            }
        }
        return events;
    }

    private static TimelineEvent runner(long at, String what) {
        return new TimelineEvent(at, EventMark.RUNNER, "harness", "", what);
    }

    private static void changed(Entry.PodSeen before, Entry.PodSeen pod, List<TimelineEvent> events) {
        var where = pod.node().isEmpty() ? "" : " on " + pod.node();
        if (pod.gone()) {
            if (before == null || !before.gone() || !before.uid().equals(pod.uid())) {
                events.add(pod(pod, EventMark.GONE, "terminating or deleted" + where));
            }
            return;
        }
        var mark = pod.ready() ? EventMark.READY : EventMark.UNREADY;
        var state = pod.ready() ? "Ready" : "not Ready";
        if (before == null || !before.uid().equals(pod.uid())) {
            events.add(pod(pod, mark, "created" + where + ", " + state));
            return;
        }
        if (pod.restarts() > before.restarts()) {
            events.add(pod(pod, EventMark.UNREADY, "container restarted, restart count " + pod.restarts()));
        }
        if (pod.ready() != before.ready()) {
            events.add(pod(pod, mark, state + where));
        } else if (!pod.node().equals(before.node())) {
            events.add(pod(pod, EventMark.OTHER, "scheduled" + where));
        }
    }

    private static TimelineEvent pod(Entry.PodSeen pod, EventMark eventMark, String what) {
        return new TimelineEvent(pod.at(), eventMark, "pod", pod.pod(), what);
    }
}
