package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.model.Words;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deletes objects with a UID precondition, so that a replacement with the same name is not deleted. */
record Deletion(KubernetesClient client) {
    void pod(String namespace, String pod, String uid, Optional<Duration> grace) {
        var options = options(uid);
        grace.ifPresent(time -> options.withGracePeriodSeconds(time.toSeconds()));
        delete(namespace, "pods/" + pod, options);
    }

    /** A dry run of {@link #pod}. Returns the error, if any. */
    Optional<String> refusal(String namespace, String pod, String uid) {
        try {
            request(namespace, "pods/" + pod, options(uid).withDryRun(List.of("All")));
            return Optional.empty();
        } catch (KubernetesClientException refused) {
            return isGone(refused) ? Optional.empty() : Optional.of(said(refused));
        }
    }

    void claim(String namespace, String claim, String uid) {
        delete(namespace, "persistentvolumeclaims/" + claim, options(uid));
    }

    private static DeleteOptionsBuilder options(String uid) {
        return new DeleteOptionsBuilder().withNewPreconditions().withUid(uid).endPreconditions();
    }

    private void delete(String namespace, String object, DeleteOptionsBuilder options) {
        try {
            request(namespace, object, options);
        } catch (KubernetesClientException refused) {
            if (!isGone(refused)) {
                throw KubeCluster.refusal("delete " + object + " in " + namespace, refused);
            }
        }
    }

    /** A raw request, because fabric8's deletion has no UID precondition. */
    private void request(String namespace, String object, DeleteOptionsBuilder options) {
        client.raw(
                "/api/v1/namespaces/" + namespace + "/" + object,
                "DELETE",
                client.getKubernetesSerialization().asJson(options.build()));
    }

    /** Gone, or replaced by another of the name. */
    private static boolean isGone(KubernetesClientException refused) {
        return refused.getCode() == 404 || refused.getCode() == 409;
    }

    /** Requests an eviction, which a PDB may refuse. */
    Eviction evict(String namespace, String pod, String uid, boolean dryRun) {
        var eviction = Map.of(
                "apiVersion",
                "policy/v1",
                "kind",
                "Eviction",
                "metadata",
                Map.of("name", pod, "namespace", namespace),
                "deleteOptions",
                options(uid).withDryRun(dryRun ? List.of("All") : List.of()).build());
        try {
            // A raw request, because fabric8's eviction hides the reason for a refusal.
            client.raw(
                    "/api/v1/namespaces/" + namespace + "/pods/" + pod + "/eviction",
                    "POST",
                    client.getKubernetesSerialization().asJson(eviction));
            return new Eviction(Eviction.Decision.ACCEPTED, "");
        } catch (KubernetesClientException refused) {
            return new Eviction(
                    switch (refused.getCode()) {
                        case 404, 409 -> Eviction.Decision.GONE;
                        // Blocked by a PDB (429), no response (-1), or an overloaded API server.
                        case 429, -1, 503, 504 -> Eviction.Decision.NOT_NOW;
                        default -> Eviction.Decision.NEVER;
                    },
                    said(refused));
        }
    }

    /** The server's message and its causes, which name the PDB. */
    static String said(KubernetesClientException refused) {
        var status = refused.getStatus();
        if (status == null) {
            return Words.withCause(refused);
        }
        var causes = status.getDetails() == null || status.getDetails().getCauses() == null
                ? Stream.<String>empty()
                : status.getDetails().getCauses().stream().map(cause -> cause.getMessage());
        return Stream.concat(Stream.of(status.getMessage()), causes)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(" "));
    }
}
