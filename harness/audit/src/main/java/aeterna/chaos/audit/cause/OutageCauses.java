package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.stores.replication.RecoveryRules;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the state that the failed requests coincide with, and asks its rules for the cause. */
final class OutageCauses {
    private final Facts facts;
    private final Failure failure;

    /** Deepest first: a dependency's outage shows in its callers too. */
    private final List<Hop> path;

    OutageCauses(Facts facts, Failure failure) {
        this.facts = facts;
        this.failure = failure;
        path = new ArrayList<>(Hop.of(facts, failure.client()));
        Collections.reverse(path);
    }

    List<Hop> path() {
        return path;
    }

    Optional<FoundCause> cause() {
        var stores = new Stores(facts);
        return FoundCause.first(
                () -> stores.confirmed(failure.span()),
                () -> facts.hit().stream()
                        .filter(any -> path.isEmpty())
                        .flatMap(workload -> stores.everyReplicaNeeded(failure, workload).stream())
                        .findFirst(),
                () -> stores.reported(failure.span(), failure.client().name()),
                () -> each((hop, workload) -> new HungConnections(facts, failure, hop, workload).cause()),
                () -> each((hop, workload) -> new Leases(facts, workload).cause(failure)),
                this::needlesslyUnready,
                () -> each(this::restarts),
                () -> each((hop, workload) -> stores.lostQuorum(failure, workload)),
                this::emptyService,
                () -> each((hop, workload) -> new BadEndpoints(facts, failure, path, hop, workload).cause()),
                () -> each((hop, workload) -> stores.everyReplicaNeeded(failure, workload)),
                () -> each((hop, workload) -> stores.noLeader(failure, workload)),
                this::undetectedNode,
                () -> each(this::boundToOnePod),
                this::cutOff,
                this::application,
                () -> new InjectedLatency(facts).cause(failure),
                this::besideOverload);
    }

    /** The timeouts of an overload can outnumber the errors of stopping pods. Errors at other times may be its own. */
    private Optional<FoundCause> besideOverload() {
        return failure.withoutTimeouts(facts)
                .filter(any -> failure.mayBeOverload(facts))
                .flatMap(rest -> each((hop, workload) -> new Shutdowns(facts, rest, hop, workload).cause()))
                .map(
                        found -> found.after(
                                "Most failed requests timed out on a saturated host, and this cause explains only the others."));
    }

    private Optional<FoundCause> each(BiFunction<Hop, PodSet, Optional<FoundCause>> rule) {
        return path.stream()
                .flatMap(hop -> hop.behind().stream()
                        .flatMap(workload -> rule.apply(hop, workload).map(found -> through(hop, found)).stream()))
                .findFirst();
    }

    private static FoundCause through(Hop hop, FoundCause found) {
        return hop.caller()
                .map(caller -> found.after(caller.title() + " needs Service " + hop.service() + "."))
                .orElse(found);
    }

    /** Whether a dependency that the requests need was down for most of them, and about as long as that state lasted. */
    private boolean dependencyExplains(Hop hop, Spans state) {
        return path.subList(0, path.indexOf(hop)).stream()
                .map(deeper -> deeper.empty(facts))
                .anyMatch(down -> isNeeded(down) && failure.shareIn(down) >= failure.shareIn(state) - 0.15);
    }

    private boolean isNeeded(Spans down) {
        return failure.isMostlyIn(down) && !failure.wasServedIn(down);
    }

    /** Pods that served until their readiness probe took all of them out of the Service. */
    private Optional<FoundCause> needlesslyUnready() {
        return each((hop, workload) -> {
            var empty = hop.empty(facts);
            var unready = workload.before().stream()
                    .allMatch(pod -> pod.in(PodStep.UNREADY).contains(empty.start() + Spans.SECOND / 2)
                            && pod.exits().stream().noneMatch(at -> at <= empty.start() + Spans.SECOND)
                            && facts.silenced(pod).isEmpty());
            if (!unready || !failure.isMostlyIn(empty) || failure.isMostlyIn(new Restarts(facts, workload).spans())) {
                return Optional.empty();
            }
            var name =
                    workload.before().get(0).last(PodStep.UNREADY).orElseThrow().container();
            var container = workload.container(name);
            var place = ProbeFixes.place(container, "readinessProbe");
            var probe = "The readiness probe of " + workload.title()
                    + container
                            .map(found -> " (" + ProbeFixes.words(found, "readinessProbe") + ")")
                            .orElse("");
            var firstLeft = Spans.union(workload.before().stream().map(pod -> pod.in(PodStep.UNREADY)))
                    .since(facts.fault)
                    .start();
            // The probe was certainly failing between its first and its last attempt.
            var attempts = container
                    .flatMap(found -> ContainerProbe.of(found, "readinessProbe"))
                    .map(found -> found.secondsToFail() - found.period())
                    .orElse(0);
            var probing = Spans.of(Math.max(facts.fault, firstLeft - attempts * Spans.SECOND), empty.start());
            if (!failure.wasServedIn(probing)) {
                return Optional.empty();
            }
            return Optional.of(FoundCause.of(
                            "readiness-too-strict",
                            workload,
                            place,
                            probe + " took all its pods out of Service " + hop.service()
                                    + ", although they still served requests.")
                    .advising("Let the readiness probe check only what every request needs."));
        });
    }

    private Optional<FoundCause> restarts(Hop hop, PodSet workload) {
        var restarts = new Restarts(facts, workload);
        var down = restarts.spans();
        var unprobed = hop.container(facts, workload)
                .filter(container -> !container.has("readinessProbe"))
                .isPresent();
        // A pod that is not Ready gets no requests, so its restarts matter only if no other pod is left.
        var harmful = unprobed ? down : down.and(hop.empty(facts));
        return failure.isMostlyIn(harmful) && !dependencyExplains(hop, harmful) ? restarts.cause() : Optional.empty();
    }

    private Optional<FoundCause> emptyService() {
        return each((hop, workload) -> {
            var empty = hop.empty(facts);
            var needed = hop.isEntry() ? failure.isMostlyIn(empty) : isNeeded(empty);
            if (!needed || hop.behind().size() > 1) {
                return Optional.empty();
            }
            return new EmptyService(
                            facts, hop, workload, empty.and(Spans.of(failure.from() - Facts.BLUR, failure.to())))
                    .cause();
        });
    }

    /** For a client whose way is not known: an outage that ended when Kubernetes noticed the node. */
    private Optional<FoundCause> undetectedNode() {
        var noticed = Spans.union(facts.workloads.stream()
                        .flatMap(workload -> workload.pods().stream())
                        .filter(facts::lostItsNode)
                        .map(pod -> pod.in(PodStep.UNREACHABLE)))
                .and(facts.held)
                .start();
        return path.isEmpty()
                        && noticed < facts.end
                        && noticed - Facts.BLUR <= failure.to()
                        && failure.isMostlyIn(Spans.of(NodeFailure.began(facts), noticed))
                ? Optional.of(NodeFailure.undetected(facts, failure, List.of(), noticed))
                : Optional.empty();
    }

    /** A caller that is configured with the name of one pod of a StatefulSet. */
    private Optional<FoundCause> boundToOnePod(Hop hop, PodSet workload) {
        return hop.caller().flatMap(caller -> {
            var named = workload.before().stream()
                    .filter(pod -> caller.mentions(pod.name()))
                    .toList();
            if (named.size() != 1 || workload.before().size() < 2) {
                return Optional.empty();
            }
            var name = named.get(0).name();
            var up = Spans.union(workload.pods().stream()
                    .filter(pod -> pod.name().equals(name))
                    .map(facts::working));
            return Optional.of(FoundCause.of(
                                    "bound-to-one-pod",
                                    workload,
                                    facts.audit(caller, "bound-to-one-pod").map(PlacedIssue::place),
                                    "It connects only to the pod " + name + ", so the other pods of " + workload.title()
                                            + " could not take over.")
                            .advising(RecoveryRules.CLIENT_USES_POD_ADDRESS))
                    .filter(any -> isNeeded(Spans.of(facts.fault, facts.end).without(up)));
        });
    }

    /** A network fault between a caller and its dependency, which the caller passes on to the clients. */
    private Optional<FoundCause> cutOff() {
        if (!facts.undoneBy(Undo.ClearTraffic.class) || facts.history.scheduled() || !failure.isMostlyIn(facts.held)) {
            return Optional.empty();
        }
        return path.stream()
                .flatMap(hop -> hop.caller().stream()
                        .filter(caller -> Set.copyOf(facts.hit())
                                        .equals(Stream.concat(Stream.of(caller), hop.behind().stream())
                                                .collect(Collectors.toSet()))
                                && caller.pods().stream().noneMatch(facts::onHitNode))
                        .map(caller -> FoundCause.of(
                                        "needs-dependency",
                                        caller,
                                        caller.title() + " cannot serve while Service " + hop.service()
                                                + " is unreachable or slow.")
                                .advising("Give these calls a short timeout and a fallback,"
                                        + " or promise only recoveryAfterHealing.")))
                .findFirst();
    }

    /** The time in which Kubernetes had nothing left to do for the client. */
    private Spans recovered() {
        var onlyNodes = facts.undoneBy(Undo.Uncordon.class)
                || facts.workloads.stream().flatMap(one -> one.pods().stream()).anyMatch(facts::lostItsNode);
        var troubled = Spans.union(path.stream()
                .flatMap(hop -> Stream.concat(
                        Stream.of(
                                hop.empty(facts),
                                Spans.union(
                                        hop.pods().map(pod -> hop.routedTo(pod).without(facts.working(pod))))),
                        hop.behind().stream().map(facts::reduced))));
        return path.isEmpty()
                ? Spans.NONE
                : Spans.of(facts.fault, facts.end).without(troubled).without(onlyNodes ? Spans.NONE : facts.held);
    }

    private Optional<FoundCause> application() {
        var recovered = recovered();
        if (facts.hitUnobserved()
                || !failure.isMostlyIn(recovered)
                || recovered.and(failure.span()).length() < 2 * Facts.BLUR) {
            return Optional.empty();
        }
        return path.stream()
                .filter(hop -> hop.wasDisturbed(facts))
                .findFirst()
                // A policy that drops the packets to a changed pod leaves no trace of a connection either.
                .filter(hop -> facts.manifests.ofKind("NetworkPolicy").isEmpty()
                        || hop.behind().stream().noneMatch(PodSet::rolledOut))
                .flatMap(hop -> hop.caller()
                        .filter(caller -> staysAway(caller, hop, recovered))
                        .map(caller -> notRecovered(caller, hop)));
    }

    /** Whether a pod of the caller had not connected to the endpoints, which all listened. Otherwise they may be what fails. */
    private boolean staysAway(PodSet caller, Hop hop, Spans recovered) {
        var failing = recovered.and(failure.span()).since(recovered.start() + Facts.BLUR);
        var unfinished = failure.open() || failure.to() > facts.end - Facts.BLUR;
        return hop
                .pods()
                .flatMap(pod -> facts.ports(pod)
                        .filter(look -> look.at() > facts.end ? unfinished : failing.contains(look.at()))
                        .filter(look -> hop.routedTo(pod).contains(look.at())))
                .collect(Collectors.groupingBy(Diagnostic.PortsSeen::at))
                .entrySet()
                .stream()
                .filter(looks -> looks.getValue().stream().allMatch(look -> listens(hop, look)))
                .anyMatch(looks -> caller.pods().stream()
                        .filter(pod -> facts.working(pod).contains(looks.getKey()))
                        .anyMatch(pod -> looks.getValue().stream()
                                .noneMatch(look -> look.callers().contains(pod.uid()))));
    }

    private boolean listens(Hop hop, Diagnostic.PortsSeen look) {
        return hop.portNumber(facts, hop.behind().get(0))
                .map(look.listening()::contains)
                .orElse(!look.listening().isEmpty());
    }

    private FoundCause notRecovered(PodSet caller, Hop hop) {
        var audit = facts.audit(caller, "proxy-caches-addresses")
                .filter(any -> hop.manifest(facts).filter(Backends::isHeadless).isPresent());
        return FoundCause.of(
                        "application-not-recovered",
                        hop.behind(),
                        audit.map(PlacedIssue::place),
                        caller.title() + " kept failing after Service " + hop.service()
                                + " had Ready endpoints again, and had not connected to them.")
                .fixedBy(audit.map(Fixes::advice)
                        .orElseGet(() -> new Explanation.Fix(reconnecting(caller, hop), List.of())));
    }

    /** A pod that has left its Service, such as a demoted primary, keeps its connections. */
    private String reconnecting(PodSet caller, Hop hop) {
        return hop.pods()
                .filter(pod -> facts.ports(pod)
                        .anyMatch(look -> !hop.routedTo(pod).contains(look.at())
                                && caller.pods().stream()
                                        .anyMatch(own -> look.callers().contains(own.uid()))))
                .findFirst()
                .map(left -> caller.title() + " is still connected to " + left.name() + ", which has left the Service."
                        + " Let its pool close a connection after a read-only error, limit the lifetime of connections"
                        + " (such as maxLifetime), and set a socket timeout.")
                .orElse("Let " + caller.title()
                        + " connect again after an error, and resolve the Service's name each time."
                        + " For a pool, limit the lifetime of connections, and set a socket timeout.");
    }
}
