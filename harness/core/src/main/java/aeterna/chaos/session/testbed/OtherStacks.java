package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.stack.StackDefinition;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds the stacks that earlier runs left on a testbed. Even idle pods use CPU time that a failover needs. */
public final class OtherStacks {
    private OtherStacks() {}

    /**
     * A notice that names them, with the command that removes them; empty if there are none.
     *
     * @param own the namespaces of the stack under test
     */
    public static Optional<String> notice(Cluster cluster, Collection<String> own) {
        var namespaces = cluster.pods().stream()
                .map(PodStatus::namespace)
                .distinct()
                .filter(namespace -> !own.contains(namespace)
                        && !isBeingDeleted(namespace, cluster)
                        && new StackDefinition(namespace, List.of())
                                .deployedProfile(cluster)
                                .isPresent())
                .sorted()
                .toList();
        // Kubernetes refuses to delete the default namespace.
        var removal = namespaces.contains("default")
                ? ""
                : "them with `./chaos kubectl delete namespace " + String.join(" ", namespaces) + "`, or ";
        return namespaces.isEmpty()
                ? Optional.empty()
                : Optional.of("stacks of earlier runs still use this testbed's CPUs: " + String.join(", ", namespaces)
                        + ". Remove " + removal + "the whole testbed with `./chaos down`");
    }

    /** Waits until those of the namespaces that are being deleted are gone. Their objects would look deployed, and then vanish. */
    public static void awaitDeletion(Cluster cluster, Collection<String> namespaces) {
        namespaces.stream()
                .filter(namespace -> isBeingDeleted(namespace, cluster))
                .forEach(cluster::deleteNamespace);
    }

    private static boolean isBeingDeleted(String namespace, Cluster cluster) {
        return ObjectId.ofNamespace(namespace)
                .read(cluster)
                .filter(object -> object.has("metadata", "deletionTimestamp"))
                .isPresent();
    }
}
