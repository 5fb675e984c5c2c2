package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.controllers.SecondReplica;
import aeterna.chaos.audit.kubernetes.controllers.SinglePodRules;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;

/** The cause and the fix for a workload whose only pod was lost. */
record SinglePod(Facts facts, PodSet workload) {
    private Optional<Yaml> autoscaler() {
        return workload.written()
                .flatMap(pods -> pods.autoscalers().stream()
                        .filter(facts.manifests::isDeclared)
                        .findFirst());
    }

    /** @param window the time in which nothing served. The result is empty if a second pod might not have served in it either */
    Optional<FoundCause> cause(Spans window) {
        if (new Leases(facts, workload).mayHaveWaited(window)) {
            return Optional.empty();
        }
        var pod = workload.before().get(0);
        // Without a readiness probe, a pod counts as working before it serves.
        var back = Math.max(
                window.end(),
                Spans.union(workload.pods().stream().map(facts::working))
                        .since(window.start() + Spans.SECOND)
                        .start());
        var waited = facts.lostItsNode(pod)
                ? ", which was on the node that failed."
                        + (workload.kind().equals("Deployment")
                                        && pod.in(PodStep.UNREACHABLE).shareOf(window) > 0.3
                                ? " Kubernetes replaces it only after its tolerationSeconds."
                                : "")
                : back < facts.end
                        ? ", and nothing served in the " + Spans.seconds(back - window.start()) + " until it was back."
                        : ", and nothing served in its place.";
        var place = autoscaler()
                .map(found -> found.atOrSelf("spec", "minReplicas"))
                .or(() -> workload.spec("replicas"))
                .or(() -> workload.written().map(PodController::object));
        var found = FoundCause.of("single-replica", workload, place, workload.title() + " has only one pod" + waited);
        return Optional.of(workload.written().map(pods -> fixed(found)).orElse(found));
    }

    private FoundCause fixed(FoundCause found) {
        if (!workload.kind().equals("Deployment")) {
            return found.advising(SecondReplica.FOR_STORES);
        }
        if (autoscaler().isPresent()) {
            if (workload.keepsState()) {
                return found.advising(SecondReplica.FOR_STORES);
            }
            return new PatchGuard(facts).lostSessions()
                    ? found.advising(PatchGuard.SHARE_SESSIONS)
                    : found.advising(SinglePodRules.SCALES_TO_ONE);
        }
        // By default, the scheduler prefers another node for a second pod.
        return found.fixedBy(new Fixes(facts).ofSpec(workload, Remedies.TWO_REPLICAS, Remedies.TWO_REPLICAS));
    }
}
