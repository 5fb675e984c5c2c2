package aeterna.chaos.run;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.StepTargets;
import aeterna.chaos.fault.spec.EventSpec;
import aeterna.chaos.fault.spec.StepSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells whether the events that a schedule's steps wait for have happened. */
final class ScheduleWaits {
    /** A restarted kubelet has reported its pods by then. */
    private static final Duration REPORTED = Duration.ofSeconds(60);

    private final Testbed testbed;
    private final StepTargets targets;
    private final Timekeeper time;
    private final AttemptRecorder notes;
    private final Map<TargetSpec, List<PodStatus>> members = new HashMap<>();
    private final Map<String, Set<String>> leaders = new HashMap<>();

    /** The restart counts of the pods whose processes a step ended, by UID. The API server keeps calling them Ready for a while. */
    private final Map<String, Integer> ended = new HashMap<>();

    private long changed;

    ScheduleWaits(Testbed testbed, StepTargets targets, Timekeeper time, AttemptRecorder notes) {
        this.testbed = testbed;
        this.targets = targets;
        this.time = time;
        this.notes = notes;
    }

    /** Notes the members and leaders before the first fault. */
    void begin(List<StepSpec> steps) throws InconclusiveException, InterruptedException {
        for (var event : steps.stream()
                .flatMap(StepSpec::events)
                .filter(any -> any.group().isPresent())
                .distinct()
                .toList()) {
            var group = event.group().orElseThrow();
            if (event.type() == EventSpec.EventType.NEW_LEADER) {
                leaders.put(group.name(), require(group.as(TargetRole.LEADER)));
            } else if (!members.containsKey(group)) {
                var ids = require(group);
                var all = testbed.cluster().pods();
                var selected =
                        all.stream().filter(pod -> ids.contains(pod.id())).toList();
                // A label may select only some pods of a workload. The others must not count as their replacements.
                members.put(
                        group,
                        all.stream()
                                .filter(pod -> pod.ready()
                                        && !pod.terminating()
                                        && selected.stream().anyMatch(peer -> standsInFor(pod, peer)))
                                .toList());
            }
        }
    }

    private Set<String> require(TargetSpec role) throws InconclusiveException, InterruptedException {
        return time.until(RunningSchedule.TIMEOUT, Duration.ofSeconds(1), () -> find(role), Optional::isPresent)
                .orElseThrow(() -> new InconclusiveException(
                        Reason.UNSTEADY, "cannot find " + role.candidates() + " before the fault"));
    }

    private Optional<Set<String>> find(TargetSpec role) throws InterruptedException {
        return notes.attempt("event", AttemptRecorder.LOOK, () -> {
                    try {
                        return targets.pods(role);
                    } catch (Problem electing) {
                        return Set.<String>of();
                    }
                })
                .filter(ids -> !ids.isEmpty());
    }

    void injected(StepSpec spec, StepInProgress step) {
        changed();
        spec.fault().targets().stream()
                .limit(1)
                .filter(target -> target.role() == TargetRole.LEADER)
                .forEach(target -> leaders.put(target.name(), targets.pickedLeader(step.number() - 1)));
        if (spec.fault().is("kill-container") || step.powersOff()) {
            step.pods().forEach(pod -> ended.put(pod.uid(), pod.restarts()));
        }
    }

    /** Notes an injection or a removal. */
    void changed() {
        changed = time.nanos();
    }

    boolean happened(EventSpec event) throws InterruptedException {
        if (event.group().isEmpty()) {
            return unserved(notes.history(), changed).isEmpty();
        }
        var group = event.group().get();
        if (event.type() == EventSpec.EventType.NEW_LEADER) {
            return find(group.as(TargetRole.LEADER))
                    .filter(now -> Collections.disjoint(now, leaders.get(group.name())))
                    .isPresent();
        }
        var original = members.get(group);
        var pods = pods().stream()
                .filter(pod -> !outdated(pod) && original.stream().anyMatch(peer -> standsInFor(pod, peer)));
        return event.type() == EventSpec.EventType.REJOINED
                ? pods.filter(PodStatus::ready).count() >= original.size()
                : pods.anyMatch(pod -> pod.phase().equals("Running") && !pod.ready() && !pod.awaitsRestart());
    }

    private static boolean standsInFor(PodStatus pod, PodStatus original) {
        return pod.id().equals(original.id())
                || (!pod.owner().isEmpty()
                        && pod.namespace().equals(original.namespace())
                        && pod.controller().equals(original.controller()));
    }

    /** Names a pod that is only Ready because its kubelet has not reported its restart yet. */
    Optional<String> unreported() throws InterruptedException {
        return pods().stream()
                .filter(pod -> pod.ready() && outdated(pod))
                .findFirst()
                .map(pod -> pod.id() + " has not restarted");
    }

    private boolean outdated(PodStatus pod) {
        return ended.getOrDefault(pod.uid(), -1) == pod.restarts();
    }

    private List<PodStatus> pods() throws InterruptedException {
        if (time.since(changed).compareTo(REPORTED) > 0) {
            ended.clear();
        }
        return notes
                .attempt("event", AttemptRecorder.LOOK, () -> testbed.cluster().pods())
                .orElse(List.of())
                .stream()
                .filter(pod -> !pod.terminating())
                .toList();
    }

    /** A store that has acknowledged no write that was sent since then. Reads count only without writers, because lost data fails them. */
    static Optional<String> unserved(History history, long since) {
        var writers = history.externalClients().stream()
                .filter(client -> client.kind() == Op.Kind.WRITE)
                .toList();
        var served = history.all(Op.class)
                .filter(op -> op.ok() && op.sent() >= since && (writers.isEmpty() || op.kind() == Op.Kind.WRITE))
                .map(Op::client)
                .map(history.endpoints())
                .collect(Collectors.toSet());
        return (writers.isEmpty() ? history.externalClients() : writers)
                .stream()
                        .map(client -> client.origin().endpoint())
                        .filter(store -> !served.contains(store))
                        .findFirst();
    }
}
