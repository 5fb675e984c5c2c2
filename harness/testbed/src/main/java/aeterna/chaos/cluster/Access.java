package aeterna.chaos.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The user's identity and RBAC permissions in a cluster. Every method except {@link #endRun} is read-only. Thread-safe. */
public interface Access {
    /** The API server's URL, such as {@code https://staging.example:6443}. */
    String server();

    /** The authenticated user, such as {@code jane} or {@code system:serviceaccount:ci:chaos}; empty if the server cannot report it. */
    Optional<String> user();

    boolean permits(Permission permission);

    /** The labels of a namespace; empty when there is no such namespace. */
    Optional<Map<String, String>> labels(String namespace);

    /** Dry-runs a pod deletion. Returns the API server's error, or empty if the deletion would succeed. */
    Optional<String> refusesDeletion(String namespace, String pod, String uid);

    /** Whether the server has that API, such as {@code chaos-mesh.org/v1alpha1}, as far as the user can see. */
    boolean serves(String apiVersion);

    /** The names of the objects of that kind that runs have created; empty without permission for the kind. */
    List<String> made(String apiVersion, String kind, String namespace);

    /** The names of the Jobs that belong to runs of the harness. */
    List<String> runs(String namespace);

    /** Deletes a run's Job and its pods, without waiting for them to terminate. */
    void endRun(String namespace, String job);
}
