package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.cause.Spans.Span;
import aeterna.chaos.audit.kubernetes.lifecycle.TerminationRules;
import aeterna.chaos.model.PodState.PodStep;
import java.util.List;
import java.util.Optional;

/** The causes of requests that were lost when pods were asked to stop. */
record Shutdowns(Facts facts, Failure failure, Hop hop, PodSet workload) {
    private static final String READINESS = "readinessProbe";

    /** The time for which the nodes may still route to a pod that has left the endpoints. */
    private static final long LAG = 3 * Spans.SECOND / 2;

    Optional<FoundCause> cause() {
        // A rollback also stops the pods that the rollout has created.
        var stopped = workload.counted().stream()
                .filter(pod -> pod.stopped() < facts.end && wasGraceful(pod))
                .toList();
        var atStop = afterStop(stopped, 0, LAG);
        var leaving = Spans.of(stopped.stream()
                .map(pod -> new Span(pod.stopped(), Math.min(pod.deleted(), facts.end) + LAG)));
        if (failure.shareIn(leaving) < 0.9 || hop.container(facts, workload).isEmpty()) {
            return Optional.empty();
        }
        var container = hop.container(facts, workload).get();
        // A rollout stops an old pod when a new one joins, and a new pod without a probe refuses requests too.
        var unprobed = !container.has(READINESS)
                && failure.isMostlyIn(hop.sinceJoining(facts, workload))
                && (hop.caller().isPresent() || failure.wasRefused());
        if (unprobed && container.has("lifecycle", "preStop")) {
            return Optional.empty();
        }
        var fixes = new Fixes(facts);
        var grace = workload.gracePeriod();
        var sleep = TerminationRules.sleepSeconds(container);
        var killed = grace == 0 || stopped.stream().anyMatch(pod -> pod.wasKilledAt(facts.end));
        var atEnd = afterStop(stopped, grace * Spans.SECOND - LAG, grace * Spans.SECOND + 2 * LAG);
        if (grace < 30 && (killed || (sleep > 0 && sleep >= grace)) && failure.isMostlyIn(atEnd)) {
            return Optional.of(FoundCause.of(
                            "grace-period-too-short",
                            workload,
                            workload.podField("terminationGracePeriodSeconds"),
                            "The pods of " + workload.title() + " are killed after a grace period of " + grace
                                    + " s, while they still have requests.")
                    .advising("Raise terminationGracePeriodSeconds to " + (sleep + 30) + "."));
        }
        var delay = "lifecycle: {preStop: {sleep: {seconds: 5}}}";
        var place = Optional.of(
                container.at("lifecycle").map(hooks -> hooks.key("preStop")).orElse(container));
        var early = "The pods of " + workload.title() + " stop serving while Service " + hop.service()
                + " still sends them requests, because ";
        if (stopped.stream()
                .anyMatch(
                        pod -> facts.events(pod, "FailedPreStopHook").findAny().isPresent())) {
            return Optional.of(FoundCause.of("prestop-failed", workload, place, early + "their preStop hook fails.")
                    .advising("Fix the hook's command. For a delay alone, use " + delay + "."));
        }
        if (unprobed) {
            return Optional.of(FoundCause.of(
                            "no-readiness-probe",
                            workload,
                            place,
                            workload.title()
                                    + " has neither a readiness probe nor a preStop hook,"
                                    + " so it gets requests while its pods start and stop.")
                    .advising("Add a readinessProbe and " + delay + "."));
        }
        if (!container.has("lifecycle", "preStop") && failure.isMostlyIn(atStop)) {
            return Optional.of(
                    FoundCause.of("no-prestop", workload, place, early + "no preStop hook delays their shutdown.")
                            .fixedBy(fixes.ofContainer(workload, container, delay, delay)));
        }
        var atExit = afterStop(stopped, sleep * Spans.SECOND, sleep * Spans.SECOND + LAG);
        return Optional.of(
                        FoundCause.of(
                                        "requests-cut-off",
                                        workload,
                                        "The pods of " + workload.title()
                                                + " exit while they still have requests or open connections.")
                                .advising(
                                        "On SIGTERM, finish the requests in progress and close idle connections before exiting."))
                .filter(any -> failure.shareIn(atExit) >= 0.9);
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
