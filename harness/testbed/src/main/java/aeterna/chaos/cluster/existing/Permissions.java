package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Permission;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.model.Mark;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The RBAC permissions that the harness needs in an existing cluster. */
public final class Permissions {
    private static final String WHOLE = "checking the stack's health";

    private Permissions() {}

    /** The minimal permissions for a run. */
    public static List<Permission> of(Scope scope) {
        var stack = scope.namespace();
        var own = Mark.NAMESPACE;
        return Stream.of(
                        named("", "namespaces", "kube-system", "identifying the cluster", "get"),
                        all("", "nodes", "zones", "list"),
                        named(stack, "namespaces", stack, "reading the opt-in label", "get"),
                        all(stack, "pods", WHOLE, "get", "list", "watch"),
                        all(stack, "deployments.apps", WHOLE, "list"),
                        all(stack, "statefulsets.apps", WHOLE, "list"),
                        all(stack, "services", "resolving client addresses", "get"),
                        all(stack, "endpoints", "observing when a pod receives traffic again", "list", "watch"),
                        all(stack, "leases.coordination.k8s.io", "finding leaders", "get", "list", "watch"),
                        all(stack, "events", "listing events in the report", "list"),
                        scope.secrets().stream()
                                .flatMap(
                                        secret -> named(stack, "secrets", secret, "reading client credentials", "get")),
                        all(stack, "pods", "killing pods", scope.removals().contains(Removal.KILL), "delete"),
                        all(
                                stack,
                                "pods/eviction",
                                "evicting pods",
                                scope.removals().contains(Removal.EVICT),
                                "create"),
                        ofChaosMesh(scope.removals(), stack),
                        named(own, "namespaces", own, "checking that the namespace exists", "get"),
                        all(own, "jobs.batch", "running the client pods", "get", "list", "create", "patch", "delete"),
                        all(own, "secrets", "configuring the clients", "create", "patch"),
                        all(own, "pods", "running the client pods", "list"),
                        all(own, "pods/proxy", "reading client results", "get"),
                        all(own, "events", "diagnosing client pods that do not start", "list"))
                .flatMap(some -> some)
                .toList();
    }

    /** The additional permissions for Chaos Mesh, which itself checks that the user may create its objects in the target namespace. */
    static Stream<Permission> ofChaosMesh(Set<Removal> removals, String namespace) {
        return Stream.of(ChaosMesh.KILLS, ChaosMesh.NETWORK).flatMap(kind -> {
            var what = removals.stream()
                    .filter(removal -> removal.kind().equals(kind))
                    .sorted()
                    .map(Removal::inWords)
                    .collect(Collectors.joining(", "));
            var objects = kind.toLowerCase(Locale.ROOT) + ".chaos-mesh.org";
            if (what.isEmpty()) {
                return Stream.of();
            }
            var kills = kind.equals(ChaosMesh.KILLS);
            return Stream.of(
                            all(namespace, "pods", "reading container exit codes", kills, "get"),
                            all(Mark.NAMESPACE, "pods", "reading the exit code of a test container", kills, "get"),
                            all(namespace, objects, what, "create"),
                            all(Mark.NAMESPACE, objects, what, "get", "list", "create", "patch", "delete"))
                    .flatMap(some -> some);
        });
    }

    private static Stream<Permission> all(
            String namespace, String resource, String neededFor, boolean needed, String... verbs) {
        return needed ? all(namespace, resource, neededFor, verbs) : Stream.of();
    }

    private static Stream<Permission> all(String namespace, String resource, String neededFor, String... verbs) {
        return named(namespace, resource, "", neededFor, verbs);
    }

    /** @param resource in kubectl's {@code resource.group} notation */
    private static Stream<Permission> named(
            String namespace, String resource, String name, String neededFor, String... verbs) {
        var parts = resource.split("\\.", 2);
        return Stream.of(verbs)
                .map(verb ->
                        new Permission(namespace, parts.length > 1 ? parts[1] : "", parts[0], name, verb, neededFor));
    }
}
