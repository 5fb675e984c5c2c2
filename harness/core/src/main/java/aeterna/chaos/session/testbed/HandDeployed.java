package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/** Protects the workloads that the harness did not deploy, and so could not deploy on a new testbed. */
public final class HandDeployed {
    /** A distribution creates these. */
    private static final Set<String> ADD_ONS = Set.of("kube-system", "local-path-storage");

    private HandDeployed() {}

    /**
     * Refuses to replace a testbed that has such workloads.
     *
     * @param why the reason for the replacement
     * @param stackIsHandDeployed whether the stack under test has no {@code deploy} key
     */
    public static void requireNone(Provider provider, String name, String why, boolean stackIsHandDeployed) {
        var found = stackIsHandDeployed ? List.<String>of() : namespaces(provider, name);
        if (stackIsHandDeployed || !found.isEmpty()) {
            throw new Problem(
                    "the testbed " + name + " cannot be used, because " + why + ". A new one would lack "
                            + (stackIsHandDeployed
                                    ? "the stack, which has no 'deploy' key"
                                    : "what was deployed by hand in " + String.join(", ", found)),
                    "Nothing was removed. Use another testbed with --name, or remove this one with `./chaos down`.");
        }
    }

    private static List<String> namespaces(Provider provider, String name) {
        try {
            return provider.find(name)
                    .map(testbed -> {
                        try (testbed) {
                            return namespaces(testbed.cluster());
                        }
                    })
                    .orElse(List.of());
        } catch (RuntimeException notServing) {
            // Nothing starts a stopped control plane again, so its workloads are lost already.
            return List.of();
        }
    }

    private static List<String> namespaces(Cluster cluster) {
        return cluster.pods().stream()
                .map(PodStatus::namespace)
                .distinct()
                .filter(namespace -> !ADD_ONS.contains(namespace) && !isAppliedByHarness(cluster, namespace))
                .sorted()
                .toList();
    }

    private static boolean isAppliedByHarness(Cluster cluster, String namespace) {
        return cluster.object("v1", "Namespace", "default", namespace).stream()
                .flatMap(text -> JsonMapper.shared()
                        .readTree(text)
                        .at("/metadata/managedFields")
                        .valueStream())
                .anyMatch(fields -> fields.path("manager").asString("").equals(Cluster.FIELD_MANAGER));
    }
}
