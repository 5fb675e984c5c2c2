package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.cause.Spans.Span;
import aeterna.chaos.audit.kubernetes.lifecycle.ReadinessRules;
import aeterna.chaos.audit.kubernetes.lifecycle.TerminationRules;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;

/** The causes of requests that were lost when pods were asked to stop. */
record Shutdowns(Facts facts, Failure failure, Hop hop, PodSet workload) {
    private static final String READINESS = "readinessProbe";

    /** The time for which the nodes may still route to a pod that has left the endpoints. */
    private static final long LAG = 3 * Spans.SECOND / 2;

    /** A watch reports a pod's deletion up to this much later than the kubelet acts on it. */
    static final long REPORTED = Spans.SECOND / 5;

    Optional<FoundCause> cause() {
        // A rollback also stops the pods that the rollout has created.
        var stopped = workload.counted().stream()
                .filter(pod -> pod.stopped() < facts.end && wasGraceful(pod))
                .toList();
        var leaving = Spans.of(stopped.stream()
                .map(pod -> new Span(pod.stopped(), Math.min(pod.deleted(), facts.end) + LAG)));
        var atStopping = failure.shareAt(facts, hop, (op, pod) -> op.ended() > pod.stopped() - Spans.SECOND);
        if (failure.shareIn(leaving) < Failure.NEARLY_ALL
                || atStopping.filter(share -> share <= 1 - Failure.NEARLY_ALL).isPresent()
                || hop.container(facts, workload).isEmpty()) {
            return Optional.empty();
        }
        var container = hop.container(facts, workload).get();
        var hooked = container.has("lifecycle", "preStop");
        // A rollout stops an old pod when a new one joins, and a new pod without a probe refuses requests too.
        var unprobed = !container.has(READINESS)
                && failure.isMostlyIn(hop.sinceJoining(facts, workload))
                && atStopping
                        .map(share -> share < Failure.NEARLY_ALL)
                        .orElse(hop.caller().isPresent() || failure.wasRefused());
        if (unprobed ? hooked : atStopping.filter(share -> share < Failure.MOST).isPresent()) {
            return Optional.empty();
        }
        var grace = workload.gracePeriod() * Spans.SECOND;
        var sleep = TerminationRules.sleepSeconds(container) * Spans.SECOND;
        var killed = grace == 0
                || (sleep > 0 && sleep >= grace)
                || stopped.stream().anyMatch(pod -> pod.wasKilledAt(facts.end));
        if (killed && failure.isMostlyIn(afterStop(stopped, grace - LAG, grace + 2 * LAG))) {
            return Optional.of(killed(container, sleep >= grace || wereInFlight(stopped, sleep)));
        }
        var place = Optional.of(
                container.at("lifecycle").map(hooks -> hooks.key("preStop")).orElse(container));
        var early = "The pods of " + workload.title() + " stop serving while Service " + hop.service()
                + " still sends them requests, because ";
        var atStop = failure.isMostlyIn(afterStop(stopped, 0, LAG));
        if (atStop
                && stopped.stream()
                        .anyMatch(pod ->
                                facts.events(pod, "FailedPreStopHook").findAny().isPresent())) {
            var found = FoundCause.of("prestop-failed", workload, place, early + "their preStop hook fails.");
            return Optional.of(
                    TerminationRules.doesMoreThanSleep(container)
                            ? found.advising("Fix the hook's command.")
                            : found.advising(TerminationRules.PRE_STOP_NEEDS_SHELL));
        }
        if (unprobed) {
            return Optional.of(FoundCause.of(
                            "no-readiness-probe",
                            workload,
                            place,
                            workload.title()
                                    + " has neither a readiness probe nor a preStop hook,"
                                    + " so it gets requests while its pods start and stop.")
                    .advising(ReadinessRules.NO_READINESS, TerminationRules.MISSING_PRE_STOP_DELAY));
        }
        // Only the pods' end shows how long a hook without a sleep takes.
        if (hooked && sleep == 0 && stopped.stream().anyMatch(pod -> pod.deleted() - pod.stopped() > 2 * LAG)) {
            return Optional.empty();
        }
        if (sleep == 0 && atStop && !wereInFlight(stopped, 0)) {
            var found = FoundCause.of("no-prestop", workload, place, early + "no preStop hook delays their shutdown.");
            return Optional.of(
                    hooked
                            ? found.advising("Let the preStop hook sleep for 5 s before it stops the server.")
                            : found.fixedBy(new Fixes(facts)
                                    .ofContainer(
                                            workload, container, Remedies.PRE_STOP_DELAY, Remedies.PRE_STOP_DELAY)));
        }
        return Optional.of(
                        FoundCause.of(
                                        "requests-cut-off",
                                        workload,
                                        "The pods of " + workload.title()
                                                + " exit while they still have requests or open connections.")
                                .advising(
                                        "On SIGTERM, finish the requests in progress and close idle connections before exiting."))
                .filter(any -> failure.shareIn(afterStop(stopped, sleep, sleep + LAG)) >= Failure.NEARLY_ALL);
    }

    /** @param hadNoTime whether the hook or the lost requests outlasted the grace period. Otherwise a longer one may change nothing */
    private FoundCause killed(Yaml container, boolean hadNoTime) {
        var killed = "The pods of " + workload.title() + " were killed after their grace period of "
                + workload.gracePeriod() + " s, with requests in flight.";
        return new SlowStop(facts, workload)
                .ignoredSignal(Optional.of(Backends.name(container)))
                .filter(any -> workload.gracePeriod() > 0)
                .map(found -> found.after(killed))
                .orElseGet(() -> hadNoTime
                        ? FoundCause.of(
                                        "grace-period-too-short",
                                        workload,
                                        workload.podField("terminationGracePeriodSeconds"),
                                        killed)
                                .advising(TerminationRules.PRE_STOP_EXCEEDS_GRACE_PERIOD)
                        : FoundCause.of("requests-cut-off", workload, killed));
    }

    /** Whether most of the lost requests were already in flight when a pod got its signal, that long after its stop. */
    private boolean wereInFlight(List<PodLife> pods, long delay) {
        return failure.share(op -> pods.stream()
                        .map(pod -> pod.stopped() + delay - REPORTED)
                        .anyMatch(signal -> op.sent() < signal && signal < op.ended()))
                >= Failure.MOST;
    }

    /** The same period for each pod, counted from its stop. */
    private static Spans afterStop(List<PodLife> pods, long from, long to) {
        return Spans.of(pods.stream().map(pod -> new Span(pod.stopped() + from, pod.stopped() + to)));
    }

    /** An abrupt kill deletes the pod at once, and no hook could run. */
    private boolean wasGraceful(PodLife pod) {
        return !facts.lostItsNode(pod)
                && (workload.rolledOut()
                        || facts.evicted(pod)
                        || pod.in(PodStep.TERMINATING).length() > Spans.SECOND
                        || pod.exitAt(facts.end)
                                .filter(exit -> exit.code() != PodLife.KILLED)
                                .isPresent());
    }
}
