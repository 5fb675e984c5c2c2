package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.cause.Spans.Span;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.PodState.PodStep;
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
    private final List<Explanation.Milestone> edges = new ArrayList<>();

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

    /** The start or the end of the outage. It is never left out, because the recovery time lies between them. */
    void addEdge(long at, String text) {
        var edge = new Explanation.Milestone(Duration.ofNanos(Math.max(0, at - facts.fault)), text);
        events.add(edge);
        edges.add(edge);
    }

    /** @param path the Services that the client uses */
    void tell(PodSet workload, List<Hop> path) {
        if (workload.kind().equals("Job")) {
            var alive = new Task(facts, workload).alive();
            add(alive.start(), workload.title() + " began");
            add(alive.end() < facts.end ? alive.end() : Spans.NEVER, workload.title() + " ended");
            return;
        }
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
                pod -> facts.lostItsNode(pod) ? facts.silencedAt(pod) : Spans.NEVER,
                "lost its node",
                "lost their node");
        loss(losses, workload, pod -> facts.isFrozen(pod) ? facts.silencedAt(pod) : Spans.NEVER, "hung", "hung");
        loss(
                losses,
                workload,
                pod -> pod.in(PodStep.UNREACHABLE).since(facts.fault).start(),
                "was marked not Ready",
                "were marked not Ready");
        // A pod can go on serving for its whole grace period.
        var stopped = workload.before().stream()
                        .anyMatch(pod -> pod.in(PodStep.TERMINATING).length() > Spans.SECOND)
                ? "began to stop"
                : "stopped";
        loss(losses, workload, pod -> facts.isDisabled(pod) ? facts.silencedAt(pod) : pod.stopped(), stopped, stopped);
        loss(
                losses,
                workload,
                pod -> pod.exits().stream()
                        .filter(any -> !facts.isDisabled(pod))
                        .findFirst()
                        .orElse(Spans.NEVER),
                "restarted",
                "restarted");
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

    /** The start and the end of the outage, the first steps and the last. A later fault appears even if nothing else shows its time. */
    List<Explanation.Milestone> events() {
        var sorted = new ArrayList<>(events);
        for (var later : facts.laterFaults) {
            var after = Duration.ofNanos(later.at() - facts.fault);
            if (later.at() <= until
                    && events.stream().noneMatch(event -> event.after().equals(after))) {
                sorted.add(new Explanation.Milestone(
                        after,
                        "a further fault hit " + facts.names(later.planned().hit())));
            }
        }
        sorted.sort(Comparator.comparing(Explanation.Milestone::after));
        for (var i = sorted.size() - 3; sorted.size() > MOST; i--) {
            if (!edges.contains(sorted.get(i))) {
                sorted.remove(i);
            }
        }
        return sorted;
    }
}
