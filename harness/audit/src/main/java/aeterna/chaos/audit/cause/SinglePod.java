package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PodController;
import aeterna.chaos.model.Explanation;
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

    /** @param written whether the clients write to it, which shows that it may hold data in any form */
    FoundCause cause(Spans window, boolean written) {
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
        if (workload.keepsState() || written || hasScratchData()) {
            return found.advising(
                    "Shorten its restart, or use the application's own replication. A second pod alone would not share its data.");
        }
        return workload.kind().equals("Deployment") ? found.fixedBy(secondReplica()) : found;
    }

    /** A directory whose name suggests data, although its volume does not last. */
    private boolean hasScratchData() {
        return workload.written().stream()
                .flatMap(pods -> pods.containers().stream())
                .flatMap(container -> container.listAt("volumeMounts").stream())
                .anyMatch(mount -> !mount.isTrue("readOnly")
                        && mount.textAt("mountPath").orElse("").matches("(?i).*(data|/db|store|/var/lib/).*"));
    }

    /** By default, the scheduler prefers another node for a second pod. */
    Explanation.Fix secondReplica() {
        var fixes = new Fixes(facts);
        return autoscaler()
                .map(found -> fixes.ofObject(
                        found,
                        "minReplicas: 2",
                        "spec: {minReplicas: 2, maxReplicas: "
                                + Math.max(
                                        2, found.numberAt("spec", "maxReplicas").orElse(2)) + "}"))
                .orElseGet(() -> fixes.ofSpec(workload, "replicas: 2", "replicas: 2"));
    }
}
