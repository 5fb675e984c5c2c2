package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A container without a memory request, in a pod that requests other resources. */
record NoMemoryRequest() implements PodRule {
    private static final About ABOUT = new About(
            "no-memory-request",
            Severity.INFO,
            "Under memory pressure, the kubelet first evicts the pods that use more memory than they request.",
            "Set resources.requests.memory for every container.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#pod-selection-for-kubelet-eviction",
            "LoadUnderFailureScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public boolean includesDaemonSets() {
        return true;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        var without = pods.containers().stream()
                .filter(container -> Stream.of("requests", "limits")
                        .allMatch(kind ->
                                container.at("resources", kind, "memory").isEmpty()))
                .toList();
        if (!without.isEmpty() && !NoResourceRequests.isSo(pods) && !NoResourceRequests.hasDefaults(pods, manifests)) {
            findings.at(
                    without.get(0),
                    pods.id(),
                    "container " + without.stream().map(Backends::name).collect(Collectors.joining(", "))
                            + " requests no memory");
        }
    }
}
