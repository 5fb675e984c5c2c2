package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ConfigurationChecksum;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes one manifest over the object in the cluster. A refusal is a {@link Problem}. */
public record ObjectUpdate(Cluster cluster, ObjectId id, Yaml manifest) {
    private static final Pattern CONFLICT_WITH_DEFAULT = Pattern.compile(
            "may not be specified when|may not be used when|only allowed for|more than 1|cannot be both set");
    private static final Pattern INVALID =
            Pattern.compile("immutable|^(Invalid|Required|Unsupported) value|^Forbidden");

    /** The same update, in which the fields at those JSON pointers stay as they are in the cluster. */
    public ObjectUpdate keeping(List<String> pointers) {
        var live = pointers.isEmpty()
                ? Optional.<ObjectNode>empty()
                : cluster.objects().read(id);
        if (live.isEmpty()) {
            return this;
        }
        var wanted = json();
        for (var pointer : pointers.stream().map(JsonPointer::compile).toList()) {
            var value = live.get().at(pointer);
            var parent = wanted.at(pointer.head());
            if (parent instanceof ObjectNode fields && value.isMissingNode()) {
                fields.remove(pointer.last().getMatchingProperty());
            } else if (parent instanceof ObjectNode fields) {
                fields.set(pointer.last().getMatchingProperty(), value);
            } else if (parent instanceof ArrayNode items
                    && !value.isMissingNode()
                    && !wanted.at(pointer).isMissingNode()) {
                items.set(pointer.last().getMatchingIndex(), value);
            }
        }
        return new ObjectUpdate(
                cluster, id, manifest.parseGenerated(wanted.toString()).get(0));
    }

    /** As {@code kubectl apply --server-side}. */
    public void applyServerSide() {
        cluster.apply(document());
    }

    /**
     * As {@code kubectl apply}. Server-side apply keeps defaulted fields, and is then refused where that command is not, as for a change to
     * the strategy Recreate.
     */
    public void apply() {
        try {
            applyServerSide();
        } catch (Problem refused) {
            var conflicting = cluster.dryRunErrors(document()).stream()
                    .filter(refusal ->
                            CONFLICT_WITH_DEFAULT.matcher(refusal.said()).find())
                    .map(refusal -> refusal.field().replaceFirst("^spec\\.(\\w+).*", "$1"))
                    .toList();
            if (conflicting.isEmpty()) {
                throw refused;
            }
            dropDefaults(cluster.objects().read(id).orElseThrow(() -> refused), conflicting);
            applyServerSide();
        }
    }

    /**
     * Takes those keys of the spec from the manifest. The scalars follow, because one of them may be the type that the defaults belong to.
     * That write must own no field afterwards, or a later apply could not remove the field again.
     */
    private void dropDefaults(ObjectNode live, List<String> keys) {
        var spec = live.withObject("spec").remove(keys);
        json().path("spec").properties().stream()
                .filter(field ->
                        keys.contains(field.getKey()) || field.getValue().isValueNode())
                .forEach(field -> spec.set(field.getKey(), field.getValue()));
        cluster.objects().put(live);
        cluster.objects().read(id).ifPresent(written -> {
            written.withObject("metadata")
                    .set("managedFields", live.path("metadata").get("managedFields"));
            cluster.objects().put(written);
        });
    }

    /** As {@code kubectl replace}. */
    public void replace() {
        cluster.objects().put(json());
    }

    /** Whether the API server rejects a value, as it does for an immutable field. */
    public boolean isInvalid() {
        return cluster.dryRunErrors(document()).stream()
                .anyMatch(refusal -> INVALID.matcher(refusal.said()).find());
    }

    private ObjectNode json() {
        return new ManifestJson(KubernetesFields.ofRelease()).of(keepingChecksum());
    }

    private String document() {
        return keepingChecksum().document();
    }

    /** The deployment added this annotation. Dropping it would restart the pods of a manifest that has not changed. */
    private Yaml keepingChecksum() {
        return cluster.objects()
                .read(id)
                .map(live -> live.at("/spec/template/metadata/annotations").get(ConfigurationChecksum.CHECKSUM))
                .map(checksum -> ConfigurationChecksum.withChecksum(manifest, checksum.asString()))
                .orElse(manifest);
    }
}
