package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.lifecycle.TerminationRules;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;

/** The causes of a pod that took long to stop. */
record SlowStop(Facts facts, PodSet workload) {
    Optional<FoundCause> cause(PodLife pod) {
        var took = pod.in(PodStep.TERMINATING)
                .and(Spans.of(facts.fault, facts.end))
                .length();
        var grace = workload.gracePeriod() * Spans.SECOND;
        var slow = "A pod of " + workload.title() + " took " + (pod.deleted() > facts.end ? "more than " : "")
                + Spans.seconds(took) + " to stop";
        if (took < 2 * Facts.BLUR) {
            return Optional.empty();
        }
        var finalizers = workload.spec("template", "metadata", "finalizers");
        if (finalizers.isPresent() && pod.deleted() > facts.end && took > grace + Facts.BLUR) {
            return Optional.of(found(finalizers, slow + ", and it has a finalizer.")
                    .advising("Check the controller that removes the finalizer."));
        }
        // SIGTERM comes only after the hook.
        for (var container : workload.written().map(PodController::containers).orElse(List.of())) {
            var place = container.at("lifecycle").map(hooks -> hooks.key("preStop"));
            var sleep = TerminationRules.sleepSeconds(container);
            if (2L * sleep * Spans.SECOND >= took) {
                return Optional.of(found(place, slow + ", because its preStop hook sleeps " + sleep + " s.")
                        .advising("Sleep only as long as your load balancer needs to remove the pod."));
            }
            if (TerminationRules.doesMoreThanSleep(container)) {
                return Optional.of(found(place, slow + ", which includes its preStop hook."));
            }
        }
        if (took < grace - Facts.BLUR || !pod.wasKilledAt(facts.end)) {
            return Optional.of(found(Optional.empty(), slow + "."));
        }
        // A process that handles its signal may need all that time, for example to save its data.
        var killed = slow + ", and was killed at the end of its grace period.";
        return Optional.of(ignoredSignal(pod.exitAt(facts.end).map(PodState.Exit::container))
                .map(found -> found.after(killed))
                .orElseGet(() -> found(workload.podField("terminationGracePeriodSeconds"), killed)));
    }

    /** Present if the kernel drops the stop signal of that container. */
    Optional<FoundCause> ignoredSignal(Optional<String> container) {
        return facts.containers(workload)
                .filter(seen -> seen.ignoresStop() && container.equals(Optional.of(seen.container())))
                .findFirst()
                .map(seen -> FoundCause.of(
                                "stop-signal-ignored",
                                workload,
                                workload.container(seen.container()).map(written -> written.key("command")),
                                "Process 1 of container " + seen.container() + " is " + seen.program()
                                        + ", which has no handler for the stop signal.")
                        .advising("Let process 1 handle SIGTERM. If it is a shell, start the program with exec."));
    }

    private FoundCause found(Optional<Yaml> place, String text) {
        return FoundCause.of("slow-termination", workload, place, text);
    }
}
