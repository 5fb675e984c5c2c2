package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.lifecycle.ReadinessRules;
import aeterna.chaos.audit.kubernetes.network.ServiceRules;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The causes of requests that went to an endpoint which did not serve them. */
record BadEndpoints(Facts facts, Failure failure, List<Hop> path, Hop hop, PodSet workload) {
    private static final String READINESS = "readinessProbe";
    private static final String FAST = "periodSeconds: 1, failureThreshold: 2";

    Optional<FoundCause> cause() {
        var strangers = strangers();
        return strangers.isPresent() ? strangers : ownPods();
    }

    /** Pods of another workload that joined the Service. Failures during their stay say nothing about the Service's own pods. */
    private Optional<FoundCause> strangers() {
        var own = hop.pods().map(PodLife::name).collect(Collectors.toSet());
        var mixed = Spans.during(
                hop.routes(), route -> !own.containsAll(route.ready()) && !Collections.disjoint(own, route.ready()));
        return hop.routes().stream()
                .flatMap(route -> route.ready().stream())
                .filter(name -> !own.contains(name))
                .findFirst()
                .filter(any -> failure.isMostlyIn(mixed) && Math.abs(failure.from() - mixed.start()) < 2 * Facts.BLUR)
                .map(name -> FoundCause.of(
                        "service-selects-other-pods",
                        workload,
                        hop.manifest(facts).map(service -> service.atOrSelf("spec", "selector")),
                        "Requests failed while Service " + hop.service() + " also selected the pod " + name
                                + ", which does not belong to " + workload.title() + "."));
    }

    private Optional<FoundCause> ownPods() {
        return FoundCause.first(
                this::undetectedNode,
                this::unreadyPublished,
                this::pinned,
                this::notRemoved,
                new Shutdowns(facts, failure, hop, workload)::cause,
                new NewEndpoints(facts, failure, path, hop, workload)::cause,
                this::localOnly);
    }

    private Optional<Yaml> container() {
        return hop.container(facts, workload);
    }

    private Spans routed(Function<PodLife, Spans> when) {
        return Spans.union(workload.pods().stream().map(pod -> hop.routedTo(pod).and(when.apply(pod))));
    }

    private Optional<FoundCause> undetectedNode() {
        var routed = routed(pod -> facts.lostItsNode(pod) ? facts.silenced(pod) : Spans.NONE);
        return failure.isMostlyIn(routed)
                        && !failure.wasServedIn(routed.without(failure.span()))
                        && !failure.wentElsewhere(facts, hop, facts::lostItsNode)
                        && published().isEmpty()
                ? Optional.of(NodeFailure.undetected(facts, failure, List.of(workload), routed.end()))
                : Optional.empty();
    }

    private Optional<Yaml> published() {
        return hop.manifest(facts)
                .flatMap(service -> service.at("spec", "publishNotReadyAddresses"))
                .filter(Yaml::isTrue)
                .filter(any -> failure.isMostlyIn(unreadyEndpoints()));
    }

    private Spans unreadyEndpoints() {
        return Spans.union(workload.pods().stream()
                .map(pod -> Spans.during(hop.routes(), route -> route.ready().contains(pod.name()))
                        .and(Spans.of(pod.created(), pod.deleted()))
                        .without(pod.ready())
                        .since(facts.fault)));
    }

    private Optional<FoundCause> unreadyPublished() {
        var setting = Remedies.ONLY_READY_PODS;
        return published()
                .map(place -> FoundCause.of(
                                "unready-published",
                                workload,
                                Optional.of(place),
                                "Service " + hop.service() + " sends requests to pods of " + workload.title()
                                        + " that are not Ready.")
                        .fixedBy(hop.manifest(facts)
                                .map(service ->
                                        new Fixes(facts).ofObject(service, setting, Remedies.ofSpec(setting)))));
    }

    /** A caller that used only some pods, and stayed with one that hung. No probe ends an open connection. */
    private Optional<FoundCause> pinned() {
        var frozen = workload.before().stream().filter(facts::isFrozen).toList();
        var spare = workload.before().stream()
                .filter(pod -> facts.wasUnused(pod) && !facts.isHit(pod))
                .findFirst();
        if (frozen.size() != 1
                || facts.wasUnused(frozen.get(0))
                || spare.isEmpty()
                || !failure.isMostlyIn(facts.silenced(frozen.get(0)))) {
            return Optional.empty();
        }
        return hop.caller()
                .map(
                        caller -> FoundCause.of(
                                        "pinned-connection",
                                        workload,
                                        "It waited on its connection to the pod "
                                                + frozen.get(0).name() + ", which hung, while the pod "
                                                + spare.get().name()
                                                + " had no traffic. A readiness probe does not end an open connection.")
                                .advising(
                                        "Let the client of " + caller.title()
                                                + " close a connection that does not answer, with a request timeout or a keepalive ping."));
    }

    /** Some pods hung or were disturbed, and stayed endpoints while others could have served. */
    private Optional<FoundCause> notRemoved() {
        // A partition hits the pods on both of its sides.
        var serving = PodRequests.in(facts, failure.span()).stream()
                .filter(PodRequests::served)
                .map(PodRequests::pod)
                .toList();
        var hit = workload.before().stream()
                .filter(pod -> facts.isHit(pod) && !serving.contains(pod))
                .toList();
        var frozen = hit.stream().anyMatch(facts::isFrozen);
        var routed = routed(pod -> !hit.contains(pod) ? Spans.NONE : frozen ? facts.silenced(pod) : facts.held);
        var disturbed = facts.undoneBy(Undo.ClearTraffic.class) && hit.stream().noneMatch(facts::onHitNode);
        if (!(frozen || disturbed)
                || facts.history.scheduled()
                || hit.size() == hop.endpointsAt(facts.fault).size()
                || !hit.stream().allMatch(pod -> hop.routedTo(pod).contains(facts.fault))
                || !failure.isMostlyIn(routed)
                || failure.wentElsewhere(facts, hop, hit::contains)) {
            return Optional.empty();
        }
        return container().map(container -> {
            var kept = "Service " + hop.service() + " kept sending requests to "
                    + Words.first(2, hit.stream().map(PodLife::name).toList()) + " of " + workload.title()
                    + ", which did not serve them";
            var place = ProbeFixes.place(Optional.of(container), READINESS);
            var probe = ContainerProbe.of(container, READINESS);
            var failed = hit.stream()
                    .anyMatch(pod -> !pod.in(PodStep.UNREADY).and(facts.held).isEmpty()
                            || facts.events(pod, "Unhealthy")
                                    .anyMatch(event -> event.message().startsWith("Readiness")));
            if (probe.isPresent()
                    && (failed
                            || (frozen
                                    && !probe.get().written().has("tcpSocket")
                                    && probe.get().secondsToFail() * Spans.SECOND > routed.length()))) {
                var setting = READINESS + ": {" + FAST + "}";
                return FoundCause.of(
                                "readiness-too-slow",
                                workload,
                                place,
                                kept + ", because its readiness probe fails only after "
                                        + probe.get().failures() + " checks, "
                                        + Math.max(
                                                probe.get().period(),
                                                probe.get().timeout()) + " s apart.")
                        .fixedBy(new Fixes(facts).ofContainer(workload, container, setting, setting));
            }
            if (!frozen) {
                // The kubelet probes from the pod's own node, so a network fault may not reach any probe.
                return FoundCause.of(
                                "unreachable-endpoint",
                                workload,
                                kept + ". The pod stayed Ready during the network fault.")
                        .advising(
                                // A probe that checks a shared dependency would take every pod out when that fails.
                                workload.before().stream().filter(facts::isHit).count() > hit.size()
                                        ? "Use a readiness probe that fails while the pod cannot reach the peers that it needs."
                                        : "Let the callers or a proxy time out and retry on another pod.");
            }
            return (probe.isEmpty()
                            ? FoundCause.of(
                                    "no-readiness-probe",
                                    workload,
                                    place,
                                    kept + ", because it has no readiness probe.")
                            : FoundCause.of(
                                    "readiness-too-shallow",
                                    workload,
                                    place,
                                    kept + ", because its readiness probe (" + ProbeFixes.words(container, READINESS)
                                            + ") did not take it out."))
                    .advising(
                            container.has(READINESS, "tcpSocket")
                                    ? ProbeFixes.BEYOND_TCP + " Give it a short period."
                                    : (probe.isEmpty() ? ReadinessRules.NO_READINESS : ReadinessRules.ALWAYS_READY)
                                            .about()
                                            .fix());
        });
    }

    /** A Service that routes only within a node, while a caller's node had no endpoint. */
    private Optional<FoundCause> localOnly() {

        var stranded = Spans.union(hop.caller().stream()
                .flatMap(caller -> caller.pods().stream())
                .map(caller -> facts.working(caller)
                        .without(routed(pod -> pod.node().equals(caller.node()) ? facts.working(pod) : Spans.NONE))));
        return hop.manifest(facts)
                .filter(any -> failure.isMostlyIn(stranded))
                .flatMap(service -> service.matching("Local", "spec", "internalTrafficPolicy")
                        .map(place -> FoundCause.of(
                                        "local-traffic-only",
                                        workload,
                                        Optional.of(place),
                                        "Service " + hop.service()
                                                + " routes only within a node, and a caller's node had no Ready pod of "
                                                + workload.title() + ".")
                                .advising(ServiceRules.LOCAL_TRAFFIC_POLICY)));
    }
}
