package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.commons.lang3.exception.ExceptionUtils;
import tools.jackson.core.JacksonException;

/** Applies, dry-runs and deletes manifests. */
record ServerSideApply(KubernetesClient client, ManifestJson json) {
    /** An exported manifest has these, and they must not be sent back. */
    private static final List<String> SERVER_FIELDS =
            List.of("managedFields", "resourceVersion", "uid", "creationTimestamp", "generation");

    /** The server answers a value of the wrong type with 500, although no retry can help. */
    private static final String MALFORMED = "failed to create typed patch object";

    /** The server reports an unknown field only in its message. */
    private static final Pattern UNKNOWN_FIELD =
            Pattern.compile("\\.(?<path>\\S+): field not declared in schema|unknown field \"(?<quoted>[^\"]+)\"");

    /** Dry-run errors that are transient, or that only mean that dry runs are unsupported. */
    private static final Pattern PASSING = Pattern.compile(
            "does not support dry run|status unknown for quota|looking up service account|no PriorityClass with name|being terminated");

    /** A slow or newly started server may need a retry, which is safe because apply is idempotent. */
    private static final int TRIES = 3;

    void apply(String manifest) {
        forEach(manifest, this::apply);
    }

    private void apply(HasMetadata object) {
        for (int attempt = 1; ; attempt++) {
            try {
                write(object, false);
                return;
            } catch (KubernetesClientException failed) {
                if (failed.getStatus() != null || attempt == TRIES) {
                    throw failed;
                }
            }
        }
    }

    private void write(HasMetadata object, boolean dryRun) {
        try {
            client.resource(object)
                    .patch(new PatchContext.Builder()
                            .withPatchType(PatchType.SERVER_SIDE_APPLY)
                            .withFieldManager(Cluster.FIELD_MANAGER)
                            .withForce(true)
                            // A field that the API server does not know would otherwise be dropped in silence.
                            .withFieldValidation("Strict")
                            .withDryRun(dryRun ? List.of("All") : null)
                            .build());
        } catch (KubernetesClientException refused) {
            // kubectl accepts a variable or a port that is listed twice. Server-side apply cannot merge such a list.
            if (!Deletion.said(refused).contains("duplicate entries for key")) {
                throw refused;
            }
            var whole = client.resource(object).dryRun(dryRun).fieldValidation(Validation.STRICT);
            if (client.resource(object).get() == null) {
                whole.create();
            } else {
                whole.update();
            }
        }
    }

    void delete(String manifest) {
        forEach(manifest, object -> client.resource(object).delete());
    }

    /** A dry run of {@link #apply}. Returns only the permanent errors. */
    List<Refusal> refusals(String manifest) {
        var found = new ArrayList<Refusal>();
        for (HasMetadata object : objects(manifest)) {
            try {
                write(object, true);
            } catch (KubernetesClientException refused) {
                found.addAll(
                        isUnknown(refused)
                                ? List.of(new Refusal(
                                        "kind",
                                        "there is no kind " + object.getKind() + " of " + object.getApiVersion()))
                                : lasting(refused));
            }
        }
        return found;
    }

    /** An unknown kind is reported either by fabric8's discovery or, for an unknown version, by the API server. */
    private static boolean isUnknown(KubernetesClientException refused) {
        var said = Deletion.said(refused);
        return said.startsWith("Could not find a registered handler")
                || said.equals("the server could not find the requested resource");
    }

    private static List<Refusal> lasting(KubernetesClientException refused) {
        var said = Deletion.said(refused);
        var unknown = UNKNOWN_FIELD.matcher(said);
        if (unknown.find()) {
            var field = Optional.ofNullable(unknown.group("path")).orElse(unknown.group("quoted"));
            return List.of(new Refusal(field, "unknown field " + field));
        }
        // Server errors and throttling are left to the real apply and its retries.
        if ((refused.getCode() >= 500 && !said.contains(MALFORMED))
                || refused.getCode() == 429
                || PASSING.matcher(said).find()) {
            return List.of();
        }
        var causes = Optional.ofNullable(refused.getStatus())
                .flatMap(status -> Optional.ofNullable(status.getDetails()))
                .map(StatusDetails::getCauses)
                .orElse(List.of());
        return causes.isEmpty()
                ? List.of(new Refusal("", said))
                : causes.stream()
                        .map(cause -> new Refusal(
                                Optional.ofNullable(cause.getField()).orElse(""), String.valueOf(cause.getMessage())))
                        .toList();
    }

    private void forEach(String manifest, Consumer<HasMetadata> act) {
        for (HasMetadata object : objects(manifest)) {
            try {
                act.accept(object);
            } catch (KubernetesClientException refused) {
                throw new Problem(
                        "the cluster refused " + object.getKind() + " "
                                + object.getMetadata().getName() + ": " + Deletion.said(refused),
                        "Fix the manifest, or check the API server with `./chaos status`.",
                        refused);
            }
        }
    }

    /** Generic resources are sent as written. The client's model would drop some values and change others. */
    private List<HasMetadata> objects(String manifest) {
        return KubeObjects.flatten(Yaml.parseAll("manifest", manifest)).stream()
                .map(this::resource)
                .toList();
    }

    private HasMetadata resource(Yaml object) {
        var invalid = "invalid Kubernetes manifest: ";
        var remedy = "Fix the manifest, or the profile value that it uses.";
        if (!object.has("apiVersion")
                || !object.has("kind")
                || KubeObjects.name(object).isEmpty()) {
            throw new Problem(invalid + "an object needs apiVersion, kind and metadata.name", remedy);
        }
        var body = json.of(object);
        body.withObject("metadata").remove(SERVER_FIELDS);
        try {
            return client.getKubernetesSerialization().convertValue(body, GenericKubernetesResource.class);
        } catch (JacksonException | IllegalArgumentException malformed) {
            throw new Problem(invalid + Words.of(ExceptionUtils.getRootCause(malformed)), remedy, malformed);
        }
    }
}
