package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import io.fabric8.zjsonpatch.JsonPatch;
import io.fabric8.zjsonpatch.JsonPatchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Applies the patches of a fix to parsed manifests. A patch that adds or removes the whole document creates or deletes its object. */
public record ManifestPatches(List<ObjectPatch> patches) {
    static final ManifestPatches NONE = new ManifestPatches(List.of());

    private static final String REMEDY = "Change the manifests yourself, and run the experiment again.";

    public ManifestPatches {
        patches = List.copyOf(patches);
    }

    /**
     * The steps with each patch in the source that has its object. A new object joins the source of a changed one, which may need it.
     *
     * @throws Problem if an object is missing, or a patch does not fit it
     */
    List<RenderedStep> appliedTo(List<RenderedStep> steps) {
        var sources = RenderedSource.among(steps);
        for (var patch : patches) {
            var exists = sources.stream().anyMatch(source -> source.has(id(patch)));
            if (creates(patch) == exists) {
                throw refusal(patch, exists ? "the manifests already have it" : "the manifests do not have it", null);
            }
        }
        var receiving = sources.stream()
                .filter(source -> patches.stream().anyMatch(patch -> source.has(id(patch))))
                .findFirst()
                .or(() -> sources.stream().reduce((earlier, later) -> later))
                .orElseThrow(() -> new Problem("the stack has no manifests", REMEDY));
        return steps.stream()
                .map(step -> step instanceof RenderedSource source
                        ? source.patched(new ManifestPatches(patches.stream()
                                .filter(patch -> creates(patch) ? source.equals(receiving) : source.has(id(patch)))
                                .toList()))
                        : step)
                .toList();
    }

    /**
     * The new objects, and then the given ones with their patches.
     *
     * @param namespace that of the objects that name none
     */
    List<Yaml> appliedTo(List<Yaml> objects, String namespace) {
        var all = new ArrayList<Yaml>();
        patches.stream()
                .filter(ManifestPatches::creates)
                .filter(patch -> objects.stream().noneMatch(object -> concerns(patch, object, namespace)))
                .map(ManifestPatches::created)
                .forEach(all::add);
        objects.forEach(object -> changed(object, namespace).ifPresent(all::add));
        return all;
    }

    /** One object with its patches; empty if one deletes it. */
    Optional<Yaml> changed(Yaml object, String namespace) {
        var changed = object;
        for (var patch : patches) {
            if (!creates(patch) && concerns(patch, object, namespace)) {
                if (beginsAtRoot(patch, "remove")) {
                    return Optional.empty();
                }
                var json = new ManifestJson(KubernetesFields.ofRelease()).of(changed);
                changed = object.parseGenerated(apply(patch, json)).get(0);
            }
        }
        return Optional.of(changed);
    }

    static Yaml created(ObjectPatch patch) {
        var object = Yaml.parse("the fix", apply(patch, JsonMapper.shared().createObjectNode()));
        return KubeObjects.inNamespace(RenderedSource.identified(object), patch.namespace());
    }

    private static boolean concerns(ObjectPatch patch, Yaml object, String namespace) {
        return id(patch).isSameAs(RenderedSource.id(object, namespace));
    }

    static ObjectId id(ObjectPatch patch) {
        return new ObjectId(patch.apiVersion(), patch.kind(), patch.namespace(), patch.name());
    }

    static boolean creates(ObjectPatch patch) {
        return beginsAtRoot(patch, "add");
    }

    private static boolean beginsAtRoot(ObjectPatch patch, String operation) {
        var first = operations(patch).path(0);
        return first.path("op").asString("").equals(operation)
                && first.path("path").asString("/").isEmpty();
    }

    static JsonNode operations(ObjectPatch patch) {
        try {
            return JsonMapper.shared().readTree(patch.jsonPatch());
        } catch (JacksonException malformed) {
            throw refusal(patch, "the patch is not JSON", malformed);
        }
    }

    private static String apply(ObjectPatch patch, JsonNode object) {
        try {
            return JsonPatch.apply(operations(patch), object).toString();
        } catch (JsonPatchException unfit) {
            throw refusal(patch, unfit.getMessage(), unfit);
        }
    }

    private static Problem refusal(ObjectPatch patch, String why, Throwable cause) {
        return new Problem("cannot patch " + id(patch) + ": " + why, REMEDY, cause);
    }
}
