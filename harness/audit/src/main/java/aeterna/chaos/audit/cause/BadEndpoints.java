package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.pods.Backends;
import aeterna.chaos.audit.kubernetes.pods.ContainerProbe;
import aeterna.chaos.model.Undo;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The causes of requests that went to an endpoint which did not serve them. */
record BadEndpoints(Facts facts, Failure failure, Hop hop, PodSet workload) {
    private static final String READINESS = "readinessProbe";
    private static final String FAST = "periodSeconds: 1, failureThreshold: 2";

    Optional<FoundCause> cause() {
        return FoundCause.first(
                this::undetectedNode,
                this::unreadyPublished,
                this::notRemoved,
                new Shutdowns(facts, failure, hop, workload)::cause,
                this::starting,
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
        var setting = "publishNotReadyAddresses: false";
        return published()
                .map(place -> FoundCause.of(
                                "unready-published",
                                workload,
                                Optional.of(place),
                                "Service " + hop.service() + " sends requests to pods of " + workload.title()
                                        + " that are not Ready.")
                        .fixedBy(Optional.of(hop.manifest(facts).orElseThrow())
                                // The members of a StatefulSet may find each other through it.
                                .filter(service -> !Backends.isHeadless(service)
                                        || !workload.kind().equals("StatefulSet"))
                                .map(service ->
                                        new Fixes(facts).ofObject(service, setting, "spec: {" + setting + "}"))));
    }

    /** Some pods hung or were disturbed, and stayed endpoints while others could have served. */
    private Optional<FoundCause> notRemoved() {
        var hit = workload.before().stream().filter(facts::isHit).toList();
        var frozen = hit.stream().anyMatch(facts::isFrozen);
        var routed = routed(pod -> !hit.contains(pod) ? Spans.NONE : frozen ? facts.silenced(pod) : facts.held);
        var disturbed = facts.undoneBy(Undo.ClearTraffic.class) && hit.stream().noneMatch(facts::onHitNode);
        if (!(frozen || disturbed)
                || facts.history.scheduled()
                || hit.size() == hop.endpointsAt(facts.fault).size()
                || !hit.stream().allMatch(pod -> hop.routedTo(pod).contains(facts.fault))
                || !failure.isMostlyIn(routed)) {
            return Optional.empty();
        }
        return container().map(container -> {
            var kept = "Service " + hop.service() + " kept sending requests to a pod of " + workload.title()
                    + " that did not answer";
            var place = ProbeFixes.place(Optional.of(container), READINESS);
            var request = request()
                    .map(handler -> ProbeFixes.set(facts, workload, container, READINESS, handler + ", " + FAST));
            var probe = ContainerProbe.of(container, READINESS);
            var failed = hit.stream()
                    .anyMatch(pod -> facts.events(pod, "Unhealthy")
                            .anyMatch(event -> event.message().startsWith("Readiness")));
            if (probe.isPresent() && (failed || (frozen && probe.get().period() * Spans.SECOND > routed.length()))) {
                var setting = READINESS + ": {" + FAST + ", timeoutSeconds: 1}";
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
                                Optional.empty(),
                                kept + ". The pod stayed Ready, because its own node did not notice the network fault.")
                        .advising("Let the callers or a proxy time out and retry on another pod.");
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
                                            + ") still passed."))
                    .fixedBy(request);
        });
    }

    /** A probe's handler that sends an HTTP request which the pod is known to answer. */
    private Optional<String> request() {
        var url = Pattern.compile("http://" + Pattern.quote(hop.service()) + "(?:\\.[\\w.-]+)?(?::\\d+)?(/[\\w./-]*)");
        var path = hop.isEntry()
                ? failure.path()
                : hop.caller()
                        .flatMap(caller -> caller.podSpec())
                        .map(pod -> url.matcher(pod.scalarText()))
                        .filter(Matcher::find)
                        .map(found -> found.group(1));
        return path.flatMap(found -> hop.port(facts).map(port -> "httpGet: {path: " + found + ", port: " + port + "}"))
                .or(() -> container()
                        .filter(found -> found.has("livenessProbe", "httpGet"))
                        .flatMap(found -> ProbeFixes.handler(found, "livenessProbe")));
    }

    /** New endpoints that could not serve yet. The failures begin with one of them, and end by themselves. */
    private Optional<FoundCause> starting() {
        var began = hop.joins(facts, workload).stream()
                .anyMatch(at -> failure.shareIn(Spans.of(at, at + Facts.BLUR)) > 0
                        && at <= failure.from() + (failure.to() - failure.from()) * (1 - Failure.MOST));
        if (!began
                || !failure.isMostlyIn(hop.sinceJoining(facts, workload))
                || container().isEmpty()) {
            return Optional.empty();
        }
        var container = container().get();
        var refused = hop.caller()
                .map(caller -> facts.log(caller).stream()
                        .anyMatch(line -> line.text().toLowerCase(Locale.ROOT).contains("refused")
                                && line.last() >= failure.to() - Facts.BLUR))
                .orElseGet(failure::wasRefused);
        var finishedStarting = workload.pods().stream()
                .flatMap(facts::log)
                .anyMatch(line -> Math.abs(line.first() - failure.to()) < Facts.BLUR);
        if (hop.caller().isPresent() && (failure.open() || !(refused || finishedStarting))) {
            // The caller may just as well hold on to the old pods.
            return Optional.empty();
        }
        var place = ProbeFixes.place(Optional.of(container), READINESS);
        if (failure.open()) {
            return Optional.of(FoundCause.of(
                            "ready-but-failing",
                            workload,
                            container.has(READINESS) ? Optional.empty() : place,
                            "The new pods of " + workload.title() + " are Ready, but do not serve the requests"
                                    + (container.has(READINESS) ? "." : ", and no readiness probe checks them."))
                    .withLog(facts, workload));
        }
        var connecting = hop.port(facts).map(port -> "tcpSocket: {port: " + port + "}");
        var fix = (refused
                        ? connecting.or(this::request)
                        : request().or(() -> connecting.filter(any -> !container.has(READINESS))))
                .filter(handler -> !ProbeFixes.handler(container, READINESS).equals(Optional.of(handler)))
                .map(handler -> ProbeFixes.set(facts, workload, container, READINESS, handler + ", periodSeconds: 1"));
        return Optional.of((container.has(READINESS)
                        ? FoundCause.of(
                                "ready-too-early",
                                workload,
                                place,
                                "The readiness probe of " + workload.title() + " ("
                                        + ProbeFixes.words(container, READINESS)
                                        + ") passes before a new pod can serve.")
                        : FoundCause.of(
                                "no-readiness-probe",
                                workload,
                                place,
                                workload.title()
                                        + " has no readiness probe, so its new pods get requests before they can serve."))
                .fixedBy(fix));
    }

    /** A Service that routes only within a node, while a caller's node had no endpoint. */
    private Optional<FoundCause> localOnly() {
        var setting = "internalTrafficPolicy: Cluster";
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
                                .fixedBy(new Fixes(facts).ofObject(service, setting, "spec: {" + setting + "}"))));
    }
}
