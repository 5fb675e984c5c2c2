package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Permission;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The least-privilege RBAC manifest that a cluster's owner applies for a run.
 *
 * @param user the subject, such as {@code jane}, {@code system:serviceaccount:ci:chaos} or {@code group:testers}
 */
public record Grant(String user, Scope scope) {
    private static final Pattern SERVICE_ACCOUNT = Pattern.compile("system:serviceaccount:([a-z0-9-]+):([a-z0-9.-]+)");
    private static final String AUTHORIZATION = "rbac.authorization.k8s.io";
    private static final String GROUP = "group:";

    public Grant {
        if (user.isBlank() || user.strip().equals(GROUP)) {
            throw new Problem(
                    "'" + user + "' names no user and no group",
                    "Specify one, such as --for jane or --for group:testers.");
        }
    }

    /** Groups permissions that differ only in their verb into one rule. */
    private record Resource(String group, String resource, String name, String neededFor) {}

    /** The manifest, with a comment on the purpose of each rule. */
    public String manifest() {
        var documents = new ArrayList<>(
                List.of("""
            # RBAC for runs on the namespace %1$s. The cluster owner applies this manifest, and allows faults in the namespace:
            #   kubectl label namespace %1$s %2$s=true
            # Remove that label to stop further faults. Runs create Kubernetes objects only in the namespace %3$s.
            apiVersion: v1
            kind: Namespace
            metadata:
              name: %3$s
              labels: {pod-security.kubernetes.io/enforce: restricted}
            """.formatted(scope.namespace(), TargetPolicy.ALLOWED, Mark.NAMESPACE) + selfTestAnnotation()));
        Permissions.of(scope).stream()
                .collect(Collectors.groupingBy(Permission::namespace, LinkedHashMap::new, Collectors.toList()))
                .forEach((namespace, permissions) -> {
                    documents.add(role(namespace, permissions));
                    documents.add(binding(namespace));
                });
        return String.join("---\n", documents);
    }

    /** If Chaos Mesh filters namespaces, the harness's namespace must opt in for the self-test. */
    private String selfTestAnnotation() {
        return scope.removals().stream().anyMatch(Scope.Removal::byChaosMesh)
                ? "  annotations: {chaos-mesh.org/inject: enabled}\n"
                : "";
    }

    private String role(String namespace, List<Permission> permissions) {
        var rules = new LinkedHashMap<Resource, List<String>>();
        permissions.forEach(one -> rules.computeIfAbsent(
                        new Resource(one.group(), one.resource(), one.name(), one.neededFor()),
                        none -> new ArrayList<>())
                .add(one.verb()));
        return head(namespace, "Role")
                + "rules:\n"
                + rules.entrySet().stream()
                        .map(rule -> rule(rule.getKey(), rule.getValue()))
                        .collect(Collectors.joining());
    }

    private static String rule(Resource subject, List<String> verbs) {
        return "- {apiGroups: [\"" + subject.group() + "\"], resources: [" + subject.resource() + "]"
                + (subject.name().isEmpty() ? "" : ", resourceNames: [\"" + subject.name() + "\"]") + ", verbs: ["
                + String.join(", ", verbs) + "]}  # " + subject.neededFor() + "\n";
    }

    private String binding(String namespace) {
        return head(namespace, "RoleBinding")
                + "roleRef: {apiGroup: " + AUTHORIZATION + ", kind: " + (namespace.isEmpty() ? "Cluster" : "") + "Role"
                + ", name: " + name() + "}\n"
                + "subjects:\n- " + subject() + "\n";
    }

    private String head(String namespace, String kind) {
        return "apiVersion: " + AUTHORIZATION + "/v1\n"
                + "kind: " + (namespace.isEmpty() ? "Cluster" : "") + kind + "\n"
                + "metadata: {name: " + name() + (namespace.isEmpty() ? "" : ", namespace: \"" + namespace + "\"")
                + "}\n";
    }

    /** Includes the namespace, so that the Roles for several stacks can coexist. */
    private String name() {
        return Mark.WORD + "-" + scope.namespace();
    }

    private String subject() {
        var account = SERVICE_ACCOUNT.matcher(user);
        if (account.matches()) {
            return "{kind: ServiceAccount, namespace: \"" + account.group(1) + "\", name: \"" + account.group(2)
                    + "\"}";
        }
        return user.startsWith(GROUP) ? subject("Group", user.substring(GROUP.length())) : subject("User", user);
    }

    private static String subject(String kind, String name) {
        return "{kind: " + kind + ", apiGroup: " + AUTHORIZATION + ", name: \""
                + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"}";
    }
}
