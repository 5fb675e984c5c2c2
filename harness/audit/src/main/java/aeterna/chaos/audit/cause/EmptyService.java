package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.controllers.RolloutRules;
import aeterna.chaos.audit.kubernetes.controllers.SinglePodRules;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.pods.UpdateStrategy;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;

/**
 * Finds why a Service had no endpoint that could serve.
 *
 * @param window the part of the outage in which it had none
 */
record EmptyService(Facts facts, Hop hop, PodSet workload, Spans window) {

    Optional<FoundCause> cause() {
        var missing = new MissingPods(facts, workload, window);
        var working = Spans.union(workload.pods().stream().map(facts::working));
        if (working.shareOf(window) > 0.5) {
            return notSelected();
        }
        var lost = workload.before();
        return FoundCause.first(
                () -> rollout(facts, workload, lost.size()),
                () -> lost.size() > 1 ? lostTogether(lost) : Optional.empty(),
                missing::obstacle,
                new Restarts(facts, workload)::removal,
                () -> lost.size() == 1 && facts.isHit(lost.get(0)) && !isOnlyUnready(lost.get(0))
                        ? single(missing)
                        : Optional.empty(),
                () -> lost.stream().allMatch(this::isOnlyUnready) ? Optional.empty() : missing.cause());
    }

    /** Whether the pod kept running, and only its readiness probe failed. */
    private boolean isOnlyUnready(PodLife pod) {
        return pod.alive().contains(window.start() + Facts.BLUR)
                && pod.exits().isEmpty()
                && facts.silenced(pod).isEmpty();
    }

    private Optional<FoundCause> single(MissingPods missing) {
        // The pods' own toleration, unlike the default, is a decision that the manifests can take back.
        return FoundCause.first(
                missing::hung,
                new Scheduling(facts, workload)::pinnedToLostNode,
                () -> workload.podSpec("tolerations").isPresent()
                                && workload.kind().equals("Deployment")
                        ? missing.notReplaced()
                        : Optional.empty(),
                () -> new SinglePod(facts, workload).cause(window));
    }

    /** A rollout that stopped at least that many pods before a new one was Ready. */
    static Optional<FoundCause> rollout(Facts facts, PodSet workload, int least) {
        var old = workload.before();
        var firstReady =
                Spans.union(workload.successors().stream().map(PodLife::ready)).start();
        var stopped = old.stream()
                .filter(pod -> pod.stopped() < Math.min(firstReady, facts.end))
                .count();
        if (!workload.rolledOut() || stopped < least || workload.written().isEmpty()) {
            return Optional.empty();
        }
        var pods = workload.written().get();
        var fixes = new Fixes(facts);
        if (UpdateStrategy.isRecreated(pods)) {
            var setting = Remedies.ROLLING_UPDATE;
            return Optional.of(FoundCause.of(
                                    "recreate",
                                    workload,
                                    workload.spec("strategy", "type"),
                                    workload.title() + " stops all old pods before it starts new ones.")
                            .fixedBy(Optional.of(fixes.ofSpec(workload, setting, setting))
                                    .filter(any -> UpdateStrategy.canSurge(pods, facts.manifests))))
                    .filter(any -> old.size() > 1 || !workload.keepsState());
        }
        var key = pods.kind().equals("Deployment") ? "strategy" : "updateStrategy";
        var most = workload.spec(key, "rollingUpdate", "maxUnavailable")
                .or(() -> workload.spec(key, "rollingUpdate", "maxSurge"));
        // Something else stopped the pods if the strategy does not allow that many.
        var allowed = !pods.kind().equals("Deployment") || UpdateStrategy.mostAway(pods) >= stopped;
        if (most.isEmpty() || !allowed || (old.size() == 1 && workload.keepsState())) {
            return Optional.empty();
        }
        var count = old.size() == 1
                ? "its only pod"
                : stopped == old.size() ? "all " + stopped + " pods" : stopped + " of its " + old.size() + " pods";
        return Optional.of(FoundCause.of(
                        "max-unavailable",
                        workload,
                        most,
                        "The rolling update of " + workload.title() + " may stop " + count
                                + " before a new one is Ready.")
                .advising(RolloutRules.ROLLOUT_STOPS_ALL_PODS));
    }

    private Optional<FoundCause> lostTogether(List<PodLife> lost) {
        var scheduling = new Scheduling(facts, workload);
        if (lost.stream().allMatch(facts::lostItsNode)) {
            return scheduling.together(lost);
        }
        if (!lost.stream().allMatch(facts::evicted)) {
            return Optional.empty();
        }
        // A budget cannot help pods that have nowhere to go.
        return FoundCause.first(
                new MissingPods(facts, workload, window)::obstacle,
                () -> scheduling.isGathered() ? scheduling.together(lost) : Optional.empty(),
                () -> new BudgetCauses(facts, workload).permitting(lost.size()));
    }

    private Optional<FoundCause> notSelected() {
        var service = hop.manifest(facts);
        var selector = service.map(found -> found.atOrSelf("spec").key("selector"));
        if (service.filter(Backends::isForOnePod).isPresent()) {
            return Optional.of(FoundCause.of(
                            "service-selects-one-pod",
                            workload,
                            selector,
                            "Service " + hop.service() + " selects one fixed pod of " + workload.title()
                                    + ", so the others could not take over.")
                    .advising(SinglePodRules.FOLLOW_A_FAILOVER));
        }
        if (hop.endpointsAt(facts.fault).size() < workload.before().size()) {
            return Optional.of(FoundCause.of(
                    "no-leader",
                    workload,
                    workload.title() + " had Ready pods, but none of them had the role that Service " + hop.service()
                            + " selects."));
        }
        // A rollback drops the release's pods, which the Service had routed to.
        var ready = workload.successors().stream()
                .filter(pod -> hop.routedTo(pod).start() >= window.start() - Facts.BLUR)
                .filter(pod -> pod.ready().touches(window.start(), window.end() - Facts.BLUR))
                .toList();
        if (ready.isEmpty()) {
            return new VersionCauses(facts).ofService(hop, workload);
        }
        // A pod that is selected late only waited for a label, or for the endpoints to follow.
        var neverJoined = ready.stream().allMatch(pod -> hop.routedTo(pod).isEmpty());
        return Optional.of(missed(service, selector)).filter(any -> workload.rolledOut() && neverJoined);
    }

    /** A selected pod is no endpoint either if it lacks the port that the Service names. */
    private FoundCause missed(Optional<Yaml> service, Optional<Yaml> selector) {
        var id = "service-misses-pods";
        var pods = " the new pods of " + workload.title() + ".";
        return service.stream()
                .flatMap(Backends::clientPorts)
                .map(Backends::target)
                .filter(target -> !target.matches("\\d+"))
                .findFirst()
                .map(port -> FoundCause.of(
                        id,
                        workload,
                        service,
                        "Service " + hop.service() + " does not route to" + pods
                                + " They lack a label of its selector, or a port with the name " + port + "."))
                .orElseGet(() -> FoundCause.of(
                                id, workload, selector, "Service " + hop.service() + " does not select" + pods)
                        .advising("Select only labels that every version of the pods has."));
    }
}
