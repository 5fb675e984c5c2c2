package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.Access;
import aeterna.chaos.cluster.Permission;
import aeterna.chaos.model.Mark;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Implements {@link Access} with ordinary requests and the self-subject reviews that every user may create. */
record KubeAccess(KubernetesClient client) implements Access {
    @Override
    public String server() {
        return client.getConfiguration().getMasterUrl().replaceFirst("/$", "");
    }

    @Override
    public Optional<String> user() {
        try {
            return Optional.of(client.authentication()
                    .v1()
                    .selfSubjectReviews()
                    .create(new SelfSubjectReview())
                    .getStatus()
                    .getUserInfo()
                    .getUsername());
        } catch (KubernetesClientException refused) {
            // Kubernetes before 1.28 has no such review.
            if (refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    @Override
    public boolean permits(Permission permission) {
        var parts = permission.resource().split("/", 2);
        var review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withNamespace(permission.namespace())
                .withGroup(permission.group())
                .withResource(parts[0])
                .withSubresource(parts.length > 1 ? parts[1] : null)
                .withName(permission.name())
                .withVerb(permission.verb())
                .endResourceAttributes()
                .endSpec()
                .build();
        return Boolean.TRUE.equals(client.authorization()
                .v1()
                .selfSubjectAccessReview()
                .create(review)
                .getStatus()
                .getAllowed());
    }

    @Override
    public Optional<Map<String, String>> labels(String namespace) {
        return Optional.ofNullable(client.namespaces().withName(namespace).get())
                .map(found -> Objects.requireNonNullElse(found.getMetadata().getLabels(), Map.of()));
    }

    @Override
    public Optional<String> refusesDeletion(String namespace, String pod, String uid) {
        return new Deletion(client).refusal(namespace, pod, uid);
    }

    @Override
    public boolean serves(String apiVersion) {
        return unlessForbidden(() -> client.getApiResources(apiVersion) != null, false);
    }

    @Override
    public List<String> made(String apiVersion, String kind, String namespace) {
        if (!serves(apiVersion)) {
            return List.of();
        }
        return unlessForbidden(
                () -> client
                        .genericKubernetesResources(apiVersion, kind)
                        .inNamespace(namespace)
                        .withLabel(Mark.RUN)
                        .list()
                        .getItems()
                        .stream()
                        .map(object -> object.getMetadata().getName())
                        .sorted()
                        .toList(),
                List.of());
    }

    private static <T> T unlessForbidden(Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (KubernetesClientException refused) {
            if (refused.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return otherwise;
            }
            throw refused;
        }
    }

    @Override
    public List<String> runs(String namespace) {
        return client.batch().v1().jobs().inNamespace(namespace).withLabel(Mark.RUN).list().getItems().stream()
                .map(job -> job.getMetadata().getName())
                .sorted()
                .toList();
    }

    @Override
    public void endRun(String namespace, String job) {
        var resource = client.batch().v1().jobs().inNamespace(namespace).withName(job);
        KubeCluster.change("delete the Job " + job + " in " + namespace, resource::delete);
    }
}
