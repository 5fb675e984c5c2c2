package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.cause.Spans.Span;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Lists the steps of an outage: the first of each kind, for the workloads that matter. */
final class Story {
    private static final int MOST = 7;

    private final Facts facts;
    private final long until;
    private final List<Explanation.Milestone> events = new ArrayList<>();

    /** @param until the end of what is explained */
    Story(Facts facts, long until) {
        this.facts = facts;
        this.until = Math.min(facts.end, until) + Facts.BLUR;
    }

    void add(long at, String text) {
        if (at <= until) {
            events.add(new Explanation.Milestone(Duration.ofNanos(Math.max(0, at - facts.fault)), text));
        }
    }

    /** @param path the Services that the client uses */
    void tell(PodSet workload, List<Hop> path) {
        var name = workload.name();
        var hop = path.stream().filter(one -> one.behind().contains(workload)).findFirst();
        var empty = hop.map(
                        one -> Spans.during(one.routes(), route -> route.ready().isEmpty())
                                .since(facts.fault)
                                .start())
                .orElse(Spans.NEVER);
        var losses = new TreeMap<Long, String>();
        loss(
                losses,
                workload,
                pod -> facts.lostItsNode(pod) ? nodeLostAt(pod) : Spans.NEVER,
                "lost its node",
                "lost their node");
        loss(losses, workload, pod -> facts.isFrozen(pod) ? facts.fault : Spans.NEVER, "hung", "hung");
        loss(
                losses,
                workload,
                pod -> pod.in(PodStep.UNREACHABLE).since(facts.fault).start(),
                "was marked not Ready",
                "were marked not Ready");
        loss(losses, workload, pod -> facts.isDisabled(pod) ? facts.fault : pod.stopped(), "stopped", "stopped");
        loss(losses, workload, pod -> pod.exits().stream().findFirst().orElse(Spans.NEVER), "restarted", "restarted");
        loss(
                losses,
                workload,
                pod -> pod.in(PodStep.UNREADY)
                        .since(facts.fault)
                        .and(Spans.of(0, pod.exits().stream().findFirst().orElse(Spans.NEVER) - Spans.SECOND))
                        .start(),
                "failed its readiness probe",
                "failed their readiness probe");
        var emptying =
                Optional.ofNullable(losses.floorKey(empty + Spans.SECOND / 2)).filter(at -> empty - at < Facts.BLUR);
        losses.forEach((at, text) -> add(
                at,
                text
                        + (emptying.equals(Optional.of(at))
                                ? ", so Service " + hop.orElseThrow().service() + " had no endpoints"
                                : "")));
        if (emptying.isEmpty() && hop.isPresent()) {
            add(empty, "Service " + hop.get().service() + " had no endpoints");
        }
        var fresh = workload.successors();
        add(lasting(fresh, PodStep.UNSCHEDULABLE), "a new pod of " + name + " could not be scheduled");
        add(lasting(fresh, PodStep.CANNOT_START), "a new pod of " + name + " could not start");
        add(lasting(fresh, PodStep.INITIALIZING), "a new pod of " + name + " ran its init containers");
        add(lasting(fresh, PodStep.STARTING, PodStep.UNREADY), "a new pod of " + name + " was running, but not Ready");
        add(
                fresh.stream()
                        .flatMap(pod -> pod.exits().stream())
                        .min(Long::compare)
                        .orElse(Spans.NEVER),
                "a container of a new pod of " + name + " exited");
        add(Spans.union(fresh.stream().map(PodLife::ready)).start(), "the first new pod of " + name + " was Ready");
        add(
                workload.before().stream()
                        .flatMap(pod -> pod.ready().since(facts.fault).all().stream())
                        .mapToLong(Span::from)
                        .filter(at -> at > facts.fault)
                        .min()
                        .orElse(Spans.NEVER),
                "a pod of " + name + " was Ready again");
        facts.history
                .all(Entry.RoleChanged.class)
                .filter(role -> role.at() > facts.fault
                        && role.leads()
                        && workload.pods().stream().anyMatch(pod -> pod.name().equals(role.pod())))
                .findFirst()
                .ifPresent(role -> add(role.at(), role.pod() + " became " + role.role()));
    }

    /** In a sequence of faults, that is the last injection before the pod's node was missed. */
    private long nodeLostAt(PodLife pod) {
        var missed = pod.in(PodStep.UNREACHABLE).since(facts.fault).start();
        return facts.history
                .all(RunEvent.ActedAgain.class)
                .mapToLong(RunEvent.ActedAgain::at)
                .filter(at -> at < missed && missed < Spans.NEVER)
                .max()
                .orElse(facts.fault);
    }

    /** When a pod first entered a state that it then stayed in for a while. */
    private long lasting(List<PodLife> pods, PodStep... steps) {
        return pods.stream()
                .flatMap(pod -> pod.in(steps).all().stream())
                .filter(span -> span.to() - span.from() > Facts.BLUR)
                .mapToLong(Span::from)
                .min()
                .orElse(Spans.NEVER);
    }

    /** Counts the pods to which the same thing happened at about the same time. */
    private void loss(
            Map<Long, String> losses, PodSet workload, Function<PodLife, Long> when, String one, String several) {
        var pods = workload.before();
        var first = pods.stream().map(when).min(Long::compare).orElse(Spans.NEVER);
        var count =
                pods.stream().map(when).filter(at -> at - first < Facts.BLUR).count();
        var who = pods.size() == 1
                ? "the only pod"
                : count == pods.size()
                        ? (count == 2 ? "both" : "all " + count) + " pods"
                        : count + " of the " + pods.size() + " pods";
        if (first < facts.end) {
            losses.putIfAbsent(first, who + " of " + workload.name() + " " + (count == 1 ? one : several));
        }
    }

    /** The first steps, and the last. */
    List<Explanation.Milestone> events() {
        var sorted = new ArrayList<>(events);
        sorted.sort(Comparator.comparing(Explanation.Milestone::after));
        while (sorted.size() > MOST) {
            sorted.remove(sorted.size() - 3);
        }
        return sorted;
    }
}
