package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PodController;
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

    FoundCause cause(Spans window) {
        var pod = workload.before().get(0);
        var back = Spans.union(workload.pods().stream().map(facts::working))
                .since(window.start() + Spans.SECOND)
                .start();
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
        if (workload.written().isEmpty()) {
            return found;
        }
        var fixes = new Fixes(facts);
        if (autoscaler().isPresent() || !workload.kind().equals("Deployment")) {
            return found.advising(
                    "Run two pods, if the application can share or replicate its data. Otherwise, shorten its restart.");
        }
        // By default, the scheduler prefers another node for a second pod.
        return found.fixedBy(fixes.ofSpec(workload, "replicas: 2", "replicas: 2"));
    }
}
